import static java.util.stream.Collectors.toList;

import com.alibaba.fastjson.JSON;
import com.alibaba.fastjson.JSONObject;
import com.alibaba.fastjson.serializer.SerializerFeature;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.client.Validators;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Runs one case of validation.json, route.json or keys.json in spec/vectors on the real client. */
@SuppressWarnings("deprecation") // getDefaultMQProducerImpl, in some releases
final class InputVector {
    /** Throws AssertionError at a difference. */
    static void check(JSONObject test, DefaultMQProducer producer) throws Exception {
        Map<?, ?> expected = (Map<?, ?>) test.getOrDefault("expectedInJava", test.get("expected"));
        Map<String, ?> got = test.containsKey("route") ? convert(test, producer, expected)
                : test.containsKey("key")              ? placeKey(test)
                                                       : validate(test, producer);
        if (!got.entrySet().containsAll(expected.entrySet())) {
            throw new AssertionError("expected " + expected + ", got " + got);
        }
    }

    private static Map<String, ?> placeKey(JSONObject test) {
        List<MessageQueue> queues = new ArrayList<>();
        for (int id = 0; id < test.getInteger("queues"); id++) {
            queues.add(new MessageQueue("T", "a", id));
        }
        MessageQueue queue =
                new SelectMessageQueueByHash().select(queues, new Message(), test.getString("key"));
        return Map.of("position", queue.getQueueId());
    }

    private static Map<String, ?> validate(JSONObject test, DefaultMQProducer producer) {
        if (test.containsKey("maxMessageSize")) {
            producer.setMaxMessageSize(test.getInteger("maxMessageSize"));
        }
        try {
            byte[] body = new byte[test.getInteger("bodySize")];
            Validators.checkMessage(new Message(test.getString("topic"), body), producer);
            return Map.of("valid", true);
        } catch (MQClientException e) {
            boolean namesBody = e.getErrorMessage().contains("message body");
            return Map.of("valid", false, "part", namesBody ? "body" : "topic");
        }
    }

    private static Map<String, ?> convert(
            JSONObject test, DefaultMQProducer producer, Map<?, ?> expected) throws Exception {
        MQClientInstance client = clientWithRoute(test.get("route"), producer);
        producer.setDefaultTopicQueueNums(test.getIntValue("defaultTopicQueueNums"));
        try {
            client.updateTopicRouteInfoFromNameServer(
                    "T", test.containsKey("defaultTopicQueueNums"), producer);
        } catch (NullPointerException | IndexOutOfBoundsException | NumberFormatException e) {
            return Map.of("valid", false); // 4.2.0 only logs these, and keeps no publish info
        }
        TopicPublishInfo info =
                producer.getDefaultMQProducerImpl().getTopicPublishInfoTable().get("T");
        if (info == null) {
            return Map.of("valid", false);
        }
        List<MessageQueue> queues = info.getMessageQueueList();
        List<Object> owners = new ArrayList<>();
        if (expected.containsKey("owners")) {
            for (MessageQueue queue : queues) {
                String owner =
                        (String) Reflect.call(client, "getBrokerNameFromMessageQueue", queue);
                owners.add(owner.startsWith("__syslo__") ? null : owner); // a mock broker
            }
        }
        return Map.of("valid", true, "queues",
                queues.stream().map(Adapter::nameOf).collect(toList()), "sortedQueues",
                queues.stream().map(Adapter::nameOf).sorted().collect(toList()), "orderTopic",
                info.isOrderTopic(), "owners", owners, "writeQueueNums",
                expected.containsKey("writeQueueNums") ? writeQueueNums(info) : Map.of());
    }

    /** The client's transport is a stub, which responds to each request with this route. */
    private static MQClientInstance clientWithRoute(Object route, DefaultMQProducer producer)
            throws IllegalAccessException {
        RemotingCommand response = RemotingCommand.createResponseCommand(0, "");
        response.setBody(JSON.toJSONBytes(route, SerializerFeature.WriteMapNullValue));
        Object transport = Proxy.newProxyInstance(RemotingClient.class.getClassLoader(),
                new Class<?>[] {RemotingClient.class}, (proxy, method, arguments) -> response);
        MQClientInstance client = new MQClientInstance(producer, 0, "sidestep");
        FieldUtils.writeField(client.getMQClientAPIImpl(), "remotingClient", transport, true);
        client.registerProducer("sidestep", producer.getDefaultMQProducerImpl());
        return client;
    }

    private static Map<String, Object> writeQueueNums(TopicPublishInfo info) throws Exception {
        // Later releases have renamed getQueueIdByBroker.
        Method getter = Arrays.stream(info.getClass().getMethods())
                                .filter(method -> method.getName().endsWith("ByBroker"))
                                .findAny()
                                .orElseThrow();
        Map<String, Object> numbers = new HashMap<>();
        for (var broker : info.getTopicRouteData().getBrokerDatas()) {
            numbers.put(broker.getBrokerName(), getter.invoke(info, broker.getBrokerName()));
        }
        numbers.values().removeIf(n -> (int) n < 1);
        return numbers;
    }
}
