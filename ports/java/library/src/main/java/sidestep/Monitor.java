package sidestep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * The counters and the log of a producer. Callers hold the lock of the rule. Another thread writes
 * the lines, so that a slow log delays no send.
 */
final class Monitor {
    static final Logger LOG = Logger.getLogger("sidestep");
    private static final Executor WRITER = Clock.thread("log");
    /** At most one failed attempt of a broker in so many ms is a warning. */
    private static final long WARNING_INTERVAL = 10_000;
    /** The rule lifts an isolation for one attempt at a time. Only so many ms count as its end. */
    private static final long CALM = 5000;
    private static final long CHECK_INTERVAL = 1000;

    /** The latest warning about one broker. */
    private static final class Warning {
        long next, leftOut;
    }

    final Statistics counters = new Statistics();
    private final Rule rule;
    private final Map<String, Warning> warnings = new HashMap<>();
    /** When each broker that the log calls isolated was last seen isolated or failing. */
    private final Map<String, Long> isolatedAt = new HashMap<>();
    private long nextCheck;

    Monitor(Rule rule) {
        this.rule = rule;
    }

    Statistics statistics(long now) {
        Statistics snapshot = new Statistics(counters);
        snapshot.brokers.putAll(brokers(now));
        return snapshot;
    }

    /** `why` is an exception or a text. */
    void attemptFailed(String broker, String topic, Object why, long now) {
        counters.failedAttempts++;
        Warning warning = warnings.computeIfAbsent(broker, name -> new Warning());
        boolean warns = now >= warning.next;
        if (warns || LOG.isLoggable(Level.FINE)) {
            String line = "An attempt to send to " + topic + " at " + broker
                    + " failed: " + String.valueOf(why).split("\\R", 2)[0];
            if (warns && warning.leftOut > 0)
                line += " (" + warning.leftOut + " more since the last warning)";
            write(warns ? Level.WARNING : Level.FINE, line);
        }
        warning.leftOut = warns ? 0 : warning.leftOut + 1;
        if (warns) warning.next = now + WARNING_INTERVAL;
        // The checks could all fall between two isolations of a broker that keeps failing.
        boolean isCalledIsolated = isolatedAt.replace(broker, now) != null;
        if (!isCalledIsolated) nextCheck = now;
    }

    /** Isolations begin and end with the mere passing of time, so a timer looks for that. */
    void logIsolations(long now) {
        if (now < nextCheck) return;
        nextCheck = now + CHECK_INTERVAL;
        brokers(now).forEach((name, broker) -> {
            if (broker.isIsolated() && isolatedAt.put(name, now) == null)
                write(Level.WARNING,
                        name + " is isolated. An attempt there costs " + broker.getCost() + " ms.");
        });
        List<String> names = new ArrayList<>(isolatedAt.keySet());
        for (String name : names) {
            if (now - isolatedAt.get(name) < CALM) continue;
            isolatedAt.remove(name);
            write(Level.INFO, name + " is no longer isolated.");
        }
    }

    private Map<String, Statistics.Broker> brokers(long now) {
        Map<String, Statistics.Broker> all = new HashMap<>();
        for (Topic topic : rule.topics.values()) {
            long threshold = rule.threshold(topic, now);
            for (String name : topic.brokers) {
                FaultItem item = rule.known(name);
                boolean isolated = item.isolated(threshold, now, rule.selections);
                if (isolated || !all.containsKey(name))
                    all.put(name, new Statistics.Broker(isolated, item.currentCost(now)));
            }
        }
        return all;
    }

    private static void write(Level level, String line) {
        WRITER.execute(() -> LOG.logp(level, Sidestep.class.getName(), "send", line));
    }
}
