package sidestep;

import java.util.concurrent.atomic.AtomicReference;

/** A clock that only a test moves, so that the speed of the machine changes no choice. */
final class ManualClock extends Clock {
    private final AtomicReference<Runnable> task = new AtomicReference<>();
    private volatile long now, due;

    @Override
    long now() {
        return now;
    }

    @Override
    void after(long ms, Runnable next) {
        due = now + ms;
        task.set(next);
    }

    void advance(long ms) {
        for (long end = now + ms; now < end; now++) {
            if (task.get() != null && due <= now) task.getAndSet(null).run();
        }
    }

    /** The time passes while the process stands still. */
    void holdUp(long ms) {
        now += ms;
    }
}
