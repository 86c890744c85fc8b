import com.aliyun.openservices.ons.api.*;
import java.util.*;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

public class Main {
    static void send(Producer producer, String[] words) {
        var message = new Message(words[0], "TagA", "order-1", words[1].getBytes());
        message.putUserProperties("colour", "blue");
        try {
            producer.send(message);
            System.out.println("ok " + words[1]);
        } catch (RuntimeException error) {
            System.out.println("error " + words[1] + " " + error);
        }
    }

    public static void main(String[] arguments) throws Exception {
        var settings = new Properties();
        settings.putAll(Map.of("NAMESRV_ADDR", System.getenv("NAMESRV_ADDR"), "AccessKey", "none",
                "SecretKey", "none"));
        var producer = ONSFactory.createProducer(settings);
        producer.start();
        var threads = Executors.newFixedThreadPool(16);
        for (var lines = new Scanner(System.in); lines.hasNextLine();) {
            String[] words = lines.nextLine().split(" "); // TOPIC BODY [KEY]
            if (words.length > 2)
                System.out.println("unsupported " + words[1] + " this producer keeps no order");
            else
                threads.execute(() -> send(producer, words));
        }
        threads.shutdown();
        threads.awaitTermination(1, TimeUnit.HOURS);
        producer.shutdown();
    }
}
