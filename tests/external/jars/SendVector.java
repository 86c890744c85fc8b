import com.alibaba.fastjson.JSONObject;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.MessageQueue;

/** Runs one case of the send vectors in spec/vectors on the real loop. */
@SuppressWarnings("deprecation") // getDefaultMQProducerImpl, in some releases
final class SendVector {
    private final JSONObject script;
    private final Iterator<Object> selections;
    private final Iterator<Object> expectedCalls;
    private final long start = Injected.now;

    /** Throws AssertionError at the first difference. */
    static void check(JSONObject test, DefaultMQProducer producer)
            throws ReflectiveOperationException {
        configure(producer, test.getJSONObject("options"));
        for (JSONObject script : test.getJSONArray("sends").toJavaList(JSONObject.class)) {
            String topic = script.getString("topic");
            producer.getDefaultMQProducerImpl().getTopicPublishInfoTable().putIfAbsent(
                    topic, Adapter.publishInfo(new String[] {"route", topic, "a", "1"}));
            for (int times = (int) script.getOrDefault("times", 1); times > 0; times--) {
                Injected.now += script.getLongValue("waitMs");
                new SendVector(script).checkSend(producer);
            }
        }
    }

    private static void configure(DefaultMQProducer producer, JSONObject options)
            throws ReflectiveOperationException {
        for (String name : options.keySet()) {
            String setter = "set" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
            Reflect.call(producer, setter, options.get(name));
        }
    }

    private SendVector(JSONObject script) {
        this.script = script;
        selections = script.getJSONArray("selections").iterator();
        expectedCalls = script.getJSONArray("expectedCalls").iterator();
    }

    private void checkSend(DefaultMQProducer producer) {
        Injected.vector = this;
        ScriptedSend send = new ScriptedSend(wordsOfOutcomes());
        MessageQueue named = script.containsKey("queue") ? queueOf(script.get("queue")) : null;
        String line =
                send.run(producer, script.getString("topic"), script.getString("mode"), named);
        String[] events = line.split(", ");
        String[] result = events[events.length - 1].split(" ");
        boolean fails = script.getJSONObject("expectedResult").get("kind").equals("failed");
        compare(script.get(fails ? "javaError" : "expectedResult"),
                Map.of("kind", result[0], "code", result.length > 1 ? result[1] : "none"));
        if (fails) {
            compare(script.get("expectedCause"),
                    send.cause() == null ? Map.of("kind", result[0]) : send.cause());
        }
        expectedCalls.forEachRemaining(missing -> compare(missing, Map.of()));
    }

    MessageQueue select(TopicPublishInfo info, String last, boolean resetIndex) {
        called(Map.of("call", "select", "topic", info.getMessageQueueList().get(0).getTopic(),
                "lastBroker", String.valueOf(last), "resetIndex", resetIndex, "atMs",
                Injected.now - start));
        return queueOf(selections.next());
    }

    void attempt(MessageQueue queue, long timeout) {
        called(Map.of("call", "send", "broker", queue.getBrokerName(), "queueId",
                queue.getQueueId(), "timeLimitMs", timeout));
    }

    /** The strategy reads the clock itself, so the time of an update is that of its call. */
    void update(String broker, long latency, boolean isolation, boolean reachable) {
        called(Map.of("call", "update", "broker", broker, "latencyMs", latency, "isolation",
                isolation, "reachable", reachable, "atMs", Injected.now - start));
    }

    private void called(Map<String, Object> call) {
        compare(expectedCalls.hasNext() ? expectedCalls.next() : Map.of("call", "none"), call);
    }

    private void compare(Object expected, Map<String, Object> actual) {
        ((Map<?, ?>) expected).forEach((name, value) -> {
            if (!String.valueOf(value).equals(String.valueOf(actual.get(name)))) {
                throw new AssertionError("expected " + expected + ", got " + actual);
            }
        });
    }

    private MessageQueue queueOf(Object given) {
        JSONObject queue = (JSONObject) given;
        return new MessageQueue(
                script.getString("topic"), queue.getString("broker"), queue.getInteger("queueId"));
    }

    private Iterator<String> wordsOfOutcomes() {
        List<Object> words = new ArrayList<>();
        for (JSONObject outcome : script.getJSONArray("outcomes").toJavaList(JSONObject.class)) {
            words.addAll(List.of(
                    outcome.get("kind"), outcome.getIntValue("code"), outcome.get("latencyMs")));
        }
        return words.stream().map(String::valueOf).iterator();
    }
}
