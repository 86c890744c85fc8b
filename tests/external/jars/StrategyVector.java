import com.alibaba.fastjson.JSONObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.client.latency.MQFaultStrategy;
import org.apache.rocketmq.client.producer.DefaultMQProducer;

/** Runs one case of the selection or exact vectors on the real fault strategy. */
final class StrategyVector {
    @SuppressWarnings("deprecation")
    private final MQFaultStrategy strategy = (MQFaultStrategy) Reflect.field(
            new DefaultMQProducer("sidestep").getDefaultMQProducerImpl(), "mqFaultStrategy");
    private final Object table = Reflect.field(strategy, "latencyFaultTolerance");
    private final Map<String, TopicPublishInfo> topics = new HashMap<>();
    private final List<Object> results = new ArrayList<>();

    /** Each run has other random numbers. Throws AssertionError at the first difference. */
    static void check(JSONObject test, int runs) throws Exception {
        for (int i = 0; i < runs; i++) {
            StrategyVector run = new StrategyVector(test.getJSONObject("options"));
            for (JSONObject step : test.getJSONArray("steps").toJavaList(JSONObject.class)) {
                run.execute(step);
                run.compare(step);
            }
        }
    }

    private StrategyVector(JSONObject options) {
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
        int before = results.size();
        for (int times = (int) step.getOrDefault("times", 1); times > 0; times--) {
            call(step);
        }
        if (step.getBooleanValue("ignoreResult")) {
            results.subList(before, results.size()).clear();
        }
    }

    private void call(JSONObject step) throws Exception {
        String call = step.getString("call");
        String broker = step.getString("broker");
        String topic = step.getString("topic");
        switch (call) {
            case "repeat":
                for (JSONObject inner : step.getJSONArray("steps").toJavaList(JSONObject.class)) {
                    execute(inner);
                }
                break;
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

    private void compare(JSONObject step) {
        boolean passes;
        if (step.containsKey("expectedSet")) {
            passes = new HashSet<>(step.getJSONArray("expectedSet")).equals(new HashSet<>(results));
        } else if (step.containsKey("expectedSequences")) {
            passes = step.getJSONArray("expectedSequences").contains(results);
        } else if (step.containsKey("expectedCounts")) {
            passes = hasCounts(step.getJSONObject("expectedCounts"));
        } else {
            return;
        }
        if (!passes) {
            throw new AssertionError(step + " got " + results);
        }
        results.clear();
    }

    private boolean hasCounts(JSONObject expected) {
        for (Object group : (List<?>) expected.getOrDefault("balanced", List.of())) {
            IntSummaryStatistics counts = countsOf((List<?>) group);
            if (counts.getMax() - counts.getMin() > 2) {
                return false;
            }
        }
        IntSummaryStatistics counts = countsOf(expected.getJSONArray("queues"));
        return counts.getSum() == results.size() && counts.getMin() >= expected.getInteger("min")
                && counts.getMax() <= expected.getInteger("max");
    }

    private IntSummaryStatistics countsOf(List<?> queues) {
        return queues.stream().mapToInt(q -> Collections.frequency(results, q)).summaryStatistics();
    }
}
