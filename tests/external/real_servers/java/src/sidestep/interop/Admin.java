package sidestep.interop;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/**
 * Manages topics and reads messages: one command per line from stdin, one JSON response per line.
 * The response to a failed command is
 * {"error": …}.
 *
 * <pre>
 * brokers                         the names of the brokers that the name server knows
 * master BROKER                   the address of a broker's master
 * send TOPIC                      sends a message, and returns its status
 * topic ADDRESS NAME QUEUES PERM  creates or changes a topic on one broker
 *   … TYPE                        the same with a type of messages, from release 5.0 on
 * route TOPIC                     {broker: [writable queues, permissions]}
 * select TOPIC KEY                the queue that the Java producer selects for this key: [broker,
 * id] read TOPIC FILE                 writes all stored messages of a topic to a file, one JSON
 * line each; returns their number
 * </pre>
 */
public final class Admin implements AutoCloseable {
    private static final long TIMEOUT = 10_000;

    private final DefaultMQAdminExt admin = new DefaultMQAdminExt(account(), TIMEOUT);
    private final DefaultMQProducer producer = new DefaultMQProducer("interop_select", account());
    private final Stored stored;

    private Admin(String nameServer) throws Exception {
        admin.setNamesrvAddr(nameServer);
        admin.setInstanceName("admin");
        admin.start();
        producer.setNamesrvAddr(nameServer);
        producer.setInstanceName("select");
        producer.start();
        stored = new Stored(nameServer, admin);
    }

    /** Signs requests with the keys in the environment; null if there are none. */
    static RPCHook account() {
        String key = System.getenv("SIDESTEP_ACCESS_KEY");
        return key == null ? null
                           : new AclClientRPCHook(new SessionCredentials(
                                     key, System.getenv("SIDESTEP_SECRET_KEY")));
    }

    private Object perform(String[] words) throws Exception {
        switch (words[0]) {
            case "brokers":
                return new TreeSet<>(
                        admin.examineBrokerClusterInfo().getBrokerAddrTable().keySet());
            case "master":
                var brokers = admin.examineBrokerClusterInfo().getBrokerAddrTable();
                return brokers.get(words[1]).getBrokerAddrs().get(0L);
            case "send": return producer.send(new Message(words[1], new byte[1])).getSendStatus();
            case "topic":
                return topic(words[1], words[2], Integer.parseInt(words[3]),
                        Integer.parseInt(words[4]), words.length > 5 ? words[5] : null);
            case "route": return route(words[1]);
            case "select": return select(words[1], words[2]);
            case "read": return stored.read(words[1], words[2]);
            default: throw new IllegalArgumentException("unknown command: " + words[0]);
        }
    }

    private Object topic(String address, String name, int queues, int perm, String type)
            throws Exception {
        TopicConfig config = new TopicConfig(name);
        config.setReadQueueNums(queues);
        config.setWriteQueueNums(queues);
        config.setPerm(perm);
        if (type != null) { // releases 4.x lack this method
            TopicConfig.class.getMethod("setAttributes", Map.class)
                    .invoke(config, Map.of("+message.type", type));
        }
        admin.createAndUpdateTopicConfig(address, config);
        return true;
    }

    private Object route(String topic) throws Exception {
        Map<String, int[]> queues = new TreeMap<>();
        for (var queue : admin.examineTopicRouteInfo(topic).getQueueDatas()) {
            queues.put(
                    queue.getBrokerName(), new int[] {queue.getWriteQueueNums(), queue.getPerm()});
        }
        return queues;
    }

    private Object select(String topic, String key) throws Exception {
        List<MessageQueue> queues = producer.fetchPublishMessageQueues(topic);
        MessageQueue queue = new SelectMessageQueueByHash().select(queues, null, key);
        return new Object[] {queue.getBrokerName(), queue.getQueueId()};
    }

    @Override
    public void close() {
        stored.close();
        producer.shutdown();
        admin.shutdown();
    }

    private static String toReply(Object value) {
        return RemotingSerializable.toJson(value, false);
    }

    public static void main(String[] arguments) throws Exception {
        PrintStream responses = System.out;
        System.setOut(System.err); // keeps output of the client out of the responses
        BufferedReader commands =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (Admin admin = new Admin(arguments[0])) {
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                String reply;
                try {
                    reply = toReply(admin.perform(line.split(" ")));
                } catch (Exception error) {
                    reply = toReply(Map.of("error", error.toString()));
                }
                responses.write((reply + "\n").getBytes(StandardCharsets.UTF_8));
                responses.flush();
            }
        }
        System.exit(0); // threads of the client would keep the process alive
    }
}
