package sidestep;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** An application with one producer, plain or with the rule, and its own two brokers. */
final class Application implements AutoCloseable {
    static final MessageQueue AT_A = new MessageQueue("T", "a", 0);

    final FakeServer nameServer = new FakeServer("names");
    final FakeServer a = new FakeServer("a"), b = new FakeServer("b");
    final ManualClock clock = new ManualClock();
    final TransactionMQProducer producer;
    /** Null for the plain client. */
    final Sidestep sidestep;
    /** The RPCHook runs this for each request with a message. */
    volatile Runnable beforeRequest = () -> {};

    Application(boolean withRule) throws Exception {
        producer = new TransactionMQProducer("g", new RPCHook() {
            @Override
            public void doBeforeRequest(String address, RemotingCommand request) {
                if (request.getCode() == RequestCode.SEND_MESSAGE_V2) beforeRequest.run();
            }

            @Override
            public void doAfterResponse(
                    String address, RemotingCommand request, RemotingCommand response) {}
        });
        nameServer.route("T", false, a, b);
        nameServer.route("Static", true, a, b);
        producer.setNamesrvAddr(nameServer.address());
        producer.setInstanceName(UUID.randomUUID().toString());
        producer.setMqClientApiTimeout(60_000);
        producer.setSendMsgTimeout(60_000); // the machine may be busy
        sidestep = withRule ? Sidestep.install(producer, clock) : null;
        producer.start();
        while (a.messages.isEmpty() || b.messages.isEmpty()) producer.send(message());
        a.messages.clear();
        b.messages.clear();
    }

    static Message message() {
        return new Message("T", new byte[] {1});
    }

    Outcome sendAsync(Message message) throws Exception {
        Outcome outcome = new Outcome();
        producer.send(message, outcome);
        return outcome;
    }

    /** The status of a send, or what a catch block can tell of its exception. */
    static String seen(Callable<SendResult> send) {
        try {
            return String.valueOf(send.call().getSendStatus());
        } catch (Exception e) {
            Throwable error = e instanceof ExecutionException ? e.getCause() : e;
            if (error instanceof MQBrokerException)
                return "MQBrokerException " + ((MQBrokerException) error).getResponseCode();
            if (error instanceof MQClientException)
                return "MQClientException " + ((MQClientException) error).getResponseCode();
            return error.getClass().getSimpleName();
        }
    }

    /** Sends, and waits for the end in either mode. */
    String send(Message message, boolean async) {
        return seen(() -> async ? sendAsync(message).get(120, SECONDS) : producer.send(message));
    }

    @Override
    public void close() throws Exception {
        a.close();
        b.close();
        nameServer.close();
        new Thread(producer::shutdown).start(); // newer clients need 3 s for that
    }
}
