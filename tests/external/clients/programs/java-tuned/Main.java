import java.util.HashMap;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.Message;

public class Main {
    static void send(DefaultMQProducer producer, String[] words) {
        var message = new Message(words[0], "TagA", "order-1", words[1].getBytes());
        message.putUserProperty("colour", "blue");
        try {
            if (words.length > 2)
                producer.send(message, new SelectMessageQueueByHash(), words[2]);
            else
                producer.send(message);
            System.out.println("ok " + words[1]);
        } catch (Exception error) {
            System.out.println("error " + words[1] + " " + error);
        }
    }

    public static void main(String[] arguments) throws Exception {
        System.setProperty("com.rocketmq.remoting.client.connect.timeout", "500");
        var producer = new DefaultMQProducer("example");
        producer.setNamesrvAddr(System.getenv("NAMESRV_ADDR"));
        producer.setSendLatencyFaultEnable(true);
        producer.setSendMsgMaxTimeoutPerRequest(2000);
        producer.start();
        var threads = Executors.newFixedThreadPool(16);
        var latest = new HashMap<String, CompletableFuture<Void>>(); // the latest send of each key
        for (var lines = new Scanner(System.in); lines.hasNextLine();) {
            String[] words = lines.nextLine().split(" "); // TOPIC BODY [KEY]
            String key = words.length > 2 ? words[2] : null;
            var previous = latest.get(key);
            var sending = CompletableFuture.runAsync(() -> {
                if (previous != null) previous.join(); // messages with one key keep their order
                send(producer, words);
            }, threads);
            if (key != null) latest.put(key, sending);
        }
        threads.shutdown();
        threads.awaitTermination(1, TimeUnit.HOURS);
        producer.shutdown();
    }
}
