package sidestep;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.ArrayList;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** The sends of a producer that have not been reported yet. */
final class OpenSends {
    /** The outcome of one send. */
    static class Entry extends CompletableFuture<SendResult> {
        final long start = Client.now();
        final long deadline;
        /** Complete when the application has the outcome: its callback has run, if it has one. */
        final CompletableFuture<Void> reported = new CompletableFuture<>();

        Entry(long timeout) {
            deadline = start + Math.min(timeout, Integer.MAX_VALUE);
        }

        /** An RPCHook has thrown. `fields`, the header of its request, may name this send. */
        void hookThrew(String fields, RuntimeException error) {}
    }

    /** The timer that ends a send at its deadline may be so many ms late. */
    private static final long GRACE = 100;

    private final Set<Entry> entries = ConcurrentHashMap.newKeySet();

    /** The entry leaves by itself when it is reported. */
    void add(Entry entry) {
        entries.add(entry);
        entry.reported.thenRun(() -> entries.remove(entry));
    }

    /** Waits for the sends that are open now. Later ones could delay a shutdown for ever. */
    void await(boolean withCallbacks) {
        for (Entry entry : new ArrayList<>(entries)) {
            try {
                Future<?> end = withCallbacks ? entry.reported : entry;
                end.get(entry.deadline + GRACE - Client.now(), MILLISECONDS);
            } catch (ExecutionException | TimeoutException e) {
                // The caller of the send gets its failure.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /**
     * From 5.3 the client runs the hook on a thread of Netty, which drops exceptions. The send
     * would wait for an answer to a request that never left.
     */
    RPCHook watched(RPCHook hook) {
        if (hook == null) return null;
        return new RPCHook() {
            @Override
            public void doBeforeRequest(String address, RemotingCommand request) {
                try {
                    hook.doBeforeRequest(address, request);
                } catch (RuntimeException e) {
                    request.makeCustomHeaderToNet();
                    String fields = String.valueOf(request.getExtFields());
                    entries.forEach(entry -> entry.hookThrew(fields, e));
                    throw e;
                }
            }

            @Override
            public void doAfterResponse(
                    String address, RemotingCommand request, RemotingCommand response) {
                hook.doAfterResponse(address, request, response);
            }
        };
    }
}
