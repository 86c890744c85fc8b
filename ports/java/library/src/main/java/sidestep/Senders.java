package sidestep;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import org.apache.rocketmq.client.impl.producer.DefaultMQProducerImpl;

/**
 * Stands between the client and the executor on which async sends start, so that the library can
 * take single tasks for itself. It has no threads.
 */
final class Senders extends ThreadPoolExecutor {
    private static final ThreadLocal<Executor> TAKES_NEXT_TASK = new ThreadLocal<>();

    private final ExecutorService executor;

    private Senders(ExecutorService executor) {
        super(0, 1, 0, SECONDS, new LinkedBlockingQueue<>());
        this.executor = executor;
    }

    /** Returns the real executor. The application may have replaced it since the last call. */
    static ExecutorService of(DefaultMQProducerImpl impl) {
        ExecutorService present = impl.getAsyncSenderExecutor();
        if (present instanceof Senders) return ((Senders) present).executor;
        impl.setAsyncSenderExecutor(new Senders(present));
        return present;
    }

    /** `taker` gets the next task that the client submits on this thread. */
    static void takeNextTask(DefaultMQProducerImpl impl, Executor taker) {
        of(impl);
        TAKES_NEXT_TASK.set(taker);
    }

    static void takeNoTask() {
        TAKES_NEXT_TASK.set(null);
    }

    @Override
    public void execute(Runnable task) {
        Executor taker = TAKES_NEXT_TASK.get();
        takeNoTask();
        if (taker == null)
            executor.submit(task);
        else
            taker.execute(task);
    }
}
