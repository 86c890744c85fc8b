package sidestep;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Collectors;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.producer.DefaultMQProducerImpl;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.ThreadFactoryImpl;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageBatch;
import org.apache.rocketmq.common.message.MessageClientIDSetter;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;
import org.apache.rocketmq.remoting.exception.RemotingTooMuchRequestException;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import sidestep.Send.RouteQueryFailure;

/**
 * Everything that the rule needs from the published client: requests, routes and threads. Idle
 * threads end, so nothing needs a shutdown.
 */
final class Client {
    private static final long ORIGIN = System.nanoTime(), REFRESH_INTERVAL = 1000,
                              CHECK_TIMEOUT = 3000, LOCK_TIMEOUT = 3000;
    // RequestCode has another package in 4.9.8
    private static final int CHECK_CLIENT_CONFIG = 46;

    final Rule rule = new Rule(() -> ThreadLocalRandom.current().nextInt());

    private final DefaultMQProducer producer;
    private final DefaultMQProducerImpl impl;
    private final ThreadLocal<Boolean> inAttempt = ThreadLocal.withInitial(() -> false);
    private final ScheduledThreadPoolExecutor timers =
            endingWhenIdle(new ScheduledThreadPoolExecutor(1, daemons("timer")));
    private final Map<String, Executor> threads = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<RouteQueryFailure>> waitingRouteQueries =
            new ConcurrentHashMap<>();
    private final Map<String, Long> refreshedAt = new ConcurrentHashMap<>();
    private final Set<String> checking = ConcurrentHashMap.newKeySet();

    Client(DefaultMQProducer producer, DefaultMQProducerImpl impl) {
        this.producer = producer;
        this.impl = impl;
        timers.setRemoveOnCancelPolicy(true);
        try {
            impl.getMqClientFactory();
        } catch (NoSuchMethodError e) { // later it would only end a thread of ours
            throw new IllegalStateException(
                    "This rocketmq-client is too old for StrictProducer. Use 4.9.8, 5.3.2 or"
                            + " 5.5.0.",
                    e);
        }
    }

    // ---- time and threads ----

    static long now() {
        return (System.nanoTime() - ORIGIN) / 1_000_000;
    }

    Future<?> after(long ms, Runnable task) {
        return timers.schedule(task, ms, MILLISECONDS);
    }

    Executor thread(String name) {
        return threads.computeIfAbsent(name,
                key
                -> endingWhenIdle(new ThreadPoolExecutor(
                        1, 1, 0, SECONDS, new LinkedBlockingQueue<>(), daemons(key))));
    }

    private static ThreadFactory daemons(String name) {
        return new ThreadFactoryImpl("sidestep-" + name + "-", true);
    }

