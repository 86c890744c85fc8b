package sidestep;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static sidestep.Application.AT_A;
import static sidestep.Application.message;
import static sidestep.Application.seen;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.apache.rocketmq.client.impl.producer.DefaultMQProducerImpl;
import org.apache.rocketmq.client.latency.MQFaultStrategy;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.common.ThreadFactoryImpl;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.Test;
import org.junit.rules.Timeout;

/** The rule changes the choice of the queue, and nothing else that an application can see. */
@SuppressWarnings("deprecation") // the only way to the client's impl
public class SameBehaviourTest {
    @org.junit.Rule public final Timeout hangs = Timeout.seconds(300);

    private interface Case {
        Object run(Application application) throws Exception;
    }

    /** Runs the case with the plain client and with the rule, and returns what both saw. */
    private static String same(Case one) throws Exception {
        try (Application plain = new Application(false); Application own = new Application(true)) {
            String expected = one.run(plain).toString();
            assertEquals(expected, one.run(own).toString());
            return expected;
        }
    }

    private static int attempts(Application application) {
        return application.a.messages.size() + application.b.messages.size();
    }

    @Test
    public void eachAnswerHasTheSameOutcomeAndRetries() throws Exception {
        same(application -> {
            List<String> all = new ArrayList<>();
            for (int code : new int[] {0, 1, 2, 10, 11, 12, 13, 14, 16, 17}) {
                application.a.code = application.b.code = code;
                for (boolean async : new boolean[] {false, true})
                    all.add(application.send(message(), async) + " " + attempts(application));
            }
            return all;
        });
    }

    @Test
    public void aSendThatReachesNoBrokerHasTheSameError() throws Exception {
        same(application -> {
            application.a.close();
            application.b.close();
            application.send(message(), false); // this one may meet the old connections
            return Arrays.asList(application.send(message(), false),
                    application.send(message(), true),
                    application.send(new Message("Unknown", new byte[] {1}), false),
                    application.send(new Message("T", new byte[0]), false));
        });
    }

    @Test
    public void batchesOnewaySendsAndStaticTopicsArrive() throws Exception {
        assertEquals("[SEND_OK, SEND_OK, 4]", same(application -> {
            DefaultMQProducer producer = application.producer;
            String batch = seen(() -> producer.send(Arrays.asList(message(), message())));
            String toStatic = application.send(new Message("Static", new byte[] {1}), true);
            producer.sendOneway(message());
            producer.sendOneway(message());
            while (attempts(application) < 4) Thread.sleep(1);
            return Arrays.asList(batch, toStatic, attempts(application));
        }));
    }

    @Test
    public void aNamedQueueGetsItsMessageWhileItsBrokerIsIsolated() throws Exception {
        assertEquals("[MQBrokerException 2, SEND_OK, 2]", same(application -> {
            application.a.code = 2;
            String first = seen(() -> application.producer.send(message(), AT_A));
            application.a.code = 0;
            String second =
                    seen(() -> application.producer.send(message(), (all, m, key) -> AT_A, "key"));
            return Arrays.asList(first, second, application.a.messages.size());
        }));
    }

    @Test
    public void aTransactionCommits() throws Exception {
        assertEquals("COMMIT_MESSAGE", same(application -> {
            application.producer.setTransactionListener(new TransactionListener() {
                @Override
                public LocalTransactionState executeLocalTransaction(Message half, Object unused) {
                    return LocalTransactionState.COMMIT_MESSAGE;
                }

                @Override
                public LocalTransactionState checkLocalTransaction(MessageExt half) {
                    return LocalTransactionState.UNKNOW;
                }
            });
            return application.producer.sendMessageInTransaction(message(), null)
                    .getLocalTransactionState();
        }));
    }

    @Test
    public void callbacksRunOnTheExecutorOfTheApplication() throws Exception {
        assertEquals("own-1", same(application -> {
            application.producer.setCallbackExecutor(
                    Executors.newSingleThreadExecutor(new ThreadFactoryImpl("own-", true)));
            Outcome outcome = new Outcome();
            CompletableFuture<String> thread =
                    outcome.thenApply(result -> Thread.currentThread().getName());
            application.producer.send(message(), outcome);
            return thread.get();
        }));
    }

    @Test
    public void aProducerKeepsItsSettingsAndGetsTheRuleOnce() {
        DefaultMQProducer producer = new DefaultMQProducer("g");
        producer.setSendLatencyFaultEnable(true);
        producer.setLatencyMax(new long[] {7});
        assertSame(Sidestep.install(producer), Sidestep.install(producer));
        assertTrue(producer.isSendLatencyFaultEnable());
        assertEquals(7, producer.getLatencyMax()[0]);
    }

    @Test
    public void aProducerThatDoesNotFitStaysAsItWas() throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer("g");
        DefaultMQProducerImpl impl = producer.getDefaultMQProducerImpl();
        MQFaultStrategy custom = new MQFaultStrategy(producer, null, null) {};
        Field field = DefaultMQProducerImpl.class.getDeclaredField("mqFaultStrategy");
        field.setAccessible(true);
        field.set(impl, custom);
        assertThrows(UnsupportedOperationException.class, () -> Sidestep.install(producer));
        assertSame(custom, field.get(impl));
        assertFalse(impl.hasSendMessageHook());
    }
}
