package sidestep;

import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.impl.producer.DefaultMQProducerImpl;
import org.apache.rocketmq.common.message.MessageQueue;
import sidestep.FaultItem.Result;

/**
 * The open attempts of a producer, and the rule that learns from them [ST-25]. This object's lock
 * guards the rule. The key of an attempt is the context that the client gives to its hooks.
 */
final class Attempts {
    private static final long TICK = 50, LATE_TICK = 100; // ms [ST-26]
    /** The client notices the timeout of an async send up to 2 s late. */
    private static final long TIMEOUT_GRACE = 3000;

    private static final class Attempt {
        String broker, topic;
        boolean oneway, returns;
        long start, heldUpBefore, checkAt;
        /** The thread that makes the attempt; null after an async attempt was handed over. */
        Thread sender;
    }

    private final Rule rule = new Rule(() -> ThreadLocalRandom.current().nextInt());
    private final Monitor monitor = new Monitor(rule);
    private final Map<Object, Attempt> open = new IdentityHashMap<>();
    private final Clock clock;
    private final LongSupplier timeout;
    private final Function<MessageQueue, String> owner;
    private long tickAt = FaultItem.NEVER, heldUp;

    /** `timeout` gives the producer's timeout in ms, and `owner` the broker of a queue. */
    Attempts(Clock clock, LongSupplier timeout, Function<MessageQueue, String> owner) {
        this.clock = clock;
        this.timeout = timeout;
        this.owner = owner;
    }

    synchronized void setTolerance(long ms) {
        rule.setTolerance(ms);
    }

    synchronized Statistics statistics() {
        return monitor.statistics(clock.now());
    }

    /** `queues` is not empty. `tried` has the brokers of the send's attempts [ST-14]. */
    synchronized Topic.Place select(List<MessageQueue> queues, List<String> tried) {
        Topic topic = rule.topic(queues.get(0).getTopic());
        if (topic.queues != queues) { // the client makes a new list for each new route
            topic.setQueues(queues, owner);
            rule.setMembers(topic, topic.brokers);
        }
        if (!tried.isEmpty()) monitor.counters.retries++;
        return rule.select(topic, tried, Collections.emptySet(), clock.now());
    }

    /** `returns`: the send has tried this broker before. */
    synchronized void start(Object key, MessageQueue queue, boolean oneway, boolean returns) {
        long now = clock.now();
        Attempt attempt = new Attempt();
        attempt.broker = owner.apply(queue);
        attempt.topic = queue.getTopic();
        attempt.oneway = oneway;
        attempt.returns = returns;
        attempt.start = now;
        attempt.heldUpBefore = heldUpUntil(now);
        attempt.checkAt = latestEnd(attempt);
        attempt.sender = Thread.currentThread();
        open.put(key, attempt);
        monitor.counters.attempts++;
        if (!oneway) { // a oneway attempt gets no answer, so it must start no silence
            FaultItem item = rule.item(attempt.broker);
            // If the send ends without a word, its silence would soon isolate the broker.
            if (item.silentSince == FaultItem.NEVER)
                attempt.checkAt = now + 2 * item.expectedCost(now) + TICK;
            item.start(now, rule.selections);
            item.expectAnswer(now);
        }
        if (tickAt == FaultItem.NEVER) scheduleTick(now);
    }

    /** Whether this is the first word of an async attempt from its own thread. */
    synchronized boolean handOver(Object key) {
        Attempt attempt = open.get(key);
        if (attempt == null || attempt.sender != Thread.currentThread()) return false;
        attempt.sender = null;
        attempt.checkAt = latestEnd(attempt);
        return true;
    }

    /**
     * The client retries an async send, without a hook, and without saying which send it is. So the
     * retry starts no silence: nothing could tell if it ends without a word.
     */
    synchronized void startAsyncRetry(String broker) {
        monitor.counters.attempts++;
        rule.item(broker).start(clock.now(), rule.selections);
    }

    /** An attempt of some async send has failed after `wait` ms, and the client retries it. */
    synchronized void failBeforeRetry(String broker, String topic, Result result, long wait) {
        long now = clock.now();
        rule.item(broker).record(result, wait, now);
        monitor.attemptFailed(broker, topic, "no connection, or no answer", now);
    }

    /**
     * Ends an attempt with `error`, or else with `success`. `broker` names the broker of an async
     * send's last attempt, or is null.
     */
    synchronized void close(Object key, String broker, Result success, Exception error) {
        Attempt attempt = open.remove(key);
        if (attempt == null) return;
        long now = clock.now();
        if (broker != null && !broker.equals(attempt.broker)) {
            attempt.broker = broker;
            // The start of the retry is unknown. The latest start blames the broker least.
            attempt.start = Math.max(attempt.start, rule.item(broker).attemptedAt);
        }
        long wait = FaultItem.span(attempt.start, now);
        record(attempt, error == null ? success : Results.of(error, wait), wait, now);
        if (error != null) monitor.attemptFailed(attempt.broker, attempt.topic, error, now);
    }

    /**
     * The thread of this attempt has left the send. Only an attempt that it handed over goes on.
     */
    synchronized void leave(Object key) {
        Attempt attempt = open.get(key);
        if (attempt != null && attempt.sender != null) close(key, null, Result.NEUTRAL, null);
    }

    /** [ST-25] */
    private void record(Attempt attempt, Result result, long wait, long now) {
        // [ST-26] But a short pause must not acquit a frozen broker: the next sends would fail.
        boolean wasHeldUp = heldUpUntil(now) - attempt.heldUpBefore > wait / 2;
        // One bad message must not count twice against a broker.
        if (result == Result.REJECTED && attempt.returns
                || result == Result.UNANSWERED && wasHeldUp)
            result = Result.NEUTRAL;
        FaultItem item = rule.item(attempt.broker);
        if (attempt.oneway) {
            if (result == Result.STORED) item.handedOver(now);
            if (result == Result.STORED || result == Result.NEUTRAL) return;
            item.start(attempt.start, rule.selections);
            item.expectAnswer(attempt.start);
        }
        item.record(result, wasHeldUp ? 0 : wait, now);
    }

    private long latestEnd(Attempt attempt) {
        return attempt.start + timeout.getAsLong() + TIMEOUT_GRACE;
    }

    /** For how many ms the process has stood still while attempts were open [ST-26]. */
    private long heldUpUntil(long now) {
        boolean isLate = tickAt != FaultItem.NEVER && now - tickAt > LATE_TICK;
        return isLate ? heldUp + now - tickAt : heldUp;
    }

    private void scheduleTick(long now) {
        tickAt = now + TICK;
        clock.after(TICK, this::tick);
    }

    private synchronized void tick() {
        long now = clock.now();
        heldUp = heldUpUntil(now);
        tickAt = FaultItem.NEVER;
        open.values().removeIf(attempt -> now >= attempt.checkAt && closeIfGone(attempt, now));
        monitor.logIsolations(now);
        if (!open.isEmpty()) scheduleTick(clock.now());
    }

    /** An unchecked exception, such as from an RPCHook, ends a send without any call of a hook. */
    private boolean closeIfGone(Attempt attempt, long now) {
        if (attempt.sender != null && isSending(attempt.sender)) {
            attempt.checkAt = now + (now - attempt.start); // a stack trace is expensive
            return false;
        }
        record(attempt, Result.NEUTRAL, 0, now);
        return true;
    }

    private static boolean isSending(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(
                        call -> call.getClassName().equals(DefaultMQProducerImpl.class.getName()));
    }
}
