package sidestep.upstream;

import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.junit.Assert.fail;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.Rule;
import org.junit.Test;

/**
 * Each test asserts what a user may expect, so it fails while the client has the defect.
 * docs/java-bugs.md has the reports.
 */
public final class ProducerTest {
    @Rule public final Cluster cluster = new Cluster();

    @Test
    public void asyncSendIsRetriedAfterBusy() throws Exception {
        cluster.addBroker("a");
        cluster.addBroker("b");
        cluster.start();

        Future<SendResult> sync =
                inThread(new FutureTask<>(() -> cluster.producer.send(Cluster.message())));
        cluster.nextSend().refuse(ResponseCode.SYSTEM_BUSY, "busy");
        assertRetryIsStored("the sync send", sync);

        Future<SendResult> async = cluster.sendAsync();
        cluster.nextSend().refuse(ResponseCode.SYSTEM_BUSY, "busy");
        assertRetryIsStored("the async send", async);
    }

    @Test
    public void asyncSendObeysTheTimeoutPerRequest() throws Exception {
        cluster.addBroker("a");
        cluster.addBroker("b");
        cluster.start();
        cluster.producer.setSendMsgTimeout(30_000);
        cluster.producer.setSendMsgMaxTimeoutPerRequest(5_000);

        Future<SendResult> async = cluster.sendAsync();
        cluster.nextSend(); // gets no response
        assertRetryIsStored("the async send", async);
    }

    @Test
    public void shortTimeoutSparesTheOtherSends() throws Exception {
        MessageQueue queue = cluster.addBroker("a");
        cluster.start();
        Future<SendResult> longSend =
                inThread(new FutureTask<>(() -> cluster.producer.send(Cluster.message(), queue)));
        Cluster.Request waiting = cluster.nextSend();

        // Each of these sends is like a retry with 50 ms left. On a busy machine, some of them may
        // expire before they reach the connection.
        for (int sent = 0; cluster.sends.size() < 5; sent++) {
            assertTrue("the short sends do not reach the broker", sent < 500);
            assertThrows(RemotingException.class,
                    () -> cluster.producer.send(Cluster.message(), queue, 50));
        }

        waiting.confirm();
        assertStored("the other send failed", longSend);
    }

    @Test
    public void onewaySendReportsARefusedConnection() throws Exception {
        try (Socket closed = new Socket()) {
            // holds a port on which nobody listens
            closed.bind(new InetSocketAddress("127.0.0.1", 0));
            cluster.addToRoute("a", "127.0.0.1:" + closed.getLocalPort());
            cluster.start();

            Throwable sync = assertThrows(
                    MQClientException.class, () -> cluster.producer.send(Cluster.message()))
                                     .getCause();
            assertTrue(
                    "the sync send failed with " + sync, sync instanceof RemotingConnectException);

            assertThrows("sendOneway() hid the refused connection", MQClientException.class,
                    () -> cluster.producer.sendOneway(Cluster.message()));
        }
    }

    private static Future<SendResult> inThread(FutureTask<SendResult> send) {
        new Thread(send).start();
        return send;
    }

    /** The brokers confirm each further request, until the send has ended. */
    private void assertRetryIsStored(String name, Future<SendResult> send)
            throws InterruptedException {
        int retries = 0;
        while (!send.isDone()) {
            Cluster.Request retry = cluster.sends.poll(10, TimeUnit.MILLISECONDS);
            if (retry != null) {
                retry.confirm();
                retries++;
            }
        }
        assertStored(name + " failed after " + retries + " retries", send);
    }

    private static void assertStored(String complaint, Future<SendResult> send)
            throws InterruptedException {
        try {
            send.get();
        } catch (ExecutionException error) {
            fail(complaint + ": " + error.getCause().getClass().getSimpleName() + ": "
                    + error.getCause().getMessage());
        }
    }
}
