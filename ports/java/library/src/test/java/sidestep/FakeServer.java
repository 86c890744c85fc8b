package sidestep;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.common.ThreadFactoryImpl;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * A name server or a broker on the loopback. It uses only classes that all supported clients have.
 */
final class FakeServer implements AutoCloseable {
    static final int SILENT = -1, RESET = -2;
    private static final int ROUTE = 105, SEND = 310, SEND_BATCH = 320, CHECK = 46,
                             TOPIC_NOT_EXIST = 17;

    static final ScheduledExecutorService DELAYS =
            Executors.newSingleThreadScheduledExecutor(new ThreadFactoryImpl("delays-", true));

    private final String name;
    private final List<Socket> dropped = new CopyOnWriteArrayList<>();
    private final Map<String, String> routes = new ConcurrentHashMap<>();
    final Queue<RemotingCommand> messages = new ConcurrentLinkedQueue<>(),
                                 routeQueries = new ConcurrentLinkedQueue<>(),
                                 checks = new ConcurrentLinkedQueue<>();
    /** The answer to each message. */
    volatile int code;
    /** So many ms pass before the answer to a message. */
    volatile long delay;
    /** The server reads no request until this future is complete. */
    volatile CompletableFuture<Void> pause = CompletableFuture.completedFuture(null);
    /** Route queries get no answer until this future is complete. */
    volatile CompletableFuture<Void> thaw = CompletableFuture.completedFuture(null);

    private volatile boolean hasVanished;
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> connections = new CopyOnWriteArrayList<>();

    FakeServer(String name) throws IOException {
        this.name = name;
        new Thread(() -> {
            try {
                while (true) {
                    Socket connection = listener.accept();
                    if (hasVanished) return;
                    connections.add(connection);
                    new Thread(() -> serve(connection)).start();
                }
            } catch (IOException e) {
                // close() ends the server
            }
        }).start();
    }

    /** The present connections stay open but carry nothing, as after a NAT has forgotten them. */
    void dropConnections() {
        dropped.addAll(connections);
    }

    /** Closes the connections. New ones then hang, because the listener's backlog is full. */
    void vanish() throws IOException {
        hasVanished = true;
        for (Socket connection : connections) connection.close();
        try {
            while (true) {
                Socket filler = new Socket();
                connections.add(filler);
                filler.connect(listener.getLocalSocketAddress(), 500);
            }
        } catch (SocketTimeoutException e) {
            // the backlog is full
        }
    }

    /** Makes this name server offer two queues of the topic on each broker. */
    void route(String topic, FakeServer... brokers) {
        List<String> queues = new ArrayList<>(), addresses = new ArrayList<>();
        for (FakeServer broker : brokers) {
            String named = "{'brokerName':'" + broker.name + "',";
            queues.add(named + "'readQueueNums':2,'writeQueueNums':2,'perm':7}");
            addresses.add(named + "'cluster':'c','brokerAddrs':{0:'" + broker.address() + "'}}");
        }
        String route = "{'queueDatas':" + queues + ",'brokerDatas':" + addresses;
        routes.put(topic, (route + ",'filterServerTable':{}}").replace('\'', '"'));
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private void serve(Socket connection) {
        try (DataInputStream in = new DataInputStream(connection.getInputStream())) {
            connection.setTcpNoDelay(true);
            while (true) {
                byte[] frame = new byte[in.readInt()];
                in.readFully(frame);
                pause.join();
                if (dropped.contains(connection)) continue;
                RemotingCommand request = RemotingCommand.decode(frame), answer = answer(request);
                if (answer.getCode() == RESET) return;
                if (answer.getCode() == SILENT || request.isOnewayRPC()) continue;
                answer.setOpaque(request.getOpaque());
                if (delay > 0 && request.getCode() != CHECK)
                    DELAYS.schedule(() -> write(connection, answer), delay, TimeUnit.MILLISECONDS);
                else
                    write(connection, answer);
            }
        } catch (IOException | RemotingCommandException e) {
            // the connection has ended
        }
    }

    private static Void write(Socket connection, RemotingCommand answer) throws IOException {
        ByteBuffer bytes = answer.encode();
        synchronized (connection) {
            connection.getOutputStream().write(bytes.array(), 0, bytes.limit());
        }
        return null;
    }

    private RemotingCommand answer(RemotingCommand request) {
        RemotingCommand answer = RemotingCommand.createResponseCommand(0, "remark");
        if (request.getCode() == ROUTE) {
            routeQueries.add(request);
            thaw.join();
            String route = routes.get(request.getExtFields().get("topic"));
            if (route == null)
                answer.setCode(TOPIC_NOT_EXIST);
            else
                answer.setBody(route.getBytes(StandardCharsets.UTF_8));
        } else if (request.getCode() == SEND || request.getCode() == SEND_BATCH) {
            answer.setCode(code);
            messages.add(request);
            answer.addExtField(
                    "msgId", "true".equals(request.getExtFields().get("m")) ? "1,2" : "1");
            answer.addExtField("queueId", request.getExtFields().get("e"));
            answer.addExtField("queueOffset", "0");
        } else if (request.getCode() == CHECK) {
            checks.add(request);
        }
        return answer;
    }

    @Override
    public void close() throws IOException {
        thaw.complete(null);
        pause.complete(null);
        listener.close();
        for (Socket connection : connections) connection.close();
    }
}
