import com.alibaba.fastjson.JSONObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.client.latency.MQFaultStrategy;
import org.apache.rocketmq.client.producer.DefaultMQProducer;

/** Runs one case of the exact vectors in spec/vectors on the real fault strategy. */
final class ExactVector {
    /** Each run starts the counters at other values. */
    private static final int RUNS = 30;

    @SuppressWarnings("deprecation")
    private final MQFaultStrategy strategy = (MQFaultStrategy) Reflect.field(
            new DefaultMQProducer("sidestep").getDefaultMQProducerImpl(), "mqFaultStrategy");
    private final Object table = Reflect.field(strategy, "latencyFaultTolerance");
    private final Map<String, TopicPublishInfo> topics = new HashMap<>();
    private final List<Object> results = new ArrayList<>();

    /** Throws AssertionError at the first difference. */
    static void check(JSONObject test) throws Exception {
        for (int i = 0; i < RUNS; i++) {
            ExactVector run = new ExactVector(test.getJSONObject("options"));
            for (JSONObject step : test.getJSONArray("steps").toJavaList(JSONObject.class)) {
                for (int times = (int) step.getOrDefault("times", 1); times > 0; times--) {
                    run.execute(step);
                }
                run.compare(test.getString("name"), step);
            }
        }
    }

    private ExactVector(JSONObject options) {
        Injected.reset();
        if (options.containsKey("sendLatencyFaultEnable")) {
            strategy.setSendLatencyFaultEnable(options.getBoolean("sendLatencyFaultEnable"));
        }
        if (options.containsKey("latencyMax")) {
            strategy.setLatencyMax(options.getObject("latencyMax", long[].class));
            strategy.setNotAvailableDuration(
                    options.getObject("notAvailableDuration", long[].class));
        }
    }

    private void execute(JSONObject step) throws Exception {
        String call = step.getString("call");
        String broker = step.getString("broker");
        String topic = step.getString("topic");
        switch (call) {
            case "route":
                List<String> line = new ArrayList<>(List.of(call, topic));
                step.getJSONObject("writeQueueNums")
                        .forEach((name, n) -> line.addAll(List.of(name, n.toString())));
                topics.put(topic, Adapter.publishInfo(line.toArray(new String[0])));
                break;
            case "update":
                Injected.updateFaultItem(strategy, broker, step.getLong("latencyMs"),
                        step.getBoolean("isolation"), step.getBooleanValue("reachable"));
                break;
            case "select":
                results.add(
                        Adapter.nameOf(Injected.selectOneMessageQueue(strategy, topics.get(topic),
                                step.getString("lastBroker"), step.getBooleanValue("resetIndex"))));
                break;
            case "wait": Injected.now += step.getLong("ms"); break;
            case "remove": Reflect.call(table, call, broker); break;
            case "setEnabled": strategy.setSendLatencyFaultEnable(step.getBoolean("value")); break;
            case "setRandom": Injected.randomNumber = step.getInteger("value"); break;
            case "setCounter":
                Object counter = topics.get(topic).getSendWhichQueue();
                Reflect.call(Reflect.field(counter, "threadLocalIndex"), "set", step.get("value"));
                break;
            default: results.add(Reflect.call(table, call, broker)); // a query of the fault table
        }
    }

    private void compare(String name, JSONObject step) {
        List<Object> set = step.getJSONArray("expectedSet");
        List<Object> sequences = step.getJSONArray("expectedSequences");
        if (set == null && sequences == null) {
            return;
        }
        boolean passes = set == null ? sequences.contains(results)
                                     : new HashSet<>(set).equals(new HashSet<>(results));
        if (!passes) {
            throw new AssertionError(name + ": " + step + " got " + results);
        }
        results.clear();
    }
}
