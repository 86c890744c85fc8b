package sidestep.adapter;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Records what the probes of {@link ProbingLoader} see. There is one record per fault strategy, so
 * that a producer that is still shutting down does not write into the record of the next one.
 */
public final class Probes {
    private static final Map<Object, Probes> BY_STRATEGY = new WeakHashMap<>();

    private JsonArray selections = new JsonArray();
    private JsonArray updates = new JsonArray();

    static Probes of(Object strategy) {
        synchronized (BY_STRATEGY) {
            return BY_STRATEGY.computeIfAbsent(strategy, s -> new Probes());
        }
    }

    /** A message queue as `["a",0]`. */
    static JsonArray queue(Object queue) {
        JsonArray name = new JsonArray();
        name.add(
                (String) Reflect.call(Reflect.method(queue.getClass(), "getBrokerName", 0), queue));
        name.add((Integer) Reflect.call(Reflect.method(queue.getClass(), "getQueueId", 0), queue));
        return name;
    }

    /**
     * Called by the client after a selection; `queue` may be null. Copies the queue, because old
     * releases change queues later.
     */
    public static void selected(Object queue, Object strategy) {
        JsonObject entry = new JsonObject();
        entry.addProperty("at", System.currentTimeMillis());
        if (queue != null) {
            entry.add("queue", queue(queue));
        }
        Probes probes = of(strategy);
        synchronized (probes) {
            probes.selections.add(entry);
        }
    }

    /** Called by the client with the arguments of updateFaultItem. */
    public static void updated(
            Object strategy, String broker, long latency, boolean isolation, boolean reachable) {
        JsonObject entry = new JsonObject();
        entry.addProperty("at", System.currentTimeMillis());
        entry.addProperty("broker", broker);
        entry.addProperty("latency", latency);
        entry.addProperty("isolation", isolation);
        entry.addProperty("reachable", reachable);
        Probes probes = of(strategy);
        synchronized (probes) {
            probes.updates.add(entry);
        }
    }

    /** Moves everything recorded so far into an answer. */
    synchronized void take(JsonObject into) {
        into.add("selections", selections);
        into.add("updates", updates);
        selections = new JsonArray();
        updates = new JsonArray();
    }
}
