package sidestep;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** A name server or a broker on the loopback. */
final class FakeServer implements AutoCloseable {
    final String name;
    final BlockingQueue<RemotingCommand> messages = new LinkedBlockingQueue<>();
    /** The answer to each message. It leaves when `gate` is complete. */
    volatile int code;
    volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    private final Map<String, String> routes = new ConcurrentHashMap<>();
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> connections = new CopyOnWriteArrayList<>();
    private final Thread acceptor = new Thread(this::accept);

    FakeServer(String name) throws IOException {
        this.name = name;
        acceptor.start();
    }

    /** Makes this name server offer two queues of the topic on each broker. */
    void route(String topic, boolean isStatic, FakeServer... brokers) {
        List<String> queues = new ArrayList<>(), addresses = new ArrayList<>(),
                     mappings = new ArrayList<>();
        for (FakeServer broker : brokers) {
            String named = "{'brokerName':'" + broker.name + "',";
            int first = 2 * queues.size();
            queues.add(named + "'readQueueNums':2,'writeQueueNums':2,'perm':7}");
            addresses.add(named + "'cluster':'c','brokerAddrs':{0:'" + broker.address() + "'}}");
            mappings.add(String.format(
                    "'%s':{'bname':'%<s','scope':'s','totalQueues':%d,'currIdMap':{%d:0,%d:1}}",
                    broker.name, 2 * brokers.length, first, first + 1));
        }
        String route = "{'queueDatas':" + queues + ",'brokerDatas':" + addresses;
        if (isStatic) route += ",'topicQueueMappingByBroker':{" + String.join(",", mappings) + "}";
        routes.put(topic, (route + ",'filterServerTable':{}}").replace('\'', '"'));
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                Socket connection = listener.accept();
                connections.add(connection);
                new Thread(() -> serve(connection)).start();
            }
        } catch (IOException e) {
            // close() ends the server
        }
    }

    private void serve(Socket connection) {
        try (DataInputStream in = new DataInputStream(connection.getInputStream())) {
            connection.setTcpNoDelay(true);
            while (true) {
                byte[] frame = new byte[in.readInt()];
                in.readFully(frame);
                respond(RemotingCommand.decode(frame), connection);
            }
        } catch (IOException | RemotingCommandException e) {
            // the connection has ended
        }
    }

    private void respond(RemotingCommand request, Socket connection) {
        RemotingCommand answer = RemotingCommand.createResponseCommand(0, "remark");
        answer.setOpaque(request.getOpaque());
        Map<String, String> fields = request.getExtFields();
        boolean isBatch = request.getCode() == RequestCode.SEND_BATCH_MESSAGE;
        if (isBatch || request.getCode() == RequestCode.SEND_MESSAGE_V2) {
            answer.setCode(code);
            answer.addExtField("msgId", isBatch ? "01,02" : "00000000000000000000000000000001");
            answer.addExtField("queueId", fields.get("e"));
            answer.addExtField("queueOffset", "0");
            CompletableFuture<Void> present = gate; // a test may change it when it sees the message
            messages.add(request);
            if (!request.isOnewayRPC()) present.thenRun(() -> write(connection, answer));
            return;
        }
        if (request.getCode() == RequestCode.GET_ROUTEINFO_BY_TOPIC) {
            String route = routes.get(fields.get("topic"));
            if (route == null)
                answer.setCode(ResponseCode.TOPIC_NOT_EXIST);
            else
                answer.setBody(route.getBytes(StandardCharsets.UTF_8));
        }
        if (!request.isOnewayRPC()) write(connection, answer);
    }

    private synchronized void write(Socket connection, RemotingCommand answer) {
        ByteBuffer bytes = answer.encode();
        try {
            connection.getOutputStream().write(bytes.array(), 0, bytes.limit());
        } catch (IOException e) {
            // the connection has ended
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        listener.close();
        acceptor.join();
        for (Socket connection : connections) connection.close();
    }
}
