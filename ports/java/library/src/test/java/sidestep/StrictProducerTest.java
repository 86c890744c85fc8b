package sidestep;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Level;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.exception.RequestTimeoutException;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.client.producer.TransactionListener;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.exception.RemotingTooMuchRequestException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.junit.function.ThrowingRunnable;

/**
 * Tests the producer with a published client, over sockets. `sidestep conform --rule strict` tests
 * the rule itself.
 */
public class StrictProducerTest {
    private final StrictProducer producer = new StrictProducer("test");
    private FakeServer nameServer, a, b;

    @Before
    @SuppressWarnings("deprecation")
    public void start() throws Exception {
        nameServer = new FakeServer("nameServer");
        a = new FakeServer("a");
        b = new FakeServer("b");
        nameServer.route("space%T", a, b);
        producer.setNamespace("space");
        producer.setNamesrvAddr(nameServer.address());
        producer.setInstanceName(UUID.randomUUID().toString());
        producer.setMqClientApiTimeout(30_000);
        producer.setSendMsgTimeout(30_000); // the machine may be busy
        producer.setAttemptCap(300);
        producer.setTolerance(1_000_000);
        producer.start();
        for (int i = 0; i < 4; i++) producer.send(message());
        a.messages.clear();
        b.messages.clear();
    }

    @After
    public void stop() throws IOException {
        producer.shutdown();
        for (FakeServer server : Arrays.asList(nameServer, a, b)) server.close();
    }

    private static Message message() {
        return new Message("T", new byte[] {1});
    }

    private SendResult sendAsync(Message message) throws Exception {
        Outcome outcome = new Outcome();
        producer.send(message, outcome);
        return outcome.get(60, SECONDS);
    }

    private static String broker(SendResult result) {
        return result.getMessageQueue().getBrokerName();
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        for (int i = 0; i < 2000 && !condition.getAsBoolean(); i++) Thread.sleep(10);
        assertTrue(condition.getAsBoolean());
    }

    private static void assertSays(String text, Throwable error) {
        assertTrue(error.getMessage(), error.getMessage().contains(text));
    }

    @Test
    public void aSilentBrokerIsLeftAndThenAvoided() throws Exception {
        producer.setTolerance(25);
        producer.setAttemptCap(3000); // a long silence, which also stands out on a busy machine
        a.code = FakeServer.SILENT;
        while (a.messages.isEmpty()) assertEquals("b", broker(producer.send(message())));
        for (int i = 0; i < 20; i++) assertEquals("b", broker(sendAsync(message())));
        assertTrue(a.messages.size() + " messages", a.messages.size() < 5);
        await(() -> !a.checks.isEmpty());
    }

    @Test
    public void aSecondCopyReleasesTheCallerAndHasWhatItsHooksWrote() throws Exception {
        ThreadLocal<String> tenant = new InheritableThreadLocal<>();
        List<String> calls = new CopyOnWriteArrayList<>();
        Application.hook(producer,
                before
                -> before.getMessage().putUserProperty("tenant", "" + tenant.get()),
                after
                -> calls.add(tenant.get() + ": "
                        + (after.getException() == null
                                        ? "stored"
                                        : after.getException().getClass().getSimpleName())));
        producer.setTolerance(25);
        a.code = FakeServer.SILENT;
        tenant.set("mine");
        byte[] body = new byte[10_000];
        long start = Client.now();
        while (a.messages.isEmpty()) {
            calls.clear();
            b.messages.clear();
            Message message = new Message("T", body);
            assertEquals("b", broker(producer.send(message, 120_000)));
            assertArrayEquals(body, message.getBody());
        }
        assertTrue(Client.now() - start < 60_000);
        assertFalse(Thread.interrupted());
        assertEquals(Arrays.asList("null: stored", "mine: RemotingTimeoutException"), calls);
        assertEquals("mine", Application.propertiesOf(b.messages.peek()).get("tenant"));
        assertArrayEquals(body, UtilAll.uncompress(b.messages.peek().getBody()));
    }

