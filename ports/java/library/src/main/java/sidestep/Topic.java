package sidestep;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * The queues of a topic in the order of their use, and the cursor. Spec: spec/strict/selection.md.
 */
final class Topic {
    /**
     * A queue and the broker that stores its messages. The queue of a static topic has another
     * broker name [QL-16].
     */
    static final class Place {
        final MessageQueue queue;
        final String broker;
        private long numerator, denominator;
        private int seat;

        Place(MessageQueue queue, String broker) {
            this.queue = queue;
            this.broker = broker;
        }
    }

    List<MessageQueue> queues = Collections.emptyList();
    List<Place> turn = Collections.emptyList();
    /** The brokers of the queues, and those of the route. */
    Set<String> brokers = Collections.emptySet(), members = Collections.emptySet();
    Integer cursor;

    void setQueues(List<MessageQueue> list, Function<MessageQueue, String> owner) {
        Map<String, List<Place>> byBroker = new LinkedHashMap<>();
        for (MessageQueue queue : list) {
            Place place = new Place(queue, owner.apply(queue));
            byBroker.computeIfAbsent(place.broker, name -> new ArrayList<>()).add(place);
        }
        queues = list;
        brokers = byBroker.keySet();
        turn = new ArrayList<>();
        int n = byBroker.size(), half = (n + 1) / 2, i = 0;
        for (List<Place> places : byBroker.values()) {
            int seat = n <= 3 ? i : i < half ? 2 * i : 2 * (i - half) + 1; // [ST-11]
            for (int k = 0; k < places.size(); k++) {
                places.get(k).seat = seat;
                places.get(k).numerator = (long) k * n + seat;
                places.get(k).denominator = places.size();
            }
            turn.addAll(places);
            i++;
        }
        turn.sort((a, b) -> { // [ST-12]
            int byKey = Long.compare(a.numerator * b.denominator, b.numerator * a.denominator);
            return byKey != 0 ? byKey : a.seat - b.seat;
        });
    }
}
