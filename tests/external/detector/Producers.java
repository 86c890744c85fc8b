import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;

/**
 * Sends at a constant rate with one published Java producer for each mode and set of settings.
 *
 * <p>The argument is the name server. The program prints "ready" when the measured sends start, and
 * "MODE,SETTINGS FAILED" for each producer at the end.
 */
public final class Producers {
    private static final int SENDS = 300;
    private static final int INTERVAL_MS = 50;
    private static final int WARM_UP_SENDS = 100;

    /** Each value adds a setting to the one before it. */
    private enum Settings { DEFAULT, ISOLATION, ATTEMPT_TIMEOUT, DETECTOR }

    private static final class Sender implements SendCallback {
        final DefaultMQProducer producer = new DefaultMQProducer("detector");
        final CountDownLatch pending = new CountDownLatch(SENDS);
        final AtomicInteger failed = new AtomicInteger();
        final boolean async;
        final String name;

        Sender(String nameServer, boolean async, Settings settings) throws Exception {
            this.async = async;
            name = (async ? "async," : "sync,") + settings;
            producer.setNamesrvAddr(nameServer);
            producer.setInstanceName(name); // so that each producer has its own connections
            if (settings.compareTo(Settings.ATTEMPT_TIMEOUT) >= 0)
                producer.setSendMsgMaxTimeoutPerRequest(2000);
            producer.setStartDetectorEnable(settings == Settings.DETECTOR);
            producer.start();
            // The delays of a cold JVM must not isolate a healthy broker.
            for (int i = 0; i < WARM_UP_SENDS; i++) producer.send(message(), 60_000);
            producer.setSendLatencyFaultEnable(settings != Settings.DEFAULT);
        }

        void send() {
            try {
                if (async)
                    producer.send(message(), this);
                else
                    onSuccess(producer.send(message()));
            } catch (Exception error) {
                onException(error);
            }
        }

        @Override
        public void onSuccess(SendResult result) {
            pending.countDown();
        }

        @Override
        public void onException(Throwable error) {
            failed.incrementAndGet();
            pending.countDown();
        }
    }

    private static Message message() {
        return new Message("TopicTest", new byte[] {'x'});
    }

    public static void main(String[] arguments) throws Exception {
        List<Sender> senders = new ArrayList<>();
        for (boolean async : List.of(false, true))
            for (Settings settings : Settings.values())
                senders.add(new Sender(arguments[0], async, settings));
        System.out.println("ready");
        ExecutorService threads = Executors.newCachedThreadPool();
        for (int i = 0; i < SENDS; i++) {
            for (Sender sender : senders) threads.execute(sender::send);
            Thread.sleep(INTERVAL_MS);
        }
        for (Sender sender : senders) {
            sender.pending.await();
            System.out.println(sender.name + " " + sender.failed);
        }
        Runtime.getRuntime().halt(0); // a shutdown would wait for the unresponsive broker
    }
}
