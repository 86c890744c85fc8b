package sidestep;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * What all sends of a producer share, and the selection. It reads no clock, and has no lock.
 * Spec: spec/strict/selection.md.
 */
final class Rule {
    static final int EDITION = 6;
    static final long NO_THRESHOLD = Long.MAX_VALUE;
    private static final FaultItem UNKNOWN = new FaultItem();

    final Map<String, FaultItem> items = new HashMap<>();
    final Map<String, Topic> topics = new HashMap<>();
    long tolerance = 25, selections;
    private final IntSupplier random;

    Rule(IntSupplier random) {
        this.random = random;
    }

    /** [ST-8] */
    void setTolerance(long ms) {
        if (ms < 1 || ms > 1_000_000)
            throw new IllegalArgumentException(
                    "The tolerance is " + ms + " ms. Choose 1 to 1000000 ms.");
        tolerance = ms;
    }

    Topic topic(String name) {
        return topics.computeIfAbsent(name, key -> new Topic());
    }

    FaultItem item(String broker) {
        return items.computeIfAbsent(broker, key -> new FaultItem());
    }

    /** For reading only: it creates no item. */
    FaultItem known(String broker) {
        return items.getOrDefault(broker, UNKNOWN);
    }

    /** Takes the names in a topic's new broker data [ST-6]. */
    void setMembers(Topic topic, Set<String> members) {
        Set<String> before = topic.members;
        topic.members = members;
        for (String broker : before) {
            if (topics.values().stream().noneMatch(other -> other.members.contains(broker)))
                items.remove(broker);
        }
    }

    /** [ST-7] */
    long threshold(Topic topic, long now) {
        long best = Long.MAX_VALUE;
        boolean oneIsSteady = false;
        for (String broker : topic.brokers) oneIsSteady |= known(broker).steady(tolerance, now);
        for (String broker : topic.brokers) {
            FaultItem item = known(broker);
            if (!oneIsSteady || !item.wasBusy(now)) best = Math.min(best, item.standard(now));
        }
        return best == Long.MAX_VALUE ? NO_THRESHOLD : 2 * best + tolerance;
    }

    /**
     * Returns null if every broker is excluded. `tried` has the brokers of the send's attempts,
     * the oldest first [ST-14].
     */
    Topic.Place select(Topic topic, List<String> tried, Collection<String> excluded, long now) {
        int size = topic.turn.size();
        if (size == 0) return null;
        // [ST-13]
        if (topic.cursor == null) topic.cursor = Math.floorMod(random.getAsInt(), size);
        long threshold = threshold(topic, now), best = Long.MAX_VALUE;
        int start = Math.floorMod(topic.cursor, size);
        boolean passedAlternative = false;
        Topic.Place choice = null;
        int cursor = start;
        for (int step = 0; step < size && best > 0; step++) {
            Topic.Place place = topic.turn.get((start + step) % size);
            if (excluded.contains(place.broker)) continue;
            FaultItem item = known(place.broker);
            boolean isolated = item.isolated(threshold, now, selections);
            boolean works = tried.isEmpty()
                    || item.last == FaultItem.Result.STORED && item.expectedCost(now) <= threshold;
            // The criteria 1 to 3 in one number. A cost has fewer than 30 bits.
            long age = tried.lastIndexOf(place.broker) + 1L;
            long rank = age << 32
                    | (isolated             ? 1L << 31 | item.currentCost(now)
                                    : works ? 0
                                            : 1 + item.expectedCost(now));
            if (rank < best) {
                best = rank;
                choice = place;
                // [ST-15]
                boolean stays = passedAlternative
                        || !tried.isEmpty() && item.last == FaultItem.Result.UNANSWERED;
                cursor = stays ? start : (start + step + 1) % size;
            }
            passedAlternative |= age == 0 && !isolated;
        }
        if (choice == null) return null;
        topic.cursor = cursor; // [ST-15]
        selections++;
        return choice;
    }
}