    @Test
    public void theFirstCopyMayStillWin() throws Exception {
        producer.setTolerance(25);
        a.delay = 1500;
        Application.hook(producer, before -> {
            if (before.getMq().getBrokerName().equals("a")) b.code = FakeServer.SILENT;
        }, after -> {});
        while (a.messages.isEmpty()) {
            b.messages.clear();
            String broker = broker(producer.send(message()));
            assertEquals(a.messages.isEmpty() ? "b" : "a", broker);
        }
        assertEquals(1, b.messages.size());
    }

    @Test
    public void aSharedInstanceNameKeepsTheSecondCopy() throws Exception {
        try (Application plain = new Application(false)) {
            plain.warmUp();
            StrictProducer second = new StrictProducer("second");
            second.setInstanceName(plain.producer.getInstanceName());
            second.setAttemptCap(300);
            second.start();
            while (plain.a.messages.isEmpty() || plain.b.messages.isEmpty())
                second.send(message(), 30_000);
            plain.a.messages.clear();
            plain.a.code = FakeServer.SILENT;
            while (plain.a.messages.isEmpty())
                assertEquals("b", broker(second.send(message(), 30_000)));
            second.shutdown();
        }
    }

    @Test
    public void theTimeOfHooksIsNoLatency() throws Exception {
        Application.hook(producer,
                before
                -> LockSupport.parkNanos(1_000_000_000),
                after -> LockSupport.parkNanos(1_000_000_000));
        producer.setAttemptCap(30_000);
        for (int i = 0; i < 4; i++) producer.send(message());
        for (Statistics.Broker broker : producer.statistics().getBrokers().values())
            assertTrue(broker.getCost() + " ms", broker.getCost() < 900);
    }

    @Test
    public void aSendOutlivesAConnectThatHangs() throws Exception {
        producer.setTolerance(25);
        a.vanish();
        Thread.sleep(500); // the client notices that its connection is closed
        for (int i = 0; i < 8; i++) assertEquals("b", broker(producer.send(message(), 2500)));
    }

    @Test
    public void afterTheCapASendMovesOnAndAsksForTheRoute() throws Exception {
        producer.setTolerance(25);
        Thread.sleep(1000); // the pause between two refreshes
        nameServer.routeQueries.clear();
        a.code = FakeServer.SILENT;
        while (a.messages.isEmpty()) {
            Outcome outcome = new Outcome();
            producer.send(message(), outcome, 600_000);
            assertEquals("b", broker(outcome.get(20, SECONDS)));
        }
        await(() -> !nameServer.routeQueries.isEmpty());
    }

    @Test
    public void asyncSendsRetryABusyBroker() throws Exception {
        a.code = 2;
        for (int i = 0; i < 4; i++) assertEquals("b", broker(sendAsync(message())));
        assertFalse(a.messages.isEmpty());
        b.code = 2;
        int before = a.messages.size() + b.messages.size();
        producer.setRetryTimesWhenSendAsyncFailed(1);
        assertThrows(ExecutionException.class, () -> sendAsync(message()));
        assertEquals(before + 2, a.messages.size() + b.messages.size());
    }

    @Test
    public void aRefusedConnectionUsesNoRetry() throws Exception {
        a.close();
        producer.setTolerance(25);
        // the client notices that its connection is closed
        for (int i = 0; i < 4; i++) producer.send(message());
        producer.setTolerance(1_000_000);
        producer.setRetryTimesWhenSendFailed(0);
        for (int i = 0; i < 4; i++) assertEquals("b", broker(producer.send(message())));
    }

    @Test
    public void theClientAddsNoRetriesOfItsOwn() {
        a.code = b.code = FakeServer.RESET;
        producer.setRetryTimesWhenSendFailed(0);
        assertThrows(MQClientException.class, () -> producer.send(message(), 3000));
        assertEquals(1, a.messages.size() + b.messages.size());
        assertEquals(2, producer.getRetryTimesWhenSendAsyncFailed());
    }

    @Test
    @SuppressWarnings("deprecation")
    public void aHookThatSendsBringsNoRetriesOfTheClient() {
        a.code = b.code = FakeServer.RESET;
        producer.setRetryTimesWhenSendFailed(0);
        Application.check(producer, context -> {
            if (context.getMessage().getTags() != null)
                throw new MQClientException("This message goes nowhere.", null);
            assertThrows(MQClientException.class,
                    () -> producer.send(new Message("T", "audit", new byte[] {1})));
        });
        assertThrows(MQClientException.class, () -> producer.send(message(), 3000));
        assertEquals(1, a.messages.size() + b.messages.size());
    }