    private static <T extends ThreadPoolExecutor> T endingWhenIdle(T pool) {
        pool.setKeepAliveTime(10, SECONDS);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /**
     * SEND_OK comes on the client's thread for callbacks. Other outcomes may come on the timer,
     * which the user must not block.
     */
    void callBack(SendCallback callback, SendResult result, Throwable error) {
        Runnable task = error == null ? ()
                -> callback.onSuccess(result)
                : () -> callback.onException(error);
        if (error != null || codeOf(result) != 0 || inAttempt()) {
            try {
                remoting().getCallbackExecutor().submit(task);
                return;
            } catch (RejectedExecutionException e) {
                // The executor is full or shut down. The client, too, then uses the current thread.
            }
        }
        task.run();
    }

    /**
     * Attempts skip the queue of the client's executor: a wait there would count against the
     * broker.
     */
    ExecutorService bypassedByAttempts(ExecutorService executor) {
        return new ThreadPoolExecutor(0, 1, 0, SECONDS, new LinkedBlockingQueue<>()) {
            @Override
            public void execute(Runnable task) {
                if (inAttempt())
                    task.run();
                else
                    executor.execute(task);
            }
        };
    }

    boolean inAttempt() {
        return inAttempt.get();
    }

    // ---- attempts ----

    /** The client changes a message while it sends it, and two attempts may be open at once. */
    static Message copy(Message message, String topic) {
        Message copy = message instanceof MessageBatch
                ? MessageBatch.generateFromList(partsOf(message))
                : new Message();
        copy.setTopic(topic);
        copy.setFlag(message.getFlag());
        copy.setBody(message.getBody());
        copy.setTransactionId(message.getTransactionId());
        MessageAccessor.setProperties(copy, new HashMap<>(message.getProperties()));
        return copy;
    }

    /**
     * With a namespace, the client forgets that an async message is a batch, and reports one id
     * instead of the id of each part.
     */
    static void restoreIds(Message message, SendResult result) {
        if (!(message instanceof MessageBatch)) return;
        List<Message> parts = partsOf(message);
        // the broker stored the batch as one message
        if (String.valueOf(result.getOffsetMsgId()).split(",").length != parts.size()) return;
        result.setMsgId(parts.stream()
                                .map(MessageClientIDSetter::getUniqID)
                                .collect(Collectors.joining(",")));
    }

    private static List<Message> partsOf(Message batch) {
        List<Message> parts = new ArrayList<>();
        ((MessageBatch) batch).forEach(parts::add);
        return parts;
    }

    /**
     * One request. It is async for the client, so that it can stay open while the next attempt
     * starts [ST-23].
     */
    @SuppressWarnings("deprecation") // the only async send with a queue and a timeout
    void send(Message message, MessageQueue queue, boolean oneway, long timeout,
            SendCallback callback) {
        boolean inHook = inAttempt(); // a hook of the user may send, too
        inAttempt.set(true);
        try {
            if (oneway)
                impl.sendOneway(message, queue);
            else
                impl.send(message, queue, callback, timeout);
            if (oneway) callback.onSuccess(null);
        } catch (
                MQClientException | RemotingException | InterruptedException | RuntimeException e) {
            callback.onException(e);
        } finally {
            inAttempt.set(inHook);
        }
    }

    static int codeOf(SendResult result) {
        switch (result.getSendStatus()) {
            case SEND_OK: return 0;
            case FLUSH_DISK_TIMEOUT: return 10;
            case SLAVE_NOT_AVAILABLE: return 11;
            default: return 12;
        }
    }

    /**
     * The client wraps most errors of async sends, and 4.9.8 names some of them only in the text.
     */
    static Seen seenIn(Throwable error) {
        if (error instanceof MQBrokerException) return Seen.BROKER_ERROR;
        if (error instanceof RemotingConnectException) return Seen.CONNECT_REFUSED;
        if (error instanceof RemotingTimeoutException) return Seen.SILENT;
        if (error instanceof RemotingTooMuchRequestException) return Seen.NO_TIME;
        if (error instanceof RemotingCommandException || error instanceof RuntimeException)
            return Seen.UNDECODABLE;
        if (!(error instanceof MQClientException)) return Seen.CLOSED_REUSED;
        if (error.getCause() instanceof RemotingException) return seenIn(error.getCause());
        String text = String.valueOf(error.getMessage());
        if (text.startsWith("wait response timeout")) return Seen.SILENT;
        if (text.startsWith("send request failed") || text.startsWith("unknow"))
            return Seen.CLOSED_REUSED;
        return text.startsWith("The broker[") ? Seen.NO_ADDRESS : Seen.BAD_ARGUMENT;
    }

    /**
     * Replaces a dead connection [DL-17]: the client closes a connection only if a sync request
     * times out. The caller holds the rule's lock.
     */
    void checkIfUnanswered(String broker) {
        if (rule.known(broker).last != FaultItem.Result.UNANSWERED || !checking.add(broker)) return;
        thread("check-" + broker).execute(() -> {
            RemotingCommand request =
                    RemotingCommand.createRequestCommand(CHECK_CLIENT_CONFIG, null);
            request.setBody(new byte[] {'{', '}'});
            try {
                String address = impl.getMqClientFactory().findBrokerAddressInPublish(broker);
                if (address != null)
                    remoting().invokeSync(
                            MixAll.brokerVIPChannel(producer.isVipChannelEnabled(), address),
                            request, CHECK_TIMEOUT);
            } catch (RemotingException | InterruptedException e) {
                // The client has logged the error, and has closed the connection.
            } finally {
                checking.remove(broker);
            }
        });
    }

    private NettyRemotingClient remoting() {
        return (NettyRemotingClient) impl.getMqClientFactory()
                .getMQClientAPIImpl()
                .getRemotingClient();
    }

    // ---- routes ----

    /** Gives the rule the client's latest queue list. The caller holds the rule's lock. */
    void readRoute(String name) {
        TopicPublishInfo info = impl.getTopicPublishInfoTable().get(name);
        Topic topic = rule.topic(name);
        if (info == null || info.getMessageQueueList() == topic.queues) return;
        topic.setQueues(info.getMessageQueueList(), this::ownerOf);
        // the class of the broker data has another package in 4.9.8
        rule.setMembers(topic, topic.brokers);
    }

    /** Only the clients 5.x have static topics, and the method that names their brokers [QL-16]. */
    private String ownerOf(MessageQueue queue) {
        String owner = queue.getBrokerName().startsWith("__syslo")
                ? impl.getMqClientFactory().getBrokerNameFromMessageQueue(queue)
                : null;
        return owner != null ? owner : queue.getBrokerName();
    }

    /** [ST-30, PR-15] */
    void refresh(String topic) {
        if (refreshedAt.getOrDefault(topic, -REFRESH_INTERVAL) + REFRESH_INTERVAL > now()) return;
        refreshedAt.put(topic, now());
        queryRoute(topic, false);
    }

    /**
     * Sends share a route query that has not begun yet [PR-14, PR-27]. The result is null if a
     * route came.
     */
    CompletableFuture<RouteQueryFailure> queryRoute(String topic, boolean template) {
        String key = template + " " + topic;
        CompletableFuture<RouteQueryFailure> mine = new CompletableFuture<>(),
                                             shared = waitingRouteQueries.putIfAbsent(key, mine);
        if (shared != null) return shared;
        thread("routes").execute(() -> {
            waitingRouteQueries.remove(key);
            mine.complete(askNameServer(topic, template));
        });
        return mine;
    }

    private RouteQueryFailure askNameServer(String topic, boolean template) {
        List<String> nameServers = remoting().getNameServerAddressList();
        if (nameServers == null || nameServers.isEmpty()) return RouteQueryFailure.NO_NAME_SERVER;
        // from now on the client refreshes this topic
        impl.getTopicPublishInfoTable().putIfAbsent(topic, new TopicPublishInfo());
        long start = now();
        try {
            impl.getMqClientFactory().updateTopicRouteInfoFromNameServer(
                    topic, template, template ? producer : null);
        } catch (RuntimeException e) {
            return RouteQueryFailure.CONNECT_FAILED;
        }
        if (impl.getTopicPublishInfoTable().get(topic).isHaveTopicRouterInfo()) return null;
        // The client also returns without a route, and without an error, if another route query
        // holds its lock for too long.
        return now() - start < LOCK_TIMEOUT ? RouteQueryFailure.UNKNOWN_TOPIC
                                            : RouteQueryFailure.TIMED_OUT;
    }
}
