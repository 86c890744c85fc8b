package sidestep;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.apache.rocketmq.client.Validators;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.CommunicationMode;
import org.apache.rocketmq.client.producer.MessageQueueSelector;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.TransactionMQProducer;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.ServiceState;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageBatch;
import org.apache.rocketmq.common.message.MessageClientIDSetter;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.exception.RemotingException;

/**
 * A DefaultMQProducer that chooses queues and retries by the rule {@code strict}. It is safe for
 * many threads. Constructors, arguments and exceptions are those of DefaultMQProducer.
 *
 * <p>Sends to a named queue or with a selector, transactions and requests remain those of the
 * client. The base class is TransactionMQProducer because rocketmq-spring needs that for
 * transactions.
 */
@SuppressWarnings("deprecation") // 4.x has only the older constructors and namespaces
public class StrictProducer extends TransactionMQProducer {
    /** The rule starts no attempt in its last 10 ms. So the client makes sends with less time. */
    private static final long SHORTEST_TIMEOUT = 20;

    private final Client client;
    private final Callbacks callbacks = new Callbacks();
    private volatile long attemptCap;

    public StrictProducer() {
        this(MixAll.DEFAULT_PRODUCER_GROUP);
    }

    public StrictProducer(RPCHook hook) {
        this(MixAll.DEFAULT_PRODUCER_GROUP, hook);
    }

    public StrictProducer(String group) {
        this(group, (RPCHook) null);
    }

    public StrictProducer(String group, RPCHook hook) {
        this(group, hook, false, null);
    }

    /** Needs a client that has this constructor, too. */
    public StrictProducer(String group, RPCHook hook, List<String> topics) {
        this(group, hook, topics, false, null);
    }

    public StrictProducer(String group, boolean trace) {
        this(group, trace, null);
    }

    public StrictProducer(String group, boolean trace, String traceTopic) {
        this(group, null, trace, traceTopic);
    }

    public StrictProducer(String group, RPCHook hook, boolean trace, String traceTopic) {
        this(null, group, hook, trace, traceTopic);
    }

    /** Needs a client that has this constructor, too. */
    public StrictProducer(
            String group, RPCHook hook, List<String> topics, boolean trace, String traceTopic) {
        this(group, hook, trace, traceTopic);
        super.setTopics(topics);
    }

    public StrictProducer(String namespace, String group) {
        this(namespace, group, null);
    }

    public StrictProducer(String namespace, String group, RPCHook hook) {
        this(namespace, group, hook, false, null);
    }

    public StrictProducer(
            String namespace, String group, RPCHook hook, boolean trace, String traceTopic) {
        super(namespace, group, new Hooks(hook), trace, traceTopic);
        client = new Client(this, defaultMQProducerImpl);
    }

    // ---- what the library adds ----

    /**
     * A broker is isolated while it needs more than twice the time of the best broker plus this
     * tolerance [ST-8].
     *
     * @param ms from 1 to 1000000; default: 25
     * @throws IllegalArgumentException for another value
     */
    public void setTolerance(long ms) {
        synchronized (client.rule) {
            client.rule.setTolerance(ms);
        }
    }

    /** Returns the tolerance, in ms. */
    public long getTolerance() {
        synchronized (client.rule) {
            return client.rule.tolerance;
        }
    }

    /**
     * After this time without an answer, a send may try a much faster broker [ST-20].
     *
     * @param ms 0 or more; the default, 0, means timeout / (1 + retries)
     * @throws IllegalArgumentException for a negative value
     */
    public void setAttemptCap(long ms) {
        if (ms < 0) throw new IllegalArgumentException("The attempt cap is negative: " + ms);
        attemptCap = ms;
    }

    /** Returns the attempt cap, in ms. 0 means timeout / (1 + retries). */
    public long getAttemptCap() {
        return attemptCap;
    }

    /** Returns the present state of each broker, and the counters since the start. */
    public Statistics statistics() {
        return client.monitor.statistics();
    }

    /**
     * Says whether a broker may have stored the message of a failed send. Then consumers may get
     * the message twice if you send it again.
     *
     * @param error the exception of the send, or one that wraps it
     * @return false only if no broker has the message. For a send that remains with the client, the
     *         library can't know that.
     */
    public static boolean mayBeStored(Throwable error) {
        return !NotStored.marks(error);
    }

    // ---- sends whose queue the rule chooses ----

