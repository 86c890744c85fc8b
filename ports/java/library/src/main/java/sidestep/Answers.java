package sidestep;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Stands between the client and the callback executor of the application. As without the library,
 * one task of that executor reads an answer, runs the hooks, and then the callback.
 *
 * <p>But an answer that waits there behind slow callbacks would make a healthy broker look silent.
 * So the thread of this class reads each answer that has waited too long. Its callback still runs
 * in its own turn, which keeps the order.
 */
final class Answers extends ScheduledThreadPoolExecutor {
    private static final long LONGEST_WAIT = 50;

    /** One answer, which the first of two threads reads. */
    private final class Answer {
        private final Runnable reading;
        private final AtomicBoolean isTaken = new AtomicBoolean();
        private final CompletableFuture<Void> isRead = new CompletableFuture<>();
        private final List<Runnable> callbacks = new ArrayList<>(1);

        Answer(Runnable reading) {
            this.reading = reading;
        }

        void read() {
            if (isTaken.getAndSet(true)) return;
            // An executor that lets the caller run its tasks can nest two answers.
            Answer outer = current.get();
            current.set(this);
            try {
                reading.run();
            } finally {
                current.set(outer);
                isRead.complete(null);
            }
        }

        void takeTurn() {
            read();
            isRead.join();
            callbacks.forEach(Runnable::run);
        }
    }

    final ExecutorService ofApplication;
    private final ThreadLocal<Answer> current = new ThreadLocal<>();

    Answers(ExecutorService ofApplication) {
        super(1, Client.daemons("answers"));
        this.ofApplication = ofApplication;
        Client.endingWhenIdle(this);
    }

    /** The client calls this for each answer. After an exception, it reads the answer itself. */
    @Override
    public Future<?> submit(Runnable reading) {
        Answer answer = new Answer(reading);
        ofApplication.submit(answer::takeTurn);
        schedule(answer::read, LONGEST_WAIT, MILLISECONDS);
        return answer.isRead;
    }

    /** Whether this thread is reading an answer. Only then can it call runInTurn(). */
    boolean isReadingHere() {
        return current.get() != null;
    }

    void runInTurn(Runnable callback) {
        current.get().callbacks.add(callback);
    }
}
