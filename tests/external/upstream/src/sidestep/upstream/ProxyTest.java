package sidestep.upstream;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.proxy.service.route.AddressableMessageQueue;
import org.apache.rocketmq.proxy.service.route.MessageQueuePenalizer;
import org.apache.rocketmq.proxy.service.route.MessageQueueSelector;
import org.apache.rocketmq.proxy.service.route.MessageQueueView;
import org.junit.Rule;
import org.junit.Test;

/**
 * Each test asserts what a user may expect, so it fails while the proxy has the defect.
 * docs/java-bugs.md has the reports.
 */
public final class ProxyTest {
    /** What the proxy adds for a broker that is not available. */
    private static final int ISOLATED = 10;

    @Rule public final Cluster cluster = new Cluster();
    private final AtomicBoolean interleave = new AtomicBoolean();
    private MessageQueueSelector selector;

    @Test(timeout = Cluster.TIMEOUT)
    public void secondThreadDoesNotHideTheHealthyBroker() {
        cluster.addToRoute("isolated", "127.0.0.1:1");
        cluster.addToRoute("healthy", "127.0.0.1:2");
        selector = newSelector();

        // The counter starts at random. After this selection it points at the isolated broker.
        assertEquals("the choice of a single thread", "healthy", select());

        interleave.set(true);
        String chosen = select();
        assertTrue("the second thread did not run", !interleave.get());
        assertTrue("the proxy chose the broker " + chosen + " instead of a healthy one",
                chosen.equals("healthy"));
    }

    @Test(timeout = Cluster.TIMEOUT)
    public void queuesTakeTurnsWhileTheOnlyBrokerIsIsolated() {
        final int queues = 8;
        cluster.addToRoute("isolated", "127.0.0.1:1");
        cluster.route.getQueueDatas().get(0).setWriteQueueNums(queues);
        selector = newSelector();
        assertEquals("the queues of the route", queues, selector.getQueues().size());

        Set<Integer> used = new HashSet<>();
        for (int i = 0; i < 100 * queues; i++) {
            used.add(selector.selectOneByPipeline(false).getQueueId());
        }
        assertTrue("the proxy used " + used.size() + " of " + queues + " queues",
                used.size() == queues);
    }

    private MessageQueueSelector newSelector() {
        MessageQueuePenalizer<AddressableMessageQueue> penalizer = this::penaltyOf;
        MessageQueueView view = new MessageQueueView(
                Cluster.TOPIC, cluster.route, Collections.singletonList(penalizer));
        return view.getWriteSelector();
    }

    private String select() {
        return selector.selectOneByPipeline(false).getBrokerName();
    }

    /**
     * The selector calls this between two steps of its scan, so the test can run a second thread
     * exactly there.
     */
    private int penaltyOf(AddressableMessageQueue queue) {
        if (interleave.getAndSet(false)) {
            CompletableFuture.runAsync(this::select).join();
        }
        return queue.getBrokerName().equals("isolated") ? ISOLATED : 0;
    }
}
