import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;

/**
 * Published Java producers under load, for calibrate.py. They send to the topic Load, at random
 * moments.
 *
 * <p>The first line of stdin is "RATE SWITCH_AT END": messages a second of each producer, and two
 * moments in ms. Each further line is a producer: "NAME_SERVER MODE SWITCH CAP". After an empty
 * line the program prints "ready", and the next line starts the load. At the end the program prints
 * a line for each send: "NAME_SERVER BEGAN TOOK STORED", with times in ms.
 */
public final class Load {
    private static final String TOPIC = "Load";
    private static final int THREADS = 10;
    private static final Queue<String> RESULTS = new ConcurrentLinkedQueue<>();
    private static final Phaser IN_FLIGHT = new Phaser(1);
    private static long start;

    private final DefaultMQProducer producer = new DefaultMQProducer("load");
    private final String nameServer;
    private final boolean async;
    private final boolean latencySwitch;
    /**
     * As in the simulator: at least ten threads, and the thread that was idle longest sends next.
     */
    private final ThreadPoolExecutor threads =
            new ThreadPoolExecutor(THREADS, 1000, 1, TimeUnit.HOURS, new SynchronousQueue<>(true));

    private Load(int number, String[] words) throws Exception {
        nameServer = words[0];
        async = words[1].equals("async");
        latencySwitch = Boolean.parseBoolean(words[2]);
        int cap = Integer.parseInt(words[3]);
        if (cap > 0) producer.setSendMsgMaxTimeoutPerRequest(cap);
        producer.setNamesrvAddr(nameServer);
        producer.setInstanceName("load-" + number); // so that each producer has its own connections
        producer.start();
        producer.send(message(), 60_000); // the first send loads many classes
    }

    private static Message message() {
        return new Message(TOPIC, new byte[] {'x'});
    }

    private static long now() {
        return (System.nanoTime() - start) / 1_000_000;
    }

    private void send() {
        long began = now();
        SendCallback callback = new SendCallback() {
            @Override
            public void onSuccess(SendResult result) {
                ended(began, true);
            }
            @Override
            public void onException(Throwable error) {
                ended(began, false);
            }
        };
        try {
            if (async)
                producer.send(message(), callback);
            else
                callback.onSuccess(producer.send(message()));
        } catch (Exception error) {
            callback.onException(error);
        }
    }

    private void ended(long began, boolean stored) {
        RESULTS.add(nameServer + " " + began + " " + (now() - began) + " " + stored);
        IN_FLIGHT.arriveAndDeregister();
    }

    private void submit() {
        IN_FLIGHT.register();
        threads.execute(this::send);
    }

    private static void awaitSends() throws Exception {
        IN_FLIGHT.awaitAdvanceInterruptibly(IN_FLIGHT.arrive(), 30, TimeUnit.SECONDS);
    }

    /** Starts the threads of the pools, and lets the JVM compile the client. */
    private static void warmUp(List<Load> all) throws Exception {
        for (int i = 0; i < THREADS; i++) all.forEach(Load::submit);
        awaitSends();
        RESULTS.clear();
    }

    /**
     * Isolation stays off until `switchAt`, because the delays of a cold JVM would isolate
     * healthy brokers.
     */
    private static void run(List<Load> all, double rate, long switchAt, long end) {
        Random random = new Random(1);
        start = System.nanoTime();
        for (double due = 0; due < end;
                due -= Math.log(1 - random.nextDouble()) * 1000 / (rate * all.size())) {
            LockSupport.parkNanos(start + (long) (due * 1e6) - System.nanoTime());
            Load one = all.get(random.nextInt(all.size()));
            one.producer.setSendLatencyFaultEnable(one.latencySwitch && due >= switchAt);
            one.submit();
        }
    }

    public static void main(String[] arguments) {
        try {
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in));
            String[] head = in.readLine().split(" ");
            List<Load> all = new ArrayList<>();
            for (String line = in.readLine(); !line.isEmpty(); line = in.readLine())
                all.add(new Load(all.size(), line.split(" ")));
            warmUp(all);
            System.out.println("ready");
            in.readLine();
            run(all, Double.parseDouble(head[0]), Long.parseLong(head[1]), Long.parseLong(head[2]));
            awaitSends();
            System.out.println(String.join("\n", RESULTS));
            Runtime.getRuntime().halt(
                    0); // a shutdown would wait for the brokers that are unhealthy
        } catch (Exception error) {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }
}
