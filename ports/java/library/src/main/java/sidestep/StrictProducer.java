package sidestep;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import org.apache.rocketmq.client.Validators;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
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
 * A DefaultMQProducer that chooses queues and retries by the rule `strict`. It is safe for many
 * threads. Sends to a named queue or with a selector, transactions and requests remain those of the
 * client. The base class is TransactionMQProducer because rocketmq-spring needs that for
 * transactions.
 */
@SuppressWarnings("deprecation") // 4.9.8 has only the older constructors and namespaces
public class StrictProducer extends TransactionMQProducer {
    // the size of the client's queue, which these sends bypass
    private static final int MAX_OPEN_ASYNC_SENDS = 50_000;

    private final Client client = new Client(this, defaultMQProducerImpl);
    private final ExecutorService defaultExecutor = defaultMQProducerImpl.getAsyncSenderExecutor();
    private final Semaphore room = new Semaphore(MAX_OPEN_ASYNC_SENDS);
    private volatile long attemptCap;
    private volatile boolean batching;

    public StrictProducer() {
        this(MixAll.DEFAULT_PRODUCER_GROUP);
    }

    public StrictProducer(String group) {
        this(group, null);
    }

    public StrictProducer(String group, RPCHook credentials) {
        this(group, credentials, false, null);
    }

    public StrictProducer(String group, RPCHook credentials, boolean trace, String traceTopic) {
        super(null, group, credentials, trace, traceTopic);
        setAsyncSenderExecutor(null);
    }

    /**
     * A broker is isolated while it needs more than twice the time of the best broker plus this
     * tolerance. Default: 25 ms.
     */
    public void setTolerance(long ms) {
        synchronized (client.rule) {
            client.rule.setTolerance(ms);
        }
    }

    /**
     * After this time without an answer, a send may try a much faster broker. Default, or 0:
     * timeout / (1 + retries).
     */
    public void setAttemptCap(long ms) {
        attemptCap = ms;
    }

    // ---- sends whose queue the rule chooses ----

    @Override
    public SendResult send(Message message)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        return batching ? super.send(message) : send(message, getSendMsgTimeout());
    }

    @Override
    public SendResult send(Message message, long timeout)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        return accepts(message) ? await(message, false, timeout) : super.send(message, timeout);
    }

    @Override
    public void send(Message message, SendCallback callback)
            throws MQClientException, RemotingException, InterruptedException {
        if (batching)
            super.send(message, callback);
        else
            send(message, callback, getSendMsgTimeout());
    }

    @Override
    public void send(Message message, SendCallback callback, long timeout)
            throws MQClientException, RemotingException, InterruptedException {
        if (!accepts(message)) {
            super.send(message, callback, timeout);
            return;
        }
        Call call = call(message, false, timeout, super.getRetryTimesWhenSendAsyncFailed());
        if (!room.tryAcquire())
            throw new MQClientException(
                    MAX_OPEN_ASYNC_SENDS + " async sends are open. Wait for their callbacks.",
                    null);
        call.outcome.whenComplete((result, error) -> {
            room.release();
            if (callback != null) client.callBack(callback, result, error);
        });
        call.begin();
    }

    @Override
    public void sendOneway(Message message)
            throws MQClientException, RemotingException, InterruptedException {
        try {
            if (accepts(message))
                await(message, true, getSendMsgTimeout());
            else
                super.sendOneway(message);
        } catch (MQBrokerException e) {
            throw new MQClientException("A oneway send got an answer.", e);
        }
    }

    @Override
    public SendResult send(Collection<Message> messages)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        return send(messages, getSendMsgTimeout());
    }

    @Override
    public SendResult send(Collection<Message> messages, long timeout)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        return send(toBatch(messages), timeout);
    }

    @Override
    public void send(Collection<Message> messages, SendCallback callback)
            throws MQClientException, RemotingException, InterruptedException {
        send(messages, callback, getSendMsgTimeout());
    }

    @Override
    public void send(Collection<Message> messages, SendCallback callback, long timeout)
            throws MQClientException, RemotingException, InterruptedException {
        send(toBatch(messages), callback, timeout);
    }

    /** The clients 5.x send their automatic batches through this method. */
    @Override
    public SendResult sendDirect(Message message, MessageQueue queue, SendCallback callback)
            throws MQClientException, RemotingException, InterruptedException, MQBrokerException {
        if (queue != null) return super.sendDirect(message, queue, callback);
        if (callback == null) return send(message, getSendMsgTimeout());
        send(message, callback, getSendMsgTimeout());
        return null;
    }

    // ---- settings of the client that the rule must know of ----

    @Override
    public void setAutoBatch(boolean on) {
        super.setAutoBatch(on);
        batching = on; // 4.9.8 has no getAutoBatch()
    }

    @Override
    public void setAsyncSenderExecutor(ExecutorService executor) {
        super.setAsyncSenderExecutor(
                client.bypassedByAttempts(executor == null ? defaultExecutor : executor));
    }

    /** Within an attempt this is 0, because the client would retry at the same broker. */
    @Override
    public int getRetryTimesWhenSendAsyncFailed() {
        return client.inAttempt() ? 0 : super.getRetryTimesWhenSendAsyncFailed();
    }

    /** If not, the client refuses the send with its usual error [ST-16]. */
    private boolean accepts(Message message) {
        try {
            Validators.checkMessage(message, this);
            return defaultMQProducerImpl.getServiceState() == ServiceState.RUNNING;
        } catch (MQClientException e) {
            return false;
        }
    }

    private Call call(Message message, boolean oneway, long timeout, int retries) {
        // all copies get one id, so that consumers can recognize them
        MessageClientIDSetter.setUniqID(message);
        return new Call(client, message, withNamespace(message.getTopic()), oneway,
                topic
                -> new Send(client.rule, topic, oneway, Client.now(),
                        Math.min(timeout, Integer.MAX_VALUE), retries,
                        isRetryAnotherBrokerWhenNotStoreOK(), attemptCap));
    }

    private SendResult await(Message message, boolean oneway, long timeout)
            throws MQClientException, RemotingException, MQBrokerException, InterruptedException {
        Call call = call(message, oneway, timeout, getRetryTimesWhenSendFailed());
        CompletableFuture<SendResult> outcome = call.outcome;
        call.begin();
        try {
            return outcome.get();
        } catch (InterruptedException e) {
            call.interrupt();
            if (!outcome.isDone() || outcome.isCompletedExceptionally()) throw e;
            Thread.currentThread().interrupt();
            return outcome.join(); // the message is stored [ST-27]
        } catch (ExecutionException e) {
            // shows the caller instead of a thread of the client
            Throwable error = e.getCause().fillInStackTrace();
            if (error instanceof MQBrokerException) throw (MQBrokerException) error;
            if (error instanceof RemotingException) throw (RemotingException) error;
            if (error instanceof InterruptedException) throw (InterruptedException) error;
            throw (MQClientException) error;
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
            batch.setBody(batch.encode());
            return batch;
        } catch (MQClientException | RuntimeException e) {
            throw new MQClientException(
                    "These messages can't be sent as a batch. The cause says why.", e);
        }
    }
}
