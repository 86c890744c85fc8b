package sidestep;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;

/**
 * Sends to real servers for tests/external/real_servers/java_port.py: Measure speed|trouble
 * NAME_SERVER TOPIC. It prints rows with tabs between the cells. `trouble` prints "ready", and
 * sends until a byte comes on stdin.
 */
public final class Measure {
    private static final int WINDOW = 256, ROUNDS = 12, WARM_UP_ROUNDS = 2, ROUND_MS = 500;
    private static final String PLAIN = "plain client", BEST_SETTINGS = "best settings",
                                WITH_RULE = "sidestep";
    private static String nameServer, topic;
    private static volatile boolean stopped;

    private final DefaultMQProducer producer;
    private final String name;
    private final boolean async;
    private final Semaphore window = new Semaphore(WINDOW);
    private final AtomicLong sent = new AtomicLong(), failed = new AtomicLong(),
                             slow = new AtomicLong();
    private final List<Thread> threads = new ArrayList<>();

    private Measure(String name, boolean async) throws Exception {
        this.name = name;
        this.async = async;
        producer = new DefaultMQProducer("measure");
        if (name.equals(WITH_RULE)) Sidestep.install(producer);
        if (name.equals(BEST_SETTINGS)) {
            producer.setSendLatencyFaultEnable(true);
            producer.setSendMsgMaxTimeoutPerRequest(2000);
        }
        producer.setNamesrvAddr(nameServer);
        producer.start();
        for (int i = 0; i < 24; i++) {
            try {
                producer.send(new Message(topic, new byte[100]), 30_000);
            } catch (Exception e) {
                // on a busy machine, the first route queries of a new process time out
                if (i >= 8) throw e;
            }
        }
    }

    private void send() {
        long start = System.nanoTime();
        SendCallback count = new SendCallback() {
            @Override
            public void onSuccess(SendResult result) {
                sent.incrementAndGet();
                if (System.nanoTime() - start > 500_000_000) slow.incrementAndGet();
                window.release();
            }

            @Override
            public void onException(Throwable error) {
                if (failed.incrementAndGet() == 1) System.err.println(name + ": " + error);
                onSuccess(null);
            }
        };
        try {
            if (async)
                producer.send(new Message(topic, new byte[100]), count);
            else
                count.onSuccess(producer.send(new Message(topic, new byte[100])));
        } catch (Exception e) {
            count.onException(e);
        }
    }

    private void start(int threadCount, long pause, BooleanSupplier ends) {
        for (int i = 0; i < threadCount; i++) {
            threads.add(new Thread(() -> {
                try {
                    while (!ends.getAsBoolean()) {
                        window.acquire();
                        send();
                        if (pause > 0) Thread.sleep(pause);
                    }
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }));
        }
        threads.forEach(Thread::start);
    }

    private void awaitAll() throws InterruptedException {
        while (!threads.isEmpty()) threads.remove(0).join();
        window.acquire(WINDOW);
        window.release(WINDOW);
    }

    private static void trouble() throws Exception {
        List<Measure> all = new ArrayList<>();
        for (boolean async : new boolean[] {false, true}) {
            for (String name : new String[] {PLAIN, BEST_SETTINGS, WITH_RULE}) {
                all.add(new Measure(name, async));
            }
        }
        for (Measure one : all) one.start(one.async ? 1 : 4, one.async ? 10 : 40, () -> stopped);
        System.out.println("ready");
        System.in.read();
        stopped = true;
        for (Measure one : all) {
            one.awaitAll();
            System.out.println(String.join("\t", one.async ? "async" : "sync", one.name,
                    "" + one.sent, "" + one.failed, "" + one.slow));
        }
    }

    /** The two producers take short turns, so that other load on the machine affects both. */
    private static void speed(String title, boolean async, int threadCount) throws Exception {
        Measure[] both = {new Measure(PLAIN, async), new Measure(WITH_RULE, async)};
        long[] nanos = new long[2];
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            for (int i = 0; i < 2; i++) {
                if (round == 0) both[i].sent.set(0);
                long start = System.nanoTime();
                both[i].start(
                        threadCount, 0, () -> System.nanoTime() - start > ROUND_MS * 1_000_000L);
                both[i].awaitAll();
                if (round >= 0) nanos[i] += System.nanoTime() - start;
            }
        }
        System.out.println(title + "\t" + both[0].sent.get() * 1_000_000_000 / nanos[0] + "\t"
                + both[1].sent.get() * 1_000_000_000 / nanos[1] + "\t"
                + (both[0].failed.get() + both[1].failed.get()));
        for (Measure one : both) one.producer.shutdown();
    }

    public static void main(String[] arguments) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1); // the client's threads would go on
        });
        Monitor.LOG.setUseParentHandlers(false);
        nameServer = arguments[1];
        topic = arguments[2];
        if (arguments[0].equals("trouble")) {
            trouble();
        } else {
            speed("sync, 1 thread", false, 1);
            speed("sync, 8 threads", false, 8);
            speed("async, " + WINDOW + " in flight", true, 1);
        }
        System.exit(0); // the client's threads would go on
    }
}
