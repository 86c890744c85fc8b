package sidestep;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a producer knows about its brokers, and what it has done since its start. It is a snapshot.
 */
public final class Statistics {
    /** The state of one broker. */
    public static final class Broker {
        private final boolean isolated;
        private final long cost;

        Broker(boolean isolated, long cost) {
            this.isolated = isolated;
            this.cost = cost;
        }

        /** Whether sends to some topic avoid this broker now [ST-10]. */
        public boolean isIsolated() {
            return isolated;
        }

        /** What an attempt at this broker costs, in ms: its latency, and 500 more for an error. */
        public long getCost() {
            return cost;
        }

        @Override
        public String toString() {
            return (isolated ? "isolated, " : "available, ") + cost + " ms";
        }
    }

    final Map<String, Broker> brokers = new TreeMap<>();
    long attempts, retries, failedAttempts;

    Statistics() {}

    Statistics(Statistics counters) {
        attempts = counters.attempts;
        retries = counters.retries;
        failedAttempts = counters.failedAttempts;
    }

    /** The brokers of all topics in use, by name. */
    public Map<String, Broker> getBrokers() {
        return Collections.unmodifiableMap(brokers);
    }

    /**
     * All attempts, retries included. The retries of an async send to a named queue are missing.
     */
    public long getAttempts() {
        return attempts;
    }

    /** The attempts that were not the first of their send. */
    public long getRetries() {
        return retries;
    }

    /** The attempts that got an error, or no answer in time. */
    public long getFailedAttempts() {
        return failedAttempts;
    }

    @Override
    public String toString() {
        return brokers + ", " + attempts + " attempts, " + retries + " retries, " + failedAttempts
                + " failed attempts";
    }
}
