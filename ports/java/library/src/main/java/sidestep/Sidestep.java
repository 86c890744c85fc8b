package sidestep;

import java.lang.reflect.Field;
import org.apache.rocketmq.client.impl.producer.DefaultMQProducerImpl;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.client.latency.MQFaultStrategy;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.MQVersion;

/**
 * Lets a producer of the official client avoid slow, frozen and failed brokers.
 *
 * <pre>
 * DefaultMQProducer producer = new DefaultMQProducer("my-group");
 * Sidestep.install(producer);
 * producer.start();
 * </pre>
 *
 * <p>The producer then chooses its queues by the fault table and the selection of the rule
 * {@code strict}. It keeps its threads, callbacks, exceptions, timeouts and retries. Many threads
 * may share an object of this class.
 */
public final class Sidestep {
    private final Attempts attempts;

    Sidestep(Attempts attempts) {
        this.attempts = attempts;
    }

    /**
     * Gives the rule to a producer. Call this before the first send, because the client does not
     * synchronize its list of hooks. A second call only returns the same object.
     *
     * @param producer a producer of any subclass, started or not
     * @return the settings and the statistics of the rule in this producer
     * @throws UnsupportedOperationException if the client is older than 5.1.4 or has other
     *         internals, or if the producer already has a custom MQFaultStrategy. The producer is
     *         unchanged then.
     */
    public static Sidestep install(DefaultMQProducer producer) {
        return install(producer, new Clock());
    }

    @SuppressWarnings("deprecation") // the only way to the hooks and the strategy
    static synchronized Sidestep install(DefaultMQProducer producer, Clock clock) {
        DefaultMQProducerImpl impl = producer.getDefaultMQProducerImpl();
        try {
            // With other signatures, our methods would override nothing, and no error would say so.
            MQFaultStrategy.class.getMethod(
                    "selectOneMessageQueue", TopicPublishInfo.class, String.class, boolean.class);
            MQFaultStrategy.class.getMethod(
                    "updateFaultItem", String.class, long.class, boolean.class, boolean.class);
            Field field = DefaultMQProducerImpl.class.getDeclaredField("mqFaultStrategy");
            field.setAccessible(true); // the client has no setter
            MQFaultStrategy old = (MQFaultStrategy) field.get(impl);
            if (old instanceof Strategy) return ((Strategy) old).handle;
            if (old.getClass() != MQFaultStrategy.class)
                throw new UnsupportedOperationException("The producer already has the strategy "
                        + old.getClass().getName() + ". Use either that strategy or sidestep.");
            Strategy strategy = new Strategy(producer, impl, old, clock);
            field.set(impl, strategy);
            impl.registerSendMessageHook(strategy);
            return strategy.handle;
        } catch (UnsupportedOperationException e) {
            throw e;
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            throw new UnsupportedOperationException("sidestep does not fit rocketmq-client "
                            + MQVersion.getVersionDesc(MQVersion.CURRENT_VERSION)
                            + ". Use a client from 5.1.4 to 5.5.1.",
                    e);
        }
    }

    /**
     * A broker is isolated while it needs more than twice the time of the best broker, plus this
     * tolerance [ST-8].
     *
     * @param ms 1 to 1000000; the default is 25
     * @throws IllegalArgumentException if the tolerance is outside this range
     */
    public void setTolerance(long ms) {
        attempts.setTolerance(ms);
    }

    /** The state of each broker, and the counters, at this moment. */
    public Statistics statistics() {
        return attempts.statistics();
    }
}
