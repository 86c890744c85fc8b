package sidestep;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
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

        /** Notes that a task of this send waits at the executor, until the result is run. */
        Runnable queued(ExecutorService executor, Runnable task) {
            queuedAt = executor;
            return () -> {
                queuedAt = null;
                task.run();
            };
        }

        /** Like the client, this calls submit(), where an executor may capture a context. */
        void submit(ExecutorService executor, Runnable task) {
            try {
                executor.submit(queued(executor, task));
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

    /** Weak, because a send is never reported if an executor discards its task. */
    private final Set<Entry> entries =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** The entry leaves by itself when it is reported. */
    void add(Entry entry) {
        entries.add(entry);
        entry.reported.thenRun(() -> entries.remove(entry));
    }

    /** Waits for the sends that are open now. Later ones could delay a shutdown for ever. */
    void await(boolean withCallbacks) {
        Request ofThisThread = Hooks.CURRENT.get();
        for (Entry entry : new ArrayList<>(entries)) {
            // A hook that shuts the producer down can't wait for its own send.
            if (ofThisThread != null && ofThisThread.call == entry) continue;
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
