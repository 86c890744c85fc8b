package sidestep;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static sidestep.Application.AT_A;
import static sidestep.Application.message;
import static sidestep.Application.seen;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Filter;
import org.apache.rocketmq.common.message.Message;
import org.junit.After;
import org.junit.Test;
import org.junit.rules.Timeout;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;

/** What the rule learns from the real client, with sync and with async sends. */
@RunWith(Parameterized.class)
public class LearningTest {
    @org.junit.Rule public final Timeout hangs = Timeout.seconds(300);
    @Parameterized.Parameter public boolean async;
    private final Application application = new Application(true);
    private final FakeServer a = application.a, b = application.b;
    private final ManualClock clock = application.clock;

    public LearningTest() throws Exception {}

    @Parameterized.Parameters(name = "async {0}")
    public static Object[] modes() {
        return new Object[] {false, true};
    }

    @After
    public void stop() throws Exception {
        application.close();
    }

    /** Sends 20 messages, one in 10 ms. Returns the number of attempts at a and at b. */
    private String traffic(String topic) {
        a.messages.clear();
        b.messages.clear();
        for (int i = 0; i < 20; i++) {
            application.send(new Message(topic, new byte[] {1}), async);
            clock.advance(10);
        }
        return a.messages.size() + ":" + b.messages.size();
    }

    private Statistics.Broker state(FakeServer broker) {
        return application.sidestep.statistics().getBrokers().get(broker.name);
    }

    /** Starts a send to broker a, and returns when a has the message or the send has ended. */
    @SuppressWarnings("deprecation") // the only async send with a timeout
    private Outcome startAtA(long timeout) throws Exception {
        a.messages.clear();
        Outcome outcome = new Outcome();
        if (async)
            application.producer.send(message(), AT_A, outcome, timeout);
        else
            new Thread(() -> {
                try {
                    outcome.complete(application.producer.send(message(), AT_A, timeout));
                } catch (Exception e) {
                    outcome.onException(e);
                }
            }).start();
        while (a.messages.isEmpty() && !outcome.isDone()) Thread.sleep(1);
        return outcome;
    }

    @Test
    public void silenceIsolatesABrokerUntilItAnswers() throws Exception {
        a.gate = new CompletableFuture<>();
        Outcome outcome = startAtA(60_000);
        clock.advance(1000);
        assertEquals("0:20", traffic("T"));
        a.gate.complete(null);
        outcome.get();
        assertEquals("10:10", traffic("T"));
    }

    @Test
    public void aTimeoutIsolatesABrokerFor30Seconds() throws Exception {
        a.gate = new CompletableFuture<>();
        Outcome outcome;
        do { // on a slow machine the send may end before the clock has moved
            outcome = startAtA(1500);
            clock.advance(1500);
        } while (outcome.isDone());
        assertNotEquals("SEND_OK", seen(outcome::get));
        a.gate.complete(null);
        assertEquals("0:20", traffic("T"));
        clock.advance(30_000);
        traffic("T"); // selections count, too [ST-10]
        assertEquals("10:10", traffic("T"));
    }

    @Test
    public void oneLostAnswerCostsNoShare() throws Exception {
        a.gate = new CompletableFuture<>();
        Outcome lost = startAtA(1500);
        a.gate = CompletableFuture.completedFuture(null);
        for (int i = 0; i < 5; i++) traffic("T");
        assertNotEquals("SEND_OK", seen(lost::get));
        traffic("T"); // a sync timeout closes the connection, which may cause a retry
        assertEquals("10:10", traffic("T"));
    }

    @Test
    public void oneBadMessageCostsNoShare() {
        a.code = b.code = 1;
        application.send(message(), async);
        assertEquals(async ? 1 : 3, a.messages.size() + b.messages.size());
        a.code = b.code = 0;
        assertEquals("10:10", traffic("T"));
    }

    @Test
    public void aStatusOtherThanOkCountsFromTheSecond() {
        a.code = 11;
        String first = traffic("T");
        // An async answer may lose its status: see Strategy.sendMessageAfter().
        if (!async) assertEquals("2:18", first);
        for (int i = 0; i < 10 && !state(a).isIsolated(); i++) traffic("T");
        assertEquals("isolated, 500 ms", state(a).toString());
    }

    @Test
    public void aStaticTopicAvoidsTheBrokerThatOwnsTheQueue() {
        assertEquals("10:10", traffic("Static"));
        a.code = 14;
        assertEquals(async ? "1:19" : "1:20", traffic("Static"));
    }

    @Test
    public void aKilledBrokerIsAvoidedAndCounted() throws Exception {
        a.close();
        long before = application.sidestep.statistics().getAttempts();
        for (int i = 0; i < 20; i++) {
            assertEquals("SEND_OK", application.send(message(), async));
            clock.advance(50);
        }
        Statistics after = application.sidestep.statistics();
        assertTrue(after.toString(), after.getRetries() >= 1 && after.getRetries() < 8);
        assertEquals(after.getRetries(), after.getFailedAttempts());
        assertEquals(20 + after.getRetries(), after.getAttempts() - before);
        assertEquals("available, 0 ms", state(b).toString());
    }

    @Test
    public void aPauseOfTheProcessBlamesNoBroker() throws Exception {
        a.gate = new CompletableFuture<>();
        Outcome first = startAtA(60_000), second = startAtA(60_000);
        clock.holdUp(2000);
        a.gate.complete(null);
        CompletableFuture.allOf(first, second).get();
        assertEquals("10:10", traffic("T"));
    }

    @Test
    public void aSendThatEndsWithoutAWordLeavesNoSilence() throws Exception {
        CompletableFuture<Void> thrown = new CompletableFuture<>();
        application.beforeRequest = () -> {
            thrown.complete(null);
            throw new SecurityException();
        };
        if (async)
            application.producer.send(message(), AT_A, new Outcome());
        else
            assertThrows(SecurityException.class, () -> application.producer.send(message(), AT_A));
        thrown.get();
        // Newer clients lose such an async send, so only its timeout tells that it has ended.
        if (!async) clock.advance(100);
        for (int i = 0; async && i < 100 && (i == 0 || state(a).getCost() > 0); i++) {
            Thread.sleep(100);
            clock.advance(64_000);
        }
        assertEquals("available, 0 ms", state(a).toString());
    }

    @Test
    public void onewaySendsStartNoSilence() throws Exception {
        for (int i = 0; i < 4; i++) {
            application.producer.sendOneway(message());
            clock.advance(1000);
        }
        assertEquals(0, state(a).getCost() + state(b).getCost());
    }

    @Test
    public void theLogNamesTheErrorAndTheIsolation() throws Exception {
        BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        Filter before = Monitor.LOG.getFilter();
        Monitor.LOG.setFilter(line -> !lines.add(line.getMessage()));
        try {
            a.code = 14;
            traffic("T");
            while (!lines.take().matches("An attempt to send to T at a failed: .*CODE: 14.*")) {
            }
            assertEquals("a is isolated. An attempt there costs 500 ms.", lines.take());
            a.code = 0;
            for (int i = 0; i < 4; i++) {
                clock.advance(11_000);
                traffic("T");
            }
            assertEquals("a is no longer isolated.", lines.take());
        } finally {
            Monitor.LOG.setFilter(before);
        }
    }
}