    @Test
    public void allCopiesAreEqualAndTheMessageStaysAsItWas() throws Exception {
        a.code = b.code = 14;
        byte[] body = new byte[10_000];
        Message message = new Message("T", "tag", "key", 7, body, true);
        assertEquals(14,
                assertThrows(MQClientException.class, () -> producer.send(message))
                        .getResponseCode());
        assertEquals(3, a.messages.size() + b.messages.size());
        RemotingCommand one = a.messages.peek(), other = b.messages.peek();
        assertEquals("space%T", other.getExtFields().get("b"));
        assertEquals("7", other.getExtFields().get("h"));
        assertEquals(one.getExtFields().get("i"), other.getExtFields().get("i"));
        assertTrue(one.getExtFields().get("i").contains(message.getProperty("UNIQ_KEY")));
        for (RemotingCommand copy : Arrays.asList(one, other))
            assertArrayEquals(body, UtilAll.uncompress(copy.getBody()));
        assertEquals("T", message.getTopic());
        assertArrayEquals(body, message.getBody());
    }

    @Test
    public void batchesFollowTheRule() throws Exception {
        a.code = 2;
        for (int i = 0; i < 2; i++) {
            Outcome outcome = new Outcome();
            producer.send(Arrays.asList(message(), message()), outcome);
            assertEquals("b", broker(outcome.get(60, SECONDS)));
            assertEquals("b", broker(producer.send(Arrays.asList(message(), message()))));
        }
        assertEquals("true", b.messages.peek().getExtFields().get("m"));
        assertThrows(MQClientException.class,
                () -> producer.send(Arrays.asList(message(), new Message("U", new byte[] {1}))));
    }

    @Test
    public void theResultOfABatchHasTheIdOfEachMessage() throws Exception {
        Message one = message(), other = message();
        String ids = producer.send(Arrays.asList(one, other)).getMsgId();
        assertEquals(one.getProperty("UNIQ_KEY") + "," + other.getProperty("UNIQ_KEY"), ids);
        assertFalse(ids.contains("null"));
        Outcome outcome = new Outcome();
        producer.send(Arrays.asList(one, other), outcome);
        assertEquals(ids, outcome.get(60, SECONDS).getMsgId());
    }

    @Test
    public void automaticBatchesFollowTheRule() throws Exception {
        assumeTrue(Client.HAS_AUTO_BATCH);
        producer.setAutoBatch(true);
        a.code = 2;
        for (int i = 0; i < 4; i++)
            assertEquals("b", broker(i % 2 == 0 ? sendAsync(message()) : producer.send(message())));
        for (RemotingCommand request : b.messages)
            assertEquals("true", request.getExtFields().get("m"));
    }

    @Test
    public void onewaySendsAvoidAnIsolatedBroker() throws Exception {
        producer.setTolerance(25);
        a.code = 14;
        while (a.messages.isEmpty()) producer.send(message());
        a.messages.clear();
        b.messages.clear();
        for (int i = 0; i < 4; i++) producer.sendOneway(message());
        await(() -> a.messages.size() + b.messages.size() == 4);
        assertEquals(4, b.messages.size());
        assertTrue(b.messages.peek().isOnewayRPC());
    }

