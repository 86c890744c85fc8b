package sidestep;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.hook.CheckForbiddenContext;
import org.apache.rocketmq.client.hook.CheckForbiddenHook;
import org.apache.rocketmq.client.hook.SendMessageContext;
import org.apache.rocketmq.client.hook.SendMessageHook;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** An application with one producer, plain or strict, and its own two brokers. */
@SuppressWarnings("deprecation")
final class Application implements AutoCloseable {
    private static final int SEND = 310;

    final FakeServer nameServer = new FakeServer("names");
    final FakeServer a = new FakeServer("a");
    final FakeServer b = new FakeServer("b");
    final DefaultMQProducer producer;
    /** The RPCHook runs these for each request with a message. */
    volatile Runnable beforeRequest = () -> {};
    volatile Runnable afterResponse = () -> {};

    Application(boolean strict) throws IOException {
        RPCHook hook = new RPCHook() {
            @Override
            public void doBeforeRequest(String address, RemotingCommand request) {
                if (request.getCode() == SEND) beforeRequest.run();
            }

            @Override
            public void doAfterResponse(
                    String address, RemotingCommand request, RemotingCommand response) {
                if (request.getCode() == SEND) afterResponse.run();
            }
        };
        producer = strict ? new StrictProducer("g", hook) : new DefaultMQProducer("g", hook);
        nameServer.route("T", a, b);
        nameServer.route("space%T", a, b);
        producer.setNamesrvAddr(nameServer.address());
        producer.setInstanceName(UUID.randomUUID().toString());
        producer.setMqClientApiTimeout(30_000);
        producer.setSendMsgTimeout(30_000); // the machine may be busy
    }

    /** Starts the producer, and lets it connect to both brokers. */
    void warmUp() throws Exception {
        producer.start();
        while (a.messages.isEmpty() || b.messages.isEmpty()) producer.send(message());
        a.messages.clear();
        b.messages.clear();
    }

    /** The plain client has no cap. */
    void setAttemptCap(long ms) {
        if (producer instanceof StrictProducer) ((StrictProducer) producer).setAttemptCap(ms);
    }

    static Message message() {
        return message("x");
    }

    static Message message(String body) {
        return new Message("T", body.getBytes());
    }

    Outcome sendAsync(Message message) throws Exception {
        Outcome outcome = new Outcome();
        producer.send(message, outcome);
        return outcome;
    }

    void hook(Consumer<SendMessageContext> before, Consumer<SendMessageContext> after) {
        hook(producer, before, after);
    }

    static void hook(DefaultMQProducer producer, Consumer<SendMessageContext> before,
            Consumer<SendMessageContext> after) {
        producer.getDefaultMQProducerImpl().registerSendMessageHook(new SendMessageHook() {
            @Override
            public String hookName() {
                return "test";
            }

            @Override
            public void sendMessageBefore(SendMessageContext context) {
                before.accept(context);
            }

            @Override
            public void sendMessageAfter(SendMessageContext context) {
                after.accept(context);
            }
        });
    }

    interface Check {
        void run(CheckForbiddenContext context) throws MQClientException;
    }

    void check(Check check) {
        check(producer, check);
    }

    static void check(DefaultMQProducer producer, Check check) {
        producer.getDefaultMQProducerImpl().registerCheckForbiddenHook(new CheckForbiddenHook() {
            @Override
            public String hookName() {
                return "test";
            }

            @Override
            public void checkForbidden(CheckForbiddenContext context) throws MQClientException {
                check.run(context);
            }
        });
    }

    /** The requests with messages that have reached the brokers. */
    List<RemotingCommand> requests() {
        List<RemotingCommand> all = new ArrayList<>(a.messages);
        all.addAll(b.messages);
        return all;
    }

    static Map<String, String> propertiesOf(RemotingCommand request) {
        return new TreeMap<>(
                MessageDecoder.string2messageProperties(request.getExtFields().get("i")));
    }

    /** The status of a send, or what a catch block can tell of its exception. */
    static String seen(Callable<SendResult> send) {
        try {
            return String.valueOf(send.call().getSendStatus());
        } catch (Exception e) {
            Throwable error = e instanceof ExecutionException ? e.getCause() : e;
            if (error instanceof MQBrokerException)
                return "MQBrokerException " + ((MQBrokerException) error).getResponseCode();
            return error.getClass().getSimpleName();
        }
    }

    static String seen(Outcome outcome) {
        return seen(() -> outcome.get(60, SECONDS));
    }

    /** How many sends have ended in each way. */
    static Map<String, Integer> seen(Collection<Outcome> outcomes) {
        Map<String, Integer> counts = new TreeMap<>();
        for (Outcome outcome : outcomes) counts.merge(seen(outcome), 1, Integer::sum);
        return counts;
    }

    /** What a sync and an async send see. */
    String seenByBoth() throws Exception {
        return "sync " + seen(() -> producer.send(message())) + ", async "
                + seen(sendAsync(message()));
    }

    @Override
    public void close() throws IOException {
        a.close();
        b.close();
        nameServer.close();
        new Thread(producer::shutdown).start(); // newer clients need 3 s for that
    }
}