    /** Sends by the rule, and waits for the result for at most {@code getSendMsgTimeout()} ms. */
    @Override
    public SendResult send(Message message)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        return Client.HAS_AUTO_BATCH ? super.send(message) : sendSync(message, getSendMsgTimeout());
    }

    /** Sends by the rule, and waits for the result for at most {@code timeout} ms. */
    @Override
    public SendResult send(Message message, long timeout)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        return sendSync(message, timeout);
    }

    /** Sends by the rule. The callback gets the result after at most the producer's timeout. */
    @Override
    public void send(Message message, SendCallback callback)
            throws MQClientException, RemotingException, InterruptedException {
        if (Client.HAS_AUTO_BATCH)
            super.send(message, callback);
        else
            sendAsync(message, callback, getSendMsgTimeout());
    }

    /** Sends by the rule. The callback gets the result after at most {@code timeout} ms. */
    @Override
    public void send(Message message, SendCallback callback, long timeout)
            throws MQClientException, RemotingException, InterruptedException {
        sendAsync(message, callback, timeout);
    }

    /** Sends to a broker that is not isolated, and asks for no answer. */
    @Override
    public void sendOneway(Message message)
            throws MQClientException, RemotingException, InterruptedException {
        if (!isForTheRule(getSendMsgTimeout())) {
            super.sendOneway(message);
            return;
        }
        try {
            call(message, CommunicationMode.ONEWAY, getSendMsgTimeout()).runToTheEnd();
        } catch (MQBrokerException e) {
            throw new MQClientException("A oneway send got an answer.", e);
        }
    }

    /** Like {@link #send(Message)}, for a batch. */
    @Override
    public SendResult send(Collection<Message> messages)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        return sendSync(toBatch(messages), getSendMsgTimeout());
    }

    /** Like {@link #send(Message, long)}, for a batch. */
    @Override
    public SendResult send(Collection<Message> messages, long timeout)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        return sendSync(toBatch(messages), timeout);
    }

    /** Like {@link #send(Message, SendCallback)}, for a batch. */
    @Override
    public void send(Collection<Message> messages, SendCallback callback)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        sendAsync(toBatch(messages), callback, getSendMsgTimeout());
    }

    /** Like {@link #send(Message, SendCallback, long)}, for a batch. */
    @Override
    public void send(Collection<Message> messages, SendCallback callback, long timeout)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        sendAsync(toBatch(messages), callback, timeout);
    }

    /** From 5.1.4 the client's own methods lead here, also with its automatic batches. */
    @Override
    public SendResult sendDirect(Message message, MessageQueue queue, SendCallback callback)
            throws MQClientException, RemotingException, InterruptedException, MQBrokerException {
        long timeout = getSendMsgTimeout();
        if (callback == null)
            return queue == null ? sendSync(message, timeout)
                                 : super.sendDirect(message, queue, null);
        if (queue == null)
            sendAsync(message, callback, timeout);
        else
            sendToQueue(message, queue, callback, timeout);
        return null;
    }

    // ---- async sends that remain with the client: only their callbacks move ----

    @Override
    public void send(Message message, MessageQueue queue, SendCallback callback)
            throws MQClientException, RemotingException, InterruptedException {
        if (Client.HAS_AUTO_BATCH)
            super.send(message, queue, callback);
        else
            sendToQueue(message, queue, callback, getSendMsgTimeout());
    }

    @Override
    public void send(Message message, MessageQueue queue, SendCallback callback, long timeout)
            throws MQClientException, RemotingException, InterruptedException {
        sendToQueue(message, queue, callback, timeout);
    }

    @Override
    public void send(
            Message message, MessageQueueSelector selector, Object key, SendCallback callback)
            throws MQClientException, RemotingException, InterruptedException {
        if (Client.HAS_AUTO_BATCH && callback != null)
            super.send(message, selector, key, callback);
        else
            leaveToClient(message, callback, getSendMsgTimeout(),
                    (own, left) -> super.send(message, selector, key, own));
    }

    @Override
    public void send(Message message, MessageQueueSelector selector, Object key,
            SendCallback callback, long timeout)
            throws MQClientException, RemotingException, InterruptedException {
        leaveToClient(message, callback, timeout,
                (own, left) -> super.send(message, selector, key, own, left));
    }

    @Override
    public void send(Collection<Message> messages, MessageQueue queue, SendCallback callback)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        sendToQueue(toBatch(messages), queue, callback, getSendMsgTimeout());
    }

    @Override
    public void send(
            Collection<Message> messages, MessageQueue queue, SendCallback callback, long timeout)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        sendToQueue(toBatch(messages), queue, callback, timeout);
    }

    // ---- what the library must know of the client ----

    @Override
    public void start() throws MQClientException {
        super.start();
        client.start();
    }

    /**
     * Waits for the open sends and their callbacks, at most until their timeouts. Then shuts down.
     */
    @Override
    public void shutdown() {
        client.open.await(!callbacks.isRunningHere());
        super.shutdown();
        callbacks.letThreadsEnd();
        client.letTimerEnd();
    }

    /** Callbacks run on this executor. The answers of brokers never wait for it. */
    @Override
    public void setCallbackExecutor(ExecutorService executor) {
        super.setCallbackExecutor(callbacks.setExecutor(executor, client.thread("submit")));
    }

    @Override
    public void setEnableBackpressureForAsyncMode(boolean on) {
        super.setEnableBackpressureForAsyncMode(on);
        client.backpressure = on; // 4.x has no getter
    }

    /** False while the library gives the client a send that already has its permits. */
    @Override
    public boolean isEnableBackpressureForAsyncMode() {
        return !client.hasPermits() && super.isEnableBackpressureForAsyncMode();
    }

    /** Within an attempt this is 0, because the client would retry at the same broker. */
    @Override
    public int getRetryTimesWhenSendAsyncFailed() {
        return client.inAttempt() ? 0 : super.getRetryTimesWhenSendAsyncFailed();
    }

    // ---- the sends themselves. They are private, because a subclass may let overloads call each
    // other. ----

    private SendResult sendSync(Message message, long timeout)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        if (!isForTheRule(timeout)) return super.send(message, timeout);
        return call(message, CommunicationMode.SYNC, timeout).runToTheEnd();
    }

    private void sendAsync(Message message, SendCallback callback, long timeout)
            throws MQClientException, RemotingException, InterruptedException {
        if (!isForTheRule(timeout)) {
            leaveToClient(
                    message, callback, timeout, (own, left) -> super.send(message, own, left));
            return;
        }
        Call call = call(message, CommunicationMode.ASYNC, timeout);
        Permits permits = client.takePermits(message, timeout);
        if (permits.refusal != null) {
            call.refuse(permits.refusal);
            if (callback != null) callback.onException(permits.refusal);
            return;
        }
        Runnable start = () -> callbacks.start(call, permits, callback);
        client.open.add(call);
        try {
            call.submit(client.senders(), start);
        } catch (RejectedExecutionException e) {
            // The client, too, slows the caller down with backpressure, and throws without it.
            if (permits != Permits.NONE) {
                start.run();
                return;
            }
            MQClientException refusal = new MQClientException("executor rejected ", e);
            call.refuse(refusal);
            call.reported.complete(null);
            throw refusal;
        }
    }

    private void sendToQueue(Message message, MessageQueue queue, SendCallback callback,
            long timeout) throws MQClientException, RemotingException, InterruptedException {
        leaveToClient(
                message, callback, timeout, (own, left) -> super.send(message, queue, own, left));
    }

    /** A producer that is not running leaves the send to the client, which refuses it [ST-16]. */
    private boolean isForTheRule(long timeout) {
        boolean isRunning = defaultMQProducerImpl.getServiceState() == ServiceState.RUNNING;
        return isRunning && timeout >= SHORTEST_TIMEOUT;
    }

    private Call call(Message message, CommunicationMode mode, long timeout) {
        int retries = mode == CommunicationMode.ASYNC ? super.getRetryTimesWhenSendAsyncFailed()
                                                      : getRetryTimesWhenSendFailed();
        message.setTopic(withNamespace(message.getTopic()));
        return new Call(client, message, mode, timeout, retries, attemptCap);
    }

    /** Its callback must not delay other answers, and a shutdown must wait for it. */
    private void leaveToClient(
            Message message, SendCallback callback, long timeout, Client.AsyncSend send)
            throws MQClientException, RemotingException, InterruptedException {
        if (callback == null) {
            send.start(null, timeout);
            return;
        }
        OpenSends.Entry entry = new OpenSends.Entry(timeout);
        // The client would give its permits back before the callback has its turn.
        Permits permits = client.takePermits(message, timeout);
        if (permits.refusal != null) {
            callback.onException(permits.refusal);
            return;
        }
        client.open.add(entry);
        try {
            client.start(entry, permits, send, callbacks.detached(entry, permits, callback));
        } catch (
                MQClientException | RemotingException | InterruptedException | RuntimeException e) {
            permits.release();
            entry.reported.complete(null);
            throw e;
        }
    }

    /** The client's own method for this is private. */
    private Message toBatch(Collection<Message> messages) throws MQClientException {
        try {
            MessageBatch batch = MessageBatch.generateFromList(messages);
            for (Message message : messages) {
                Validators.checkMessage(message, this);
                MessageClientIDSetter.setUniqID(message);
                message.setTopic(withNamespace(message.getTopic()));
            }
            MessageClientIDSetter.setUniqID(batch);
            batch.setBody(batch.encode());
            return batch;
        } catch (MQClientException | RuntimeException e) {
            throw NotStored.mark(new MQClientException(
                    "These messages can't be sent as a batch. The cause says why.", e));
        }
    }
}
