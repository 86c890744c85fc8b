package sidestep;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * A name server or a broker on the loopback. It uses only classes that all supported clients have.
 */
final class FakeServer implements AutoCloseable {
    static final int SILENT = -1, RESET = -2;
    private static final int ROUTE = 105, SEND = 310, SEND_BATCH = 320, CHECK = 46,
                             TOPIC_NOT_EXIST = 17;

    final Map<String, String> routes = new ConcurrentHashMap<>();
    final Queue<RemotingCommand> messages = new ConcurrentLinkedQueue<>(),
                                 routeQueries = new ConcurrentLinkedQueue<>(),
                                 checks = new ConcurrentLinkedQueue<>();
    /** The answer to each message. */
    volatile int code;
    /** Route queries get no answer until this future is complete. */
    volatile CompletableFuture<Void> thaw = CompletableFuture.completedFuture(null);

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> connections = new CopyOnWriteArrayList<>();

    FakeServer() throws IOException {
        new Thread(() -> {
            try {
                while (true) {
                    Socket connection = listener.accept();
                    connections.add(connection);
                    new Thread(() -> serve(connection)).start();
                }
            } catch (IOException e) {
                // close() ends the server
            }
        }).start();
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
                RemotingCommand request = RemotingCommand.decode(frame), answer = answer(request);
                if (answer.getCode() == RESET) return;
                if (answer.getCode() == SILENT || request.isOnewayRPC()) continue;
                answer.setOpaque(request.getOpaque());
                ByteBuffer bytes = answer.encode();
                connection.getOutputStream().write(bytes.array(), 0, bytes.limit());
            }
        } catch (IOException | RemotingCommandException e) {
            // the connection has ended
        }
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
        listener.close();
        for (Socket connection : connections) connection.close();
    }
}
