import com.alibaba.fastjson.JSON;
import com.alibaba.fastjson.JSONObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.client.impl.producer.DefaultMQProducerImpl;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.ServiceState;
import org.apache.rocketmq.common.message.MessageQueue;

/** Executes the five lines of spec/guarantees.md, and those of README.md, on a published client. */
@SuppressWarnings("deprecation") // getDefaultMQProducerImpl, in some releases
final class Adapter {
    private final Map<String, ExecutorService> threads = new HashMap<>();
    private ExecutorService thread; // null: the main thread
    private DefaultMQProducer producer;
    private DefaultMQProducerImpl impl;
    private Object strategy;

    public static void main(String[] arguments) {
        Adapter adapter = new Adapter();
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] words = line.split(" ");
                String response = adapter.thread == null
                        ? adapter.execute(words)
                        : adapter.thread.submit(() -> adapter.execute(words)).get();
                if (response != null) {
                    System.out.println("sidestep: " + response);
                }
            }
        } catch (Throwable e) {
            e.printStackTrace();
            System.exit(1);
        }
        System.exit(0); // our threads and those of the client would keep the JVM running
    }

    static String nameOf(MessageQueue queue) {
        return queue.getBrokerName() + "/" + queue.getQueueId();
    }

    /** Returns null if the line has no response. */
    private String execute(String[] words) throws Exception {
        switch (words[0]) {
            case "case": newProducer(words[1].equals("on")); break;
            case "route": impl.updateTopicPublishInfo(words[1], publishInfo(words)); break;
            case "update":
                Reflect.call(strategy, "updateFaultItem", words[1], Long.parseLong(words[2]),
                        words[3].equals("1"), words[4].equals("1"));
                break;
            case "wait": Injected.now += Long.parseLong(words[1]); break;
            case "select": return select(words[1], words[2].equals("-") ? null : words[2]);
            case "random": Injected.randomNumber = Integer.parseInt(words[1]); break;
            case "order": Injected.order = List.of(words).subList(1, words.length); break;
            case "thread":
                thread =
                        threads.computeIfAbsent(words[1], n -> Executors.newSingleThreadExecutor());
                break;
            case "item": return faultItem(strategy, words[1], Injected.now);
            case "send": return ScriptedSend.execute(words, producer);
            case "vectors": return failedVectors(words[1]);
            default: throw new IllegalArgumentException("unknown line: " + words[0]);
        }
        return null;
    }

    /** Returns a JSON object with the error of each failed case, by its name. */
    private String failedVectors(String path) throws Exception {
        JSONObject file = JSON.parseObject(Files.readString(Path.of(path)));
        if (file.containsKey("clockStartMs")) {
            Injected.clockStart = file.getLong("clockStartMs");
        }
        JSONObject failures = new JSONObject();
        for (JSONObject test : file.getJSONArray("cases").toJavaList(JSONObject.class)) {
            newProducer(false);
            try {
                if (test.containsKey("steps")) {
                    StrategyVector.check(test, file.getInteger("runs"));
                } else if (test.containsKey("sends")) {
                    SendVector.check(test, producer);
                } else {
                    InputVector.check(test, producer);
                }
            } catch (AssertionError | Exception e) {
                failures.put(test.getString("name"), e.toString());
            }
        }
        return failures.toJSONString();
    }

    /** The producer only believes that it was started. It opens no socket and runs no timer. */
    private void newProducer(boolean latencyFaultEnable) throws ReflectiveOperationException {
        Injected.reset();
        producer = new DefaultMQProducer("sidestep");
        impl = producer.getDefaultMQProducerImpl();
        impl.setServiceState(ServiceState.RUNNING);
        strategy = Reflect.field(impl, "mqFaultStrategy");
        Reflect.call(strategy, "setSendLatencyFaultEnable", latencyFaultEnable);
    }

    /** The route goes through JSON, because the package of its classes depends on the release. */
    static TopicPublishInfo publishInfo(String[] words) throws ReflectiveOperationException {
        List<Object> queues = new ArrayList<>();
        List<Object> brokers = new ArrayList<>();
        for (int i = 2; i < words.length; i += 2) {
            queues.add(Map.of("brokerName", words[i], "writeQueueNums", words[i + 1], "perm", 6));
            brokers.add(Map.of("brokerName", words[i], "brokerAddrs", Map.of(0, "127.0.0.1:1")));
        }
        String json = JSON.toJSONString(Map.of("queueDatas", queues, "brokerDatas", brokers));
        Method convert = Reflect.method(MQClientInstance.class, "topicRouteData2TopicPublishInfo");
        Object route = JSON.parseObject(json, convert.getParameterTypes()[1]);
        return (TopicPublishInfo) convert.invoke(null, words[1], route);
    }

    private String select(String topic, String last) throws ReflectiveOperationException {
        TopicPublishInfo info = impl.getTopicPublishInfoTable().get(topic);
        boolean resetIndex = last != null; // as in the synchronous send
        return nameOf((MessageQueue) Reflect.call(
                strategy, "selectOneMessageQueue", info, last, resetIndex));
    }

    static String faultItem(Object strategy, String broker, long now) {
        Object table = Reflect.field(strategy, "latencyFaultTolerance");
        Object item = ((Map<?, ?>) Reflect.field(table, "faultItemTable")).get(broker);
        if (item == null) {
            return "none";
        }
        long isolation = Math.max((long) Reflect.field(item, "startTimestamp") - now, 0);
        boolean reachable = FieldUtils.getField(item.getClass(), "reachableFlag", true) == null
                || (boolean) Reflect.field(item, "reachableFlag");
        return "latency " + Reflect.field(item, "currentLatency") + " isolation " + isolation
                + " reachable " + (reachable ? 1 : 0);
    }
}
