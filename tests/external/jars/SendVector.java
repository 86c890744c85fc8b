import com.alibaba.fastjson.JSONObject;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.MessageQueue;

/** Runs one case of the send vectors in spec/vectors on the real loop. */
final class SendVector {
    private final JSONObject test;
    private final Iterator<Object> selections;
    private final Iterator<Object> expectedCalls;

    SendVector(JSONObject test) {
        this.test = test;
        selections = test.getJSONArray("selections").iterator();
        expectedCalls = test.getJSONArray("expectedCalls").iterator();
    }

    /** Throws AssertionError at the first difference. */
    void check(DefaultMQProducer producer) throws ReflectiveOperationException {
        Injected.vector = this;
        ScriptedSend send = new ScriptedSend(sendLine());
        String[] events = send.run(producer).split(", ");
        String[] result = events[events.length - 1].split(" ");
        boolean fails = test.getJSONObject("expectedResult").get("kind").equals("failed");
        compare(test.get(fails ? "javaError" : "expectedResult"),
                Map.of("kind", result[0], "code", result.length > 1 ? result[1] : "none"));
        if (fails) {
            compare(test.get("expectedCause"),
                    send.cause() == null ? Map.of("kind", result[0]) : send.cause());
        }
        expectedCalls.forEachRemaining(missing -> compare(missing, Map.of()));
    }

    MessageQueue select(String last, boolean resetIndex) {
        called(Map.of(
                "call", "select", "lastBroker", String.valueOf(last), "resetIndex", resetIndex));
        return new MessageQueue("T", (String) selections.next(), 0);
    }

    void attempt(MessageQueue queue, long timeout) {
        called(Map.of("call", "send", "broker", queue.getBrokerName(), "timeLimitMs", timeout));
    }

    void update(String broker, long latency, boolean isolation, boolean reachable) {
        called(Map.of("call", "update", "broker", broker, "latencyMs", latency, "isolation",
                isolation, "reachable", reachable));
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

    private String[] sendLine() {
        JSONObject options = test.getJSONObject("options");
        List<Object> words = new ArrayList<>(List.of("send", "T", options.get("mode"),
                options.get("sendMsgTimeout"), options.get("retryTimesWhenSendFailed"),
                options.getBoolean("retryAnotherBrokerWhenNotStoreOK") ? 1 : 0,
                options.getOrDefault("sendMsgMaxTimeoutPerRequest", "-")));
        for (JSONObject outcome : test.getJSONArray("outcomes").toJavaList(JSONObject.class)) {
            words.addAll(List.of(
                    outcome.get("kind"), outcome.getIntValue("code"), outcome.get("latencyMs")));
        }
        return words.stream().map(String::valueOf).toArray(String[] ::new);
    }
}
