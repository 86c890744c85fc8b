package sidestep;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.rocketmq.client.hook.SendMessageContext;
import org.apache.rocketmq.client.hook.SendMessageHook;
import org.apache.rocketmq.client.impl.CommunicationMode;
import org.apache.rocketmq.client.impl.producer.DefaultMQProducerImpl;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.client.latency.MQFaultStrategy;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;
import org.apache.rocketmq.remoting.exception.RemotingTooMuchRequestException;
import sidestep.FaultItem.Result;

/**
 * Turns the calls of the client into attempts. The client calls, in this order:
 *
 * <pre>
 * each send's own thread   select (unless the queue is named), before, after, update
 * an async answer          after, update
 * an async failure         update, and then either select for a retry, or after
 * </pre>
 *
 * <p>On an async send's own thread, `after` only means that the request was handed over. An update
 * has neither the status nor the exception, so the results come from `after`.
 */
final class Strategy extends MQFaultStrategy implements SendMessageHook {
    /** What one thread's earlier calls have said. */
    private static final class Caller {
        /** The brokers of the present send, and whether its latest selection repeats one. */
        final List<String> tried = new ArrayList<>();
        boolean returns;
        /** The attempt that this thread has started, until `after`. */
        SendMessageContext context;
        /** The latest update that reported a failure, and its latency in ms. */
        String failedAt;
        long failedAfter;
        /** The client 5.1.4 retries a send after its timeout. Such a retry reaches no broker. */
        boolean isOutOfTime;
    }

    final Sidestep handle;
    private final ThreadLocal<Caller> callers = ThreadLocal.withInitial(Caller::new);
    private final Attempts attempts;
    private final MQFaultStrategy replaced;

    Strategy(DefaultMQProducer producer, DefaultMQProducerImpl impl, MQFaultStrategy replaced,
            Clock clock) {
        super(producer.cloneClientConfig(), null, null);
        this.replaced = replaced;
        attempts = new Attempts(clock, producer::getSendMsgTimeout, queue -> ownerOf(queue, impl));
        handle = new Sidestep(attempts);
        // The rule ignores these settings, but the producer's getters read them here.
        setSendLatencyFaultEnable(replaced.isSendLatencyFaultEnable());
        setLatencyMax(replaced.getLatencyMax());
        setNotAvailableDuration(replaced.getNotAvailableDuration());
    }

    /** The queues of a static topic have the name of a mock broker [QL-16]. */
    private static String ownerOf(MessageQueue queue, DefaultMQProducerImpl impl) {
        String owner = impl.getMqClientFactory().getBrokerNameFromMessageQueue(queue);
        return owner != null ? owner : queue.getBrokerName();
    }

    @Override
    public MessageQueue selectOneMessageQueue(
            TopicPublishInfo info, String lastBroker, boolean resetIndex) {
        List<MessageQueue> queues = info.getMessageQueueList();
        if (queues.isEmpty()) return null;
        Caller caller = callers.get();
        // Only the retry of a sync send resets the index.
        if (lastBroker != null && !resetIndex) return retryAsync(caller, queues, lastBroker);
        leaveEarlierSend(caller);
        if (lastBroker == null) caller.tried.clear();
        Topic.Place place = attempts.select(queues, caller.tried);
        caller.returns = caller.tried.contains(place.broker);
        caller.tried.add(place.broker);
        return place.queue;
    }

    /** The client retries only if the transport has failed, and does not say how. */
    private MessageQueue retryAsync(Caller caller, List<MessageQueue> queues, String lastBroker) {
        long wait = caller.failedAfter;
        String topic = queues.get(0).getTopic();
        if (wait >= Results.LONG_WAIT)
            attempts.failBeforeRetry(lastBroker, topic, Result.UNANSWERED, wait);
        else if (!caller.isOutOfTime)
            attempts.failBeforeRetry(lastBroker, topic, Result.REFUSED, wait);
        Topic.Place place = attempts.select(queues, Collections.singletonList(lastBroker));
        attempts.startAsyncRetry(place.broker);
        return place.queue;
    }

    @Override
    public void sendMessageBefore(SendMessageContext context) {
        Caller caller = callers.get();
        leaveEarlierSend(caller);
        boolean oneway = context.getCommunicationMode() == CommunicationMode.ONEWAY;
        attempts.start(context, context.getMq(), oneway, caller.returns);
        caller.context = context;
        caller.failedAt = null;
        caller.returns = caller.isOutOfTime = false;
    }

    private void leaveEarlierSend(Caller caller) {
        if (caller.context != null) attempts.leave(caller.context);
        caller.context = null;
    }

    @Override
    public void sendMessageAfter(SendMessageContext context) {
        Caller caller = callers.get();
        if (caller.context == context) caller.context = null;
        SendResult answer = context.getSendResult();
        Exception error = context.getException();
        String broker = null;
        if (context.getCommunicationMode() == CommunicationMode.ASYNC) {
            // The hand-over and the answer write to the same context, perhaps at the same time.
            // So an answer may find its result erased. It then counts as stored.
            if (answer == null && error == null && attempts.handOver(context)) return;
            if (answer != null) broker = answer.getMessageQueue().getBrokerName();
            if (error != null) broker = caller.failedAt;
            // The error of a retry without time hides the timeout of the attempt before it.
            if (caller.isOutOfTime && error instanceof RemotingTooMuchRequestException)
                error = new RemotingTimeoutException("no answer in time");
        }
        boolean isSafe = answer == null || answer.getSendStatus() == SendStatus.SEND_OK;
        attempts.close(context, broker, isSafe ? Result.STORED : Result.UNSAFE, error);
    }

    /** For an async send, `reachable` is false if the request has failed before it left. */
    @Override
    public void updateFaultItem(String broker, long latency, boolean failed, boolean reachable) {
        if (!failed) return;
        Caller caller = callers.get();
        caller.failedAt = broker;
        caller.failedAfter = latency;
        caller.isOutOfTime = latency >= Results.LONG_WAIT || caller.isOutOfTime && !reachable;
    }

    /** The rule needs no detector. */
    @Override
    public void startDetector() {}

    /** A producer that had already started has a detector in its old strategy. */
    @Override
    public void shutdown() {
        replaced.shutdown();
    }

    @Override
    public String hookName() {
        return "sidestep";
    }
}
