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
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Collectors;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.impl.CommunicationMode;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.client.impl.producer.DefaultMQProducerImpl;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.MQVersion;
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
 * Everything that the rule needs from the published client: requests, routes and threads.
 */
final class Client {
    /** Such clients lead their sends through DefaultMQProducer.sendDirect(). */
    static final boolean HAS_AUTO_BATCH = isAtLeast("V5_1_4");
    /** Older clients block the thread of an async request while they connect, for up to 3 s. */
    static final boolean CONNECTS_IN_BACKGROUND = isAtLeast("V5_3_0");
    /** Such clients try again even after an async send has used up its timeout. */
    static final boolean RETRIES_WITHOUT_TIME = !isAtLeast("V5_3_0");
    /** Such clients pass the answer to a sync request through their callback executor, too. */
    static final boolean QUEUES_SYNC_ANSWERS = isAtLeast("V5_2_0");
    /** Older clients have another method to update their own fault table. */
    static final boolean SHARES_FAULTS = isAtLeast("V5_1_4");
    private static final long ORIGIN = System.nanoTime();
    private static final long REFRESH_INTERVAL = 1000, CHECK_TIMEOUT = 3000, LOCK_TIMEOUT = 3000;
    private static final long TICK = 100, RELEASE_INTERVAL = 50;
    // RequestCode has another package in 4.x
    private static final int CHECK_CLIENT_CONFIG = 46;

    private final Map<String, ExecutorService> threads = new ConcurrentHashMap<>();
    final Rule rule = new Rule(() -> ThreadLocalRandom.current().nextInt());
    final Monitor monitor = new Monitor(rule, thread("log"));
    final OpenSends open = new OpenSends();
    final DefaultMQProducer producer;
    volatile boolean backpressure;

