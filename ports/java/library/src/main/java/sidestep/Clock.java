package sidestep;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.apache.rocketmq.common.ThreadFactoryImpl;

/** The time in ms, and a timer. Tests override both. */
class Clock {
    private static final long ORIGIN = System.nanoTime();
    private static final ScheduledExecutorService TIMER = thread("timer");

    /** A daemon that all producers share. It ends when it is idle, so nobody needs to stop it. */
    static ScheduledExecutorService thread(String name) {
        ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(
                1, new ThreadFactoryImpl("sidestep-" + name + "-", true));
        executor.setKeepAliveTime(3, SECONDS);
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    long now() {
        return (System.nanoTime() - ORIGIN) / 1_000_000;
    }

    void after(long ms, Runnable task) {
        TIMER.schedule(task, ms, MILLISECONDS);
    }
}
