package sidestep;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayList;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.rocketmq.client.producer.SendResult;

/** The sends of a producer that have not been reported yet. */
final class OpenSends {
    /** The outcome of one send. */
    static class Entry extends CompletableFuture<SendResult> {
        final long start = Client.now();
        final long deadline;
        /** Complete when the application has the outcome: its callback has run, if it has one. */
        final CompletableFuture<Void> reported = new CompletableFuture<>();
        private volatile ExecutorService queuedAt;

        Entry(long timeout) {
            deadline = start + Math.min(timeout, Integer.MAX_VALUE);
        }

        /** Runs a task of this send, and notes meanwhile where the task waits. */
        void execute(ExecutorService executor, Runnable task) {
            queuedAt = executor;
            try {
                executor.execute(() -> {
                    queuedAt = null;
                    task.run();
                });
            } catch (RejectedExecutionException e) {
                queuedAt = null;
                throw e;
            }
        }

        /** Whether the send can still end in time. shutdownNow() drops the tasks of an executor. */
        private boolean isAlive() {
            ExecutorService executor = queuedAt;
            // The second look sees a task that has run just before the executor ended.
            boolean isDropped = executor != null && executor.isTerminated() && queuedAt == executor;
            return !isDropped && Client.now() < deadline + GRACE;
        }
    }

    /** The timer that ends a send at its deadline may be so many ms late. */
    static final long GRACE = 100;
    private static final long CHECK_INTERVAL = 10;

    private final Set<Entry> entries = ConcurrentHashMap.newKeySet();

    /** The entry leaves by itself when it is reported. */
    void add(Entry entry) {
        entries.add(entry);
        entry.reported.thenRun(() -> entries.remove(entry));
    }

    /** Waits for the sends that are open now. Later ones could delay a shutdown for ever. */
    void await(boolean withCallbacks) {
        for (Entry entry : new ArrayList<>(entries)) {
            Future<?> end = withCallbacks ? entry.reported : entry;
            while (!end.isDone() && entry.isAlive()) {
                try {
                    end.get(CHECK_INTERVAL, MILLISECONDS);
                } catch (ExecutionException | TimeoutException e) {
                    // The caller of the send gets its failure.
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return;
                }
            }
        }
    }
}
