import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.ClientConfig;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.Message;

/**
 * Sends at a constant rate with one published Java producer for each mode and set of settings.
 *
 * <p>The arguments are the name server and "MODE,SETTINGS" for each producer. The program prints
 * "ready", starts the measured sends when stdin closes, and prints "MODE,SETTINGS FAILED FIRST END"
 * for each producer at the end. Its messages have the bodies "msg-N", with FIRST <= N < END.
 */
public final class Producers {
    private static final int SENDS = 300;
    private static final int INTERVAL_MS = 50;
    private static final int WARM_UP_SENDS = 100;
    private static final int QUEUES = 12;
    private static final int DETECT_TIMEOUT_MS = 1000;

    private enum Mode { SYNC, ASYNC, KEYED }

    /** Each value adds a setting to the one before it. The last two raise detectTimeout. */
    private enum Settings { DEFAULT, ISOLATION, ATTEMPT_TIMEOUT, DETECTOR, SETTER, SUBCLASS }

    /** The fault strategy copies detectTimeout in the producer's constructor, from this clone. */
    private static final class LongProbeProducer extends DefaultMQProducer {
        @Override
        public ClientConfig cloneClientConfig() {
            ClientConfig config = super.cloneClientConfig();
            config.setDetectTimeout(DETECT_TIMEOUT_MS);
            return config;
        }
    }

    private static final class Sender implements SendCallback {
        final CountDownLatch pending = new CountDownLatch(SENDS);
        final AtomicInteger failed = new AtomicInteger();
        final long first = ThreadLocalRandom.current().nextLong(1L << 62);
        final DefaultMQProducer producer;
        final Mode mode;
        final String name;

        Sender(String nameServer, String name) throws Exception {
            this.name = name;
            mode = Mode.valueOf(name.split(",")[0]);
            Settings settings = Settings.valueOf(name.split(",")[1]);
            producer = settings == Settings.SUBCLASS ? new LongProbeProducer()
                                                     : new DefaultMQProducer();
            producer.setProducerGroup("detector");
            producer.setNamesrvAddr(nameServer);
            producer.setInstanceName(name + first); // so that each producer has its own connections
            if (settings.compareTo(Settings.ATTEMPT_TIMEOUT) >= 0)
                producer.setSendMsgMaxTimeoutPerRequest(2000);
            producer.setStartDetectorEnable(settings.compareTo(Settings.DETECTOR) >= 0);
            if (settings == Settings.SETTER) producer.setDetectTimeout(DETECT_TIMEOUT_MS);
            producer.start();
            // The delays of a cold JVM must not isolate a healthy broker.
            warmUp(WARM_UP_SENDS);
            producer.setSendLatencyFaultEnable(settings != Settings.DEFAULT);
            // The detector probes only brokers with a fault item, which keyed sends do not create.
            warmUp(QUEUES);
        }

        void warmUp(int sends) throws Exception {
            for (int i = 0; i < sends; i++) producer.send(message("warm-up"), 60_000);
        }

        void send(int number) {
            Message message = message("msg-" + (first + number));
            try {
                if (mode == Mode.ASYNC)
                    producer.send(message, this);
                else if (mode == Mode.KEYED)
                    onSuccess(producer.send(message, new SelectMessageQueueByHash(), number));
                else
                    onSuccess(producer.send(message));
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

    private static Message message(String body) {
        return new Message("TopicTest", body.getBytes());
    }

    public static void main(String[] arguments) throws Exception {
        List<Sender> senders = new ArrayList<>();
        for (int i = 1; i < arguments.length; i++)
            senders.add(new Sender(arguments[0], arguments[i]));
        System.out.println("ready");
        System.in.read();
        ExecutorService threads = Executors.newCachedThreadPool();
        for (int i = 0; i < SENDS; i++) {
            int number = i;
            for (Sender sender : senders) threads.execute(() -> sender.send(number));
            Thread.sleep(INTERVAL_MS);
        }
        for (Sender sender : senders) {
            sender.pending.await();
            System.out.printf("%s %s %d %d%n", sender.name, sender.failed, sender.first,
                    sender.first + SENDS);
        }
        Runtime.getRuntime().halt(0); // a shutdown would wait for the unresponsive broker
    }
}
