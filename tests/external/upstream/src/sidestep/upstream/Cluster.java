package sidestep.upstream;

import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.route.BrokerData;
import org.apache.rocketmq.remoting.protocol.route.QueueData;
import org.apache.rocketmq.remoting.protocol.route.TopicRouteData;
import org.junit.rules.ExternalResource;

/**
 * A producer, a name server, and brokers with one queue each. A broker responds to a send only when
 * the test says so, so no test depends on timing.
 */
final class Cluster extends ExternalResource {
    static final String TOPIC = "TopicTest";
    /** In ms. No step needs so long, even on a busy machine. */
    static final int TIMEOUT = 60_000;

    final DefaultMQProducer producer = new DefaultMQProducer("upstream");
    final TopicRouteData route = new TopicRouteData();
    /** The sends that have arrived at any broker, and that the test has not taken yet. */
    final BlockingQueue<Request> sends = new LinkedBlockingQueue<>();
    private final List<NettyRemotingServer> servers = new ArrayList<>();

    static final class Request {
        final RemotingCommand command;
        private final ChannelHandlerContext connection;

        Request(ChannelHandlerContext connection, RemotingCommand command) {
            this.connection = connection;
            this.command = command;
        }

        void confirm() {
            RemotingCommand response =
                    RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
            response.addExtField("msgId", "0");
            response.addExtField("queueId", "0");
            response.addExtField("queueOffset", "0");
            respond(response);
        }

        void refuse(int code, String remark) {
            respond(RemotingCommand.createResponseCommand(code, remark));
        }

        private void respond(RemotingCommand response) {
            response.setOpaque(command.getOpaque());
            connection.writeAndFlush(response);
        }
    }

    static Message message() {
        return new Message(TOPIC, new byte[] {1});
    }

    MessageQueue addBroker(String name) {
        return addToRoute(name, serve(request -> {
            if (request.command.getCode() == RequestCode.SEND_MESSAGE_V2) {
                sends.add(request);
            } else {
                request.confirm();
            }
        }));
    }

    MessageQueue addToRoute(String name, String address) {
        QueueData queues = new QueueData();
        queues.setBrokerName(name);
        queues.setReadQueueNums(1);
        queues.setWriteQueueNums(1);
        queues.setPerm(PermName.PERM_READ | PermName.PERM_WRITE);
        route.getQueueDatas().add(queues);
        route.getBrokerDatas().add(new BrokerData(
                "cluster", name, new HashMap<>(Collections.singletonMap(0L, address))));
        return new MessageQueue(TOPIC, name, 0);
    }

    /**
     * Starts the name server and the producer. The producer has the route at once, so the route
     * query takes none of a send's time.
     */
    void start() throws MQClientException {
        producer.setNamesrvAddr(serve(request -> {
            RemotingCommand response =
                    RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
            response.setBody(route.encode());
            request.respond(response);
        }));
        producer.setMqClientApiTimeout(TIMEOUT);
        producer.setSendMsgTimeout(TIMEOUT);
        producer.setTopics(Collections.singletonList(TOPIC));
        producer.start();
    }

    Request nextSend() throws InterruptedException {
        Request request = sends.poll(TIMEOUT, TimeUnit.MILLISECONDS);
        if (request == null) {
            throw new IllegalStateException("no send has arrived at a broker");
        }
        return request;
    }

    CompletableFuture<SendResult> sendAsync() throws Exception {
        CompletableFuture<SendResult> result = new CompletableFuture<>();
        producer.send(message(), new SendCallback() {
            @Override
            public void onSuccess(SendResult stored) {
                result.complete(stored);
            }

            @Override
            public void onException(Throwable error) {
                result.completeExceptionally(error);
            }
        });
        return result;
    }

    private String serve(Consumer<Request> handler) {
        NettyServerConfig config = new NettyServerConfig();
        config.setBindAddress("127.0.0.1");
        NettyRemotingServer server = new NettyRemotingServer(config);
        server.registerDefaultProcessor(new NettyRequestProcessor() {
            @Override
            public RemotingCommand processRequest(
                    ChannelHandlerContext connection, RemotingCommand command) {
                handler.accept(new Request(connection, command));
                return null;
            }

            @Override
            public boolean rejectRequest() {
                return false;
            }
        }, server.getCallbackExecutor());
        server.start();
        servers.add(server);
        return "127.0.0.1:" + server.localListenPort();
    }

    @Override
    protected void after() {
        producer.shutdown();
        servers.forEach(NettyRemotingServer::shutdown);
    }
}
