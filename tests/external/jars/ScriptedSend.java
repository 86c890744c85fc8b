import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.exception.RemotingSendRequestException;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;
import org.apache.rocketmq.remoting.exception.RemotingTooMuchRequestException;

/** One send of the real producer, whose attempts end as the line `send` says. See README.md. */
final class ScriptedSend {
    private static final List<Integer> STATUS_CODES = List.of(0, 10, 11, 12);
    private static final List<SendStatus> STATUSES =
            List.of(SendStatus.SEND_OK, SendStatus.FLUSH_DISK_TIMEOUT,
                    SendStatus.SLAVE_NOT_AVAILABLE, SendStatus.FLUSH_SLAVE_TIMEOUT);

    /** The outcome, the code and the latency of each attempt. */
    private final Iterator<String> words;
    private final StringBuilder attempts = new StringBuilder();
    /** The outcome for which an attempt has thrown each exception. */
    private final Map<Throwable, Map<String, Object>> outcomes = new HashMap<>();
    private Exception error;

    ScriptedSend(Iterator<String> words) {
        this.words = words;
    }

    /** Executes the line `send`. */
    static String execute(String[] line, DefaultMQProducer producer)
            throws ReflectiveOperationException {
        Iterator<String> words = Arrays.asList(line).listIterator(1);
        String topic = words.next();
        String mode = words.next();
        producer.setSendMsgTimeout(Integer.parseInt(words.next()));
        producer.setRetryTimesWhenSendFailed(Integer.parseInt(words.next()));
        producer.setRetryAnotherBrokerWhenNotStoreOK(words.next().equals("1"));
        String cap = words.next();
        if (!cap.equals("-")) {
            Reflect.call(producer, "setSendMsgMaxTimeoutPerRequest", Integer.parseInt(cap));
        }
        return new ScriptedSend(words).run(producer, topic, mode, new MessageQueue(topic, "a", 0));
    }

    /** Returns the queue and the timeout of each attempt, and how the send has ended. */
    String run(DefaultMQProducer producer, String topic, String mode, MessageQueue named) {
        Injected.send = this;
        Message message = new Message(topic, new byte[1]);
        String ending = send(producer, message, mode, named, thrown -> error = thrown);
        return attempts + ending;
    }

    /** The outcome whose exception the send has thrown or wrapped; null if there is none. */
    Map<String, Object> cause() {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (outcomes.containsKey(cause)) {
                return outcomes.get(cause);
            }
        }
        return null;
    }

    SendResult attempt(MessageQueue queue, long timeout) throws Exception {
        attempts.append(Adapter.nameOf(queue) + " within " + timeout + ", ");
        String outcome = words.next();
        int code = nextNumber();
        Injected.now += nextNumber();
        try {
            return resultOf(outcome, code);
        } catch (Exception e) {
            outcomes.put(e, Map.of("kind", outcome, "code", code));
            throw e;
        }
    }

    private static SendResult resultOf(String outcome, int code) throws Exception {
        switch (outcome) {
            case "stored":
                SendResult result = new SendResult();
                result.setSendStatus(STATUSES.get(STATUS_CODES.indexOf(code)));
                return result;
            case "written": return null;
            case "error_code": throw new MQBrokerException(code, outcome);
            case "connect_failed": throw new RemotingConnectException(outcome);
            case "request_failed": throw new RemotingSendRequestException(outcome);
            case "timed_out": throw new RemotingTimeoutException(outcome);
            case "flow_control": throw new RemotingTooMuchRequestException(outcome);
            case "client_error": throw new MQClientException(outcome, null);
            case "interrupted": throw new InterruptedException();
            case "invalid_response": throw new NullPointerException();
            default: throw new IllegalArgumentException("unknown outcome: " + outcome);
        }
    }

    /** Returns how a blocking send has ended. Only the mode `named` uses that queue. */
    static String send(DefaultMQProducer producer, Message message, String mode, MessageQueue named,
            Consumer<Exception> onError) {
        try {
            if (mode.equals("oneway")) {
                producer.sendOneway(message);
                return "written";
            }
            SendResult result =
                    mode.equals("named") ? producer.send(message, named) : producer.send(message);
            return nameOf(result);
        } catch (MQClientException | MQBrokerException | RemotingException | InterruptedException
                | NullPointerException e) {
            onError.accept(e);
            return nameOf(e);
        }
    }

    static String nameOf(SendResult result) {
        return "stored " + STATUS_CODES.get(STATUSES.indexOf(result.getSendStatus()));
    }

    static String nameOf(Exception error) {
        if (error instanceof MQClientException) {
            return "client_error " + ((MQClientException) error).getResponseCode();
        } else if (error instanceof MQBrokerException) {
            return "broker_error " + ((MQBrokerException) error).getResponseCode();
        } else if (error instanceof RemotingTooMuchRequestException) {
            return "call_timeout";
        } else if (error instanceof RemotingException) {
            return "transport_error";
        }
        return error instanceof InterruptedException ? "interrupted" : "unchecked_error";
    }

    private int nextNumber() {
        return Integer.parseInt(words.next());
    }
}