    @Test
    public void manyThreadsShareOneCursor() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);
        Callable<SendResult> sync = ()
                -> producer.send(message()),
                             async = () -> sendAsync(message());
        List<Callable<SendResult>> sends = new ArrayList<>(Collections.nCopies(1000, sync));
        sends.addAll(Collections.nCopies(1000, async));
        Collections.shuffle(sends);
        for (Future<SendResult> result : threads.invokeAll(sends)) result.get();
        threads.shutdown();
        for (FakeServer broker : Arrays.asList(a, b)) {
            assertEquals(1000, broker.messages.size());
            assertEquals(500,
                    broker.messages.stream()
                            .filter(request -> request.getExtFields().get("e").equals("0"))
                            .count());
        }
    }

    @Test
    public void aStatusThatIsNotOkIsRetriedOnlyOnRequest() throws Exception {
        a.code = b.code = 11;
        assertEquals(SendStatus.SLAVE_NOT_AVAILABLE, producer.send(message()).getSendStatus());
        producer.setRetryAnotherBrokerWhenNotStoreOK(true);
        assertEquals(SendStatus.SLAVE_NOT_AVAILABLE, producer.send(message()).getSendStatus());
        assertEquals(1 + 3, a.messages.size() + b.messages.size());
    }

    @Test
    public void aSendFollowsAMovedTopic() throws Exception {
        nameServer.route("space%Moved", a);
        producer.send(new Message("Moved", new byte[] {1}));
        nameServer.route("space%Moved", b);
        a.code = 17;
        assertEquals("b", broker(producer.send(new Message("Moved", new byte[] {1}))));
    }

    @Test
    public void anUnknownTopicNeedsTheTemplate() throws Exception {
        Message message = new Message("New", new byte[] {1});
        assertEquals(10005,
                assertThrows(MQClientException.class, () -> producer.send(message))
                        .getResponseCode());
        nameServer.route("TBW102", b);
        assertEquals("b", broker(producer.send(message)));
    }

    @Test
    @SuppressWarnings("deprecation")
    public void aSendWaitsWhileAnotherRouteQueryHoldsTheLock() throws Exception {
        nameServer.route("space%New", b);
        nameServer.routeQueries.clear();
        nameServer.thaw = new CompletableFuture<>();
        new Thread(()
                           -> producer.getDefaultMQProducerImpl()
                                      .getmQClientFactory()
                                      .updateTopicRouteInfoFromNameServer("Other"))
                .start();
        await(() -> !nameServer.routeQueries.isEmpty());
        Outcome outcome = new Outcome();
        producer.send(new Message("New", new byte[] {1}), outcome);
        Thread.sleep(4000); // the client waits 3 s for its lock
        nameServer.thaw.complete(null);
        assertEquals("b", broker(outcome.get(60, SECONDS)));
    }

    @Test
    public void aSilentOrDeadNameServerIsNamedAsTheCause() throws Exception {
        Message message = new Message("New", new byte[] {1});
        nameServer.thaw = new CompletableFuture<>();
        assertSays("name server",
                assertThrows(
                        RemotingTooMuchRequestException.class, () -> producer.send(message, 500)));
        nameServer.thaw.complete(null);
        assertSays("topic is unknown",
                assertThrows(MQClientException.class, () -> producer.send(message)));
        nameServer.close();
        Thread.sleep(500); // 4.x must notice the closed connection before the next query
        assertThrows(IllegalStateException.class, () -> producer.send(message, 10_000));
    }

    @Test
    public void aCallbackHarmsNeitherTheTimerNorItsThread() throws Exception {
        a.code = b.code = FakeServer.SILENT;
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        CompletableFuture<Throwable> uncaught = new CompletableFuture<>();
        producer.send(message(), new SendCallback() {
            @Override
            public void onSuccess(SendResult result) {}

            @Override
            public void onException(Throwable error) {
                Thread.currentThread().setUncaughtExceptionHandler(
                        (dead, thrown) -> uncaught.complete(thrown));
                thread.complete(Thread.currentThread());
                throw new IllegalStateException("a bug of the user");
            }
        }, 300);
        assertFalse(thread.get(60, SECONDS).getName().contains("timer"));
        thread.get().join(300);
        assertNull(uncaught.getNow(null));
    }

    @Test
    public void nullRestoresTheExecutorOfTheClient() throws Exception {
        ExecutorService executor = Executors.newSingleThreadExecutor();
        executor.shutdown();
        producer.setAsyncSenderExecutor(executor);
        producer.setAsyncSenderExecutor(null);
        Outcome outcome = new Outcome();
        producer.send(message(), new MessageQueue("T", "a", 0), outcome);
        assertEquals("a", broker(outcome.get(60, SECONDS)));
    }

    @Test
    public void anInterruptedSendMakesNoFurtherAttempt() throws Exception {
        a.code = b.code = 14;
        producer.setRetryTimesWhenSendFailed(1000);
        a.delay = b.delay = 200;
        interruptSoon();
        assertThrows(InterruptedException.class, () -> producer.send(message()));
        int before = a.messages.size() + b.messages.size();
        Thread.sleep(1000);
        // a request to each broker may be on its way
        assertTrue(a.messages.size() + b.messages.size() <= before + 2);
    }

    @Test
    public void silenceEndsAtTheTimeoutOrByAnInterruption() {
        a.code = b.code = FakeServer.SILENT;
        assertThrows(RemotingTooMuchRequestException.class, () -> producer.send(message(), 1000));
        interruptSoon();
        assertThrows(InterruptedException.class, () -> producer.send(message()));
    }

    private static void interruptSoon() {
        FakeServer.DELAYS.schedule(Thread.currentThread()::interrupt, 500, MILLISECONDS);
    }

    @Test
    public void theClientRefusesInvalidSends() {
        assertEquals(13,
                assertThrows(
                        MQClientException.class, () -> producer.send(new Message("T", new byte[0])))
                        .getResponseCode());
        assertThrows(ExecutionException.class, () -> sendAsync(new Message("T", new byte[0])));
        assertSays("CREATE_JUST",
                assertThrows(MQClientException.class,
                        () -> new StrictProducer("not-started").send(message(), 1000)));
    }

    @Test
    public void namedQueuesAndSelectorsStayAtTheirBroker() throws Exception {
        a.code = 14;
        assertThrows(MQBrokerException.class,
                () -> producer.send(message(), new MessageQueue("T", "a", 0)));
        Outcome outcome = new Outcome();
        producer.send(message(), (queues, message, key) -> queues.get(0), "key", outcome);
        assertThrows(ExecutionException.class, () -> outcome.get(60, SECONDS));
        assertEquals(Arrays.asList(2, 0), Arrays.asList(a.messages.size(), b.messages.size()));
    }

    @Test
    public void transactionsAndRequestsAreSent() throws Exception {
        producer.setTransactionListener(new TransactionListener() {
            @Override
            public LocalTransactionState executeLocalTransaction(Message message, Object argument) {
                return LocalTransactionState.COMMIT_MESSAGE;
            }

            @Override
            public LocalTransactionState checkLocalTransaction(MessageExt message) {
                return LocalTransactionState.UNKNOW;
            }
        });
        assertEquals(LocalTransactionState.COMMIT_MESSAGE,
                producer.sendMessageInTransaction(message(), null).getLocalTransactionState());
        // nobody replies
        assertThrows(RequestTimeoutException.class, () -> producer.request(message(), 3000));
        assertEquals(2, a.messages.size() + b.messages.size());
    }

    @Test
    public void withTheLatencySwitchRequestsAvoidABrokerThatFailedOtherSends() throws Exception {
        producer.setSendLatencyFaultEnable(true);
        a.code = 14;
        while (a.messages.isEmpty()) {
            if (Client.SHARES_FAULTS)
                producer.send(message());
            else
                sendAsync(message());
        }
        a.messages.clear();
        for (int i = 0; i < 4; i++)
            assertThrows(Exception.class, () -> producer.request(message(), 100));
        assertEquals(0, a.messages.size());
    }

    @Test
    public void aSubclassMayLetOneOverloadCallAnother() throws Exception {
        StrictProducer subclass = new StrictProducer("subclass") {
            @Override
            public SendResult send(Message message, long timeout) {
                throw new AssertionError("another overload has called this one");
            }
        };
        subclass.setNamesrvAddr(nameServer.address());
        subclass.setSendMsgTimeout(30_000);
        nameServer.route("T", a);
        subclass.start();
        assertEquals("a", broker(subclass.send(message())));
        assertEquals("a", broker(subclass.send(Arrays.asList(message(), message()))));
        subclass.shutdown();
    }

    @Test
    public void aDeadConnectionIsReplaced() throws Exception {
        a.dropConnections();
        producer.setTolerance(25);
        long end = Client.now() + 60_000;
        while (a.messages.isEmpty() && Client.now() < end) {
            producer.send(message());
            producer.setTolerance(Client.now() < end - 55_000 ? 25 : 1_000_000);
            Thread.sleep(20);
        }
        assertFalse(a.messages.isEmpty());
    }

    @Test
    public void aTimerMessageGetsNoSecondCopyAfterSilence() throws Exception {
        producer.setTolerance(25);
        a.delay = 1500;
        while (a.messages.isEmpty()) {
            b.messages.clear();
            Message timer = message();
            MessageAccessor.putProperty(timer, "TIMER_DELAY_SEC", "60");
            producer.send(timer);
        }
        assertEquals(Arrays.asList(1, 0), Arrays.asList(a.messages.size(), b.messages.size()));
    }

    @Test
    public void theCallerLearnsWhetherAFailedMessageMayBeStored() {
        a.code = b.code = 14;
        assertFalse(mayBeStored(() -> producer.send(message())));
        assertFalse(mayBeStored(() -> sendAsync(message())));
        assertFalse(mayBeStored(() -> producer.send(new Message("T", new byte[0]))));
        a.code = FakeServer.SILENT;
        assertTrue(mayBeStored(() -> producer.send(message(), 2000)));
    }

    private static boolean mayBeStored(ThrowingRunnable send) {
        return StrictProducer.mayBeStored(assertThrows(Exception.class, send));
    }

    @Test
    public void theStatisticsCountWhatTheBrokersSaw() throws Exception {
        Statistics before = producer.statistics();
        producer.setTolerance(25);
        producer.setAttemptCap(1000);
        a.code = FakeServer.SILENT;
        while (a.messages.isEmpty()) producer.send(message());
        Statistics after = producer.statistics();
        assertTrue(after.toString(), after.getBrokers().get("a").isIsolated());
        assertFalse(after.toString(), after.getBrokers().get("b").isIsolated());
        assertEquals(1 + b.messages.size(), after.getAttempts() - before.getAttempts());
        assertEquals(1, after.getRetries() - before.getRetries());
        assertEquals(1, after.getSecondCopies() - before.getSecondCopies());
        assertEquals(1, after.getFailedAttempts() - before.getFailedAttempts());
        b.code = 13;
        assertThrows(Exception.class, () -> producer.send(message(), 2000));
        assertEquals(1, producer.statistics().getFailures() - before.getFailures());
    }

    @Test
    public void aFlappingBrokerCostsFewLinesOfTheLog() throws Exception {
        // All producers share the log, and those of other tests may still write about a and b.
        a.close();
        a = new FakeServer("flapping");
        nameServer.route("space%F", a, b);
        Callable<SendResult> send = () -> producer.send(new Message("F", new byte[] {1}));
        List<LogRecord> lines = new CopyOnWriteArrayList<>();
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord line) {
                if (line.getMessage().contains("flapping")) lines.add(line);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Monitor.LOG.addHandler(handler);
        Monitor.LOG.setLevel(Level.FINE);
        try {
            a.code = 14;
            for (int flap = 0; flap < 20; flap++) {
                producer.setTolerance(1_000_000); // the isolation ends at once
                a.messages.clear();
                while (a.messages.isEmpty()) send.call();
                producer.setTolerance(25);
                for (int i = 0; i < 5; i++, Thread.sleep(20)) send.call();
            }
            a.code = 0;
            producer.setTolerance(1_000_000);
            for (int i = 0; i < 600 && count(lines, Level.INFO, "no longer") == 0; i++) {
                send.call();
                Thread.sleep(50);
            }
        } finally {
            Monitor.LOG.setLevel(null);
            Monitor.LOG.removeHandler(handler);
        }
        assertEquals(1, count(lines, Level.WARNING, "flapping is isolated"));
        assertEquals(1, count(lines, Level.INFO, "flapping is no longer isolated"));
        long warnings = count(lines, Level.WARNING, "CODE: 14");
        assertTrue(warnings + " warnings", warnings == 1 || warnings == 2);
        assertTrue(warnings + count(lines, Level.FINE, "CODE: 14") >= 20);
    }

    private static long count(List<LogRecord> lines, Level level, String text) {
        return lines.stream()
                .filter(line -> line.getLevel() == level && line.getMessage().contains(text))
                .count();
    }
}
