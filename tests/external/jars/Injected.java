import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.apache.rocketmq.client.impl.CommunicationMode;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;

/** What the rewritten classes call. Only one thread at a time runs client code. */
public final class Injected {
    private static final Random RANDOM = new Random(1);

    static long now;
    /** A file of test vectors sets its own. */
    static long clockStart = 1_800_000_000_000L;
    /** Each random number. If null, the numbers vary, and are far from a counter's overflow. */
    static Integer randomNumber;
    /** The order of the brokers after each shuffle. If null, it varies. */
    static List<String> order;
    static ScriptedSend send;
    /** If set, it replaces the fault strategy in the send loop. */
    static SendVector vector;

    static void reset() {
        now = clockStart;
        randomNumber = null;
        order = null;
        vector = null;
    }

    public static long currentTimeMillis() {
        return now;
    }

    public static int nextInt(Object random) {
        return randomNumber == null ? RANDOM.nextInt(1 << 30) : randomNumber;
    }

    public static int nextInt(Object random, int bound) {
        return (nextInt(random) & Integer.MAX_VALUE) % bound;
    }

    public static void shuffle(List<?> faultItems) {
        if (order == null) {
            Collections.shuffle(faultItems, RANDOM);
        } else {
            faultItems.sort(
                    Comparator.comparing(item -> order.indexOf(Reflect.field(item, "name"))));
        }
    }

    public static MessageQueue selectOneMessageQueue(
            Object strategy, TopicPublishInfo info, String last) throws Exception {
        return selectOneMessageQueue(strategy, info, last, false);
    }

    public static MessageQueue selectOneMessageQueue(Object strategy, TopicPublishInfo info,
            String last, boolean resetIndex) throws Exception {
        if (vector != null) {
            return vector.select(info, last, resetIndex);
        }
        return (MessageQueue) Reflect.call(
                strategy, "selectOneMessageQueue", info, last, resetIndex);
    }

    public static void updateFaultItem(
            Object strategy, String broker, long latency, boolean isolation) throws Exception {
        updateFaultItem(strategy, broker, latency, isolation, true);
    }

    public static void updateFaultItem(Object strategy, String broker, long latency,
            boolean isolation, boolean reachable) throws Exception {
        if (vector != null) {
            vector.update(broker, latency, isolation, reachable);
        } else {
            Reflect.call(strategy, "updateFaultItem", broker, latency, isolation, reachable);
        }
    }

    public static SendResult sendKernelImpl(Object producer, Message message, MessageQueue queue,
            CommunicationMode mode, SendCallback callback, TopicPublishInfo info, long timeout)
            throws Exception {
        if (vector != null) {
            vector.attempt(queue, timeout);
        }
        return send.attempt(queue, timeout);
    }
}