    private final DefaultMQProducerImpl impl;
    private final ThreadLocal<Boolean> inAttempt = ThreadLocal.withInitial(() -> false);
    private final ThreadLocal<Boolean> hasPermits = ThreadLocal.withInitial(() -> false);
    private final ScheduledThreadPoolExecutor timers =
            endingWhenIdle(new ScheduledThreadPoolExecutor(1, daemons("timer")));
    private volatile long nextTick;
    private final ExecutorService helpers = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 10, SECONDS, new SynchronousQueue<>(), daemons("copy"));
    private final Map<String, CompletableFuture<Void>> connections = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<RouteQueryFailure>> waitingRouteQueries =
            new ConcurrentHashMap<>();
    private final Map<String, Long> refreshedAt = new ConcurrentHashMap<>();
    private final Set<String> checking = ConcurrentHashMap.newKeySet();

    Client(DefaultMQProducer producer, DefaultMQProducerImpl impl) {
        this.producer = producer;
        this.impl = impl;
        timers.setRemoveOnCancelPolicy(true);
        impl.registerSendMessageHook(new Hooks(null));
    }

    private static boolean isAtLeast(String release) {
        return MQVersion.getVersionDesc(MQVersion.CURRENT_VERSION).compareTo(release) >= 0;
    }

    /** Follows the start of the producer. */
    void start() {
        // Another client with the same instanceName may have made the connections, without Hooks.
        remoting().registerRPCHook(new Hooks(null));
        // See onHelperThread().
        timers.allowCoreThreadTimeOut(false);
        timers.prestartCoreThread();
    }

    /** All other threads end by themselves when they are idle. */
    void letTimerEnd() {
        timers.allowCoreThreadTimeOut(true);
    }

    // ---- time and threads ----

    static long now() {
        return (System.nanoTime() - ORIGIN) / 1_000_000;
    }

    Future<?> after(long ms, Runnable task) {
        // A task at the head of the queue wakes the timer's thread, which would slow each sync
        // send down. An empty task takes that place.
        if (now() >= nextTick) {
            nextTick = now() + TICK;
            timers.schedule(() -> {}, TICK, MILLISECONDS);
        }
        return timers.schedule(task, ms, MILLISECONDS);
    }

    /**
     * Only the timer creates helpers, and start() has created the timer. So no helper inherits the
     * InheritableThreadLocals of some caller.
     */
    void onHelperThread(Runnable task) {
        timers.execute(() -> helpers.execute(task));
    }

    ExecutorService thread(String name) {
        return threads.computeIfAbsent(name,
                key
                -> endingWhenIdle(new ThreadPoolExecutor(
                        1, 1, 0, SECONDS, new LinkedBlockingQueue<>(), daemons(key))));
    }

    static ThreadFactory daemons(String name) {
        return new ThreadFactoryImpl("sidestep-" + name + "-", true);
    }

    static <T extends ThreadPoolExecutor> T endingWhenIdle(T pool) {
        pool.setKeepAliveTime(10, SECONDS);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Is done when the client has begun to read each answer that has arrived so far. */
    Future<?> afterQueuedAnswers() {
        ExecutorService readers = remoting().getCallbackExecutor();
        boolean hasQueue = readers instanceof ThreadPoolExecutor
                && !((ThreadPoolExecutor) readers).getQueue().isEmpty();
        try {
            if (hasQueue) return readers.submit(() -> {});
        } catch (RejectedExecutionException e) {
            // The client has shut down.
        }
        return CompletableFuture.completedFuture(null);
    }

    /** The executor on which async sends start. */
    ExecutorService senders() {
        return Senders.of(impl);
    }

    /** Blocks while the client's backpressure has no room for the message. */
    @SuppressWarnings("deprecation") // the only async send with a timeout
    Permits takePermits(Message message, long timeout)
            throws MQClientException, RemotingException, InterruptedException {
        if (!backpressure) return Permits.NONE;
        Permits permits = new Permits();
        Senders.takeNextTask(impl, permits::holdBack);
        try {
            impl.send(new Message(null, message.getBody()), permits, timeout);
        } finally {
            Senders.takeNoTask();
        }
        return permits;
    }

    interface AsyncSend {
        void start(SendCallback callback, long timeLeft)
                throws MQClientException, RemotingException, InterruptedException;
    }

    /** Starts a send of the client without letting it take permits a second time. */
    void start(OpenSends.Entry entry, Permits permits, AsyncSend send, SendCallback callback)
            throws MQClientException, RemotingException, InterruptedException {
        hasPermits.set(permits != Permits.NONE);
        Senders.takeNextTask(impl, task -> {
            hasPermits.set(false);
            try {
                entry.submit(senders(), task);
            } catch (RejectedExecutionException e) {
                if (permits == Permits.NONE) throw e;
                task.run(); // as the client does with backpressure
            }
        });
        try {
            send.start(callback, entry.deadline - now());
        } finally {
            Senders.takeNoTask();
            hasPermits.set(false);
        }
    }

    boolean hasPermits() {
        return inAttempt() || hasPermits.get();
    }

    boolean inAttempt() {
        return inAttempt.get();
    }

    // ---- attempts ----

    static boolean isTimerMessage(Message message) {
        // MessageConst lacks these names in 4.x
        return message.getProperty("TIMER_DELIVER_MS") != null
                || message.getProperty("TIMER_DELAY_MS") != null
                || message.getProperty("TIMER_DELAY_SEC") != null;
    }

    /** Hooks on another thread lack the caller's context, so they can't overwrite a property. */
    @SuppressWarnings("serial")
    static Message copy(Message message, byte[] body) {
        Message copy = message instanceof MessageBatch
                ? MessageBatch.generateFromList(partsOf(message))
                : new Message();
        copy.setFlag(message.getFlag());
        copy.setBody(body);
        copy.setTransactionId(message.getTransactionId());
        MessageAccessor.setProperties(copy, new HashMap<String, String>(message.getProperties()) {
            @Override
            public String put(String name, String value) {
                return putIfAbsent(name, value);
            }
        });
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

    /** Makes one request in the client's own way. Unless it is async, `callback` runs here. */
    void send(Request request, Message message, CommunicationMode mode, long timeout,
            SendCallback callback) {
        MessageQueue queue = request.attempt.place.queue;
        Request outer = Hooks.CURRENT.get(); // a hook of the application may send, too
        request.message = message;
        Hooks.CURRENT.set(request);
        SendResult result = null;
        try {
            if (mode == CommunicationMode.ASYNC) {
                sendAsync(message, queue, timeout, callback);
                return;
            }
            if (mode == CommunicationMode.SYNC)
                result = sendSync(message, request.attempt.place, timeout);
            else
                impl.sendOneway(message, queue);
        } catch (MQClientException | MQBrokerException | RemotingException | InterruptedException
                | RuntimeException | Error e) {
            callback.onException(e);
            return;
        } finally {
            Hooks.CURRENT.set(outer);
        }
        callback.onSuccess(result);
    }

    private SendResult sendSync(Message message, Topic.Place place, long timeout)
            throws MQClientException, MQBrokerException, RemotingException, InterruptedException {
        long start = now();
        boolean hasFailed = false;
        try {
            // The call's timer comes first. The client's own timeout would close the connection,
            // and so end the other sends on it.
            return impl.send(message, place.queue, timeout + OpenSends.GRACE);
        } catch (MQBrokerException | RemotingException e) {
            hasFailed = !Hooks.isAbandonment(e);
            throw e;
        } finally {
            // Transactions and requests choose their queues by the client's own fault table.
            if (SHARES_FAULTS) impl.updateFaultItem(place.broker, now() - start, hasFailed, true);
        }
    }

    @SuppressWarnings("deprecation") // the only async send with a queue and a timeout
    private void sendAsync(Message message, MessageQueue queue, long timeout, SendCallback callback)
            throws MQClientException, RemotingException, InterruptedException {
        boolean inHook = inAttempt();
        inAttempt.set(true);
        // The request skips the queue of the executor: this thread has already waited there.
        Senders.takeNextTask(impl, Runnable::run);
        try {
            impl.send(message, queue, callback, timeout);
        } finally {
            Senders.takeNoTask();
            inAttempt.set(inHook);
        }
    }

    /**
     * Ends the wait of a sync request, by giving the client a response. An interrupt could hit a
     * hook, or hide an interrupt of the application.
     */
    void release(Request request) {
        if (request.stage == Request.Stage.RETURNED) return;
        try {
            if (request.stage == Request.Stage.WAITING)
                remoting().processResponseCommand(null, Hooks.abandonment(request.command));
        } catch (NullPointerException e) {
            // The client is not waiting at this moment, and has tried to log the missing channel.
        }
        after(RELEASE_INTERVAL, () -> release(request));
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
     * The client wraps most errors of async sends, and 4.x names some of them only in the text.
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
        return text.matches("(?s)The broker\\[.*] not exist.*") ? Seen.NO_ADDRESS
                                                                : Seen.BAD_ARGUMENT;
    }

    // ---- connections ----

    /** Completes when a request to the broker would not block its thread for a connect. */
    CompletableFuture<Void> connect(String broker) {
        return connections.computeIfAbsent(broker, name -> {
            CompletableFuture<Void> connection = new CompletableFuture<>();
            thread("connect-" + broker).execute(() -> {
                try {
                    String address = addressOf(broker);
                    if (address != null)
                        remoting().invokeSync(address, Hooks.onlyConnect(), Integer.MAX_VALUE);
                } catch (RemotingConnectException e) {
                    forgetConnection(broker);
                    connection.completeExceptionally(e);
                } catch (RemotingException | InterruptedException | RuntimeException e) {
                    // Hooks has stopped this request. The attempt meets any other error itself.
                }
                connection.complete(null);
            });
            return connection;
        });
    }

    void forgetConnection(String broker) {
        connections.remove(broker);
    }

    /**
     * Replaces a dead connection [DL-17]: the client closes a connection only if a sync request
     * times out. That also ends all other sends on the connection. So the probe is risked only
     * after the broker has answered on a second connection, and a mere pause ends no send.
     * The caller holds the rule's lock.
     */
    void checkConnection(String broker) {
        if (rule.known(broker).last != FaultItem.Result.UNANSWERED || !checking.add(broker)) return;
        forgetConnection(broker);
        thread("check-" + broker).execute(() -> {
            try {
                String address = addressOf(broker);
                if (address == null) return;
                // The client keeps one connection for each spelling of an address.
                remoting().invokeSync(
                        address.replaceFirst(":(\\d+)$", ":0$1"), probe(), CHECK_TIMEOUT);
                remoting().invokeSync(address, probe(), CHECK_TIMEOUT);
            } catch (RemotingException | InterruptedException | RuntimeException e) {
                // The client has logged the error, and has closed the connection.
            } finally {
                checking.remove(broker);
            }
        });
    }

    /** A request that changes nothing. */
    private static RemotingCommand probe() {
        RemotingCommand request = RemotingCommand.createRequestCommand(CHECK_CLIENT_CONFIG, null);
        request.setBody(new byte[] {'{', '}'});
        return request;
    }

    private String addressOf(String broker) {
        String address = instance().findBrokerAddressInPublish(broker);
        if (address == null) return null;
        return MixAll.brokerVIPChannel(producer.isSendMessageWithVIPChannel(), address);
    }

    @SuppressWarnings("deprecation") // 4.9.3 has only this spelling
    private MQClientInstance instance() {
        return impl.getmQClientFactory();
    }

    private NettyRemotingClient remoting() {
        return (NettyRemotingClient) instance().getMQClientAPIImpl().getRemotingClient();
    }

    // ---- routes ----

    /** Gives the rule the client's latest queue list. The caller holds the rule's lock. */
    void readRoute(String name) {
        TopicPublishInfo info = impl.getTopicPublishInfoTable().get(name);
        Topic topic = rule.topic(name);
        if (info == null || info.getMessageQueueList() == topic.queues) return;
        topic.setQueues(info.getMessageQueueList(), this::ownerOf);
        // the class of the broker data has another package in 4.x
        rule.setMembers(topic, topic.brokers);
    }

    /** Only the clients 5.x have static topics, and the method that names their brokers [QL-16]. */
    private String ownerOf(MessageQueue queue) {
        String owner = queue.getBrokerName().startsWith("__syslo")
                ? instance().getBrokerNameFromMessageQueue(queue)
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
     * route came. If no name server can be reached, the future has the exception of the client.
     */
    CompletableFuture<RouteQueryFailure> queryRoute(String topic, boolean template) {
        String key = template + " " + topic;
        CompletableFuture<RouteQueryFailure> mine = new CompletableFuture<>(),
                                             shared = waitingRouteQueries.putIfAbsent(key, mine);
        if (shared != null) return shared;
        thread("routes").execute(() -> {
            waitingRouteQueries.remove(key);
            try {
                mine.complete(askNameServer(topic, template));
            } catch (RuntimeException e) {
                mine.completeExceptionally(e);
            }
        });
        return mine;
    }

    private RouteQueryFailure askNameServer(String topic, boolean template) {
        // from now on the client refreshes this topic
        impl.getTopicPublishInfoTable().putIfAbsent(topic, new TopicPublishInfo());
        long start = now();
        instance().updateTopicRouteInfoFromNameServer(topic, template, template ? producer : null);
        if (impl.getTopicPublishInfoTable().get(topic).isHaveTopicRouterInfo()) return null;
        List<String> nameServers = remoting().getNameServerAddressList();
        if (nameServers == null || nameServers.isEmpty()) return RouteQueryFailure.NO_NAME_SERVER;
        // The client also returns without a route, and without an error, if another route query
        // holds its lock for too long.
        return now() - start < LOCK_TIMEOUT ? RouteQueryFailure.UNKNOWN_TOPIC
                                            : RouteQueryFailure.TIMED_OUT;
    }
}
