package sidestep;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Stands between the client and the callback executor of the application. As without the library,
 * one task of that executor reads an answer, runs the hooks, and then the callback.
 *
 * <p>But an answer that waits there behind slow callbacks would make a healthy broker look silent.
 * So a thread of this class reads each answer that has waited too long. Its callback still runs
 * in its own turn, which keeps the order.
 */
final class Answers extends ScheduledThreadPoolExecutor {
    private static final long LONGEST_WAIT = 50;
    private static final int MOST_READERS = 64;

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
            current.set(this);
            try {
                reading.run();
            } finally {
                current.set(null);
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
    /** A hook may wait for a later answer, so one reader is not enough. */
    private final Executor readers = new ThreadPoolExecutor(0, MOST_READERS, 10, SECONDS,
            new SynchronousQueue<>(), Client.daemons("answers"), new CallerRunsPolicy());
    /**
     * A full executor blocks its caller, or lets it run the task. Netty must never be that caller.
     */
    private final Executor submitter;

    Answers(ExecutorService ofApplication, Executor submitter) {
        super(1, Client.daemons("answers"));
        this.ofApplication = ofApplication;
        this.submitter = submitter;
        Client.endingWhenIdle(this);
    }

    /** The client calls this for each answer. */
    @Override
    public Future<?> submit(Runnable reading) {
        Answer answer = new Answer(reading);
        queue(answer::takeTurn);
        schedule(() -> {
            if (!answer.isTaken.get()) readers.execute(answer::read);
        }, LONGEST_WAIT, MILLISECONDS);
        return answer.isRead;
    }

    /**
     * Runs the callback in the turn of the answer that this thread reads, or else in a new turn.
     */
    void runInTurn(Runnable callback) {
        Answer answer = current.get();
        if (answer == null)
            queue(callback);
        else
            answer.callbacks.add(callback);
    }

    private void queue(Runnable turn) {
        submitter.execute(() -> {
            try {
                ofApplication.submit(turn);
            } catch (RejectedExecutionException e) {
                turn.run(); // as in the client, if the executor is full or shut down
            }
        });
    }
}
