import java.util.HashMap;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.spring.autoconfigure.RocketMQAutoConfiguration;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.boot.SpringApplication;
import org.springframework.messaging.support.MessageBuilder;

public class Main {
    static void send(RocketMQTemplate template, String[] words) {
        var message = MessageBuilder.withPayload(words[1])
                              .setHeader("KEYS", "order-1")
                              .setHeader("colour", "blue")
                              .build();
        String destination = words[0] + ":TagA";
        try {
            if (words.length > 2)
                template.syncSendOrderly(destination, message, words[2]);
            else
                template.syncSend(destination, message);
            System.out.println("ok " + words[1]);
        } catch (RuntimeException error) {
            System.out.println("error " + words[1] + " " + error);
        }
    }

    public static void main(String[] arguments) throws Exception {
        var context = SpringApplication.run(RocketMQAutoConfiguration.class,
                "--rocketmq.name-server=" + System.getenv("NAMESRV_ADDR"),
                "--rocketmq.producer.group=example");
        var template = context.getBean(RocketMQTemplate.class);
        var threads = Executors.newFixedThreadPool(16);
        var latest = new HashMap<String, CompletableFuture<Void>>(); // the latest send of each key
        for (var lines = new Scanner(System.in); lines.hasNextLine();) {
            String[] words = lines.nextLine().split(" "); // TOPIC BODY [KEY]
            String key = words.length > 2 ? words[2] : null;
            var previous = latest.get(key);
            var sending = CompletableFuture.runAsync(() -> {
                if (previous != null) previous.join(); // messages with one key keep their order
                send(template, words);
            }, threads);
            if (key != null) latest.put(key, sending);
        }
        threads.shutdown();
        threads.awaitTermination(1, TimeUnit.HOURS);
        context.close();
    }
}
