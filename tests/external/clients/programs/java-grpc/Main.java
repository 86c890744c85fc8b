import java.util.HashMap;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.producer.Producer;

public class Main {
    static void send(ClientServiceProvider provider, Producer producer, String[] words) {
        var message = provider.newMessageBuilder().setTopic(words[0]).setBody(words[1].getBytes());
        message.setTag("TagA").setKeys("order-1").addProperty("colour", "blue");
        if (words.length > 2) message.setMessageGroup(words[2]);
        try {
            producer.send(message.build());
            System.out.println("ok " + words[1]);
        } catch (Exception error) {
            System.out.println("error " + words[1] + " " + error);
        }
    }

    public static void main(String[] arguments) throws Exception {
        var provider = ClientServiceProvider.loadService();
        var configuration = ClientConfiguration.newBuilder()
                                    .setEndpoints(System.getenv("NAMESRV_ADDR"))
                                    .build();
        var producer = provider.newProducerBuilder()
                               .setClientConfiguration(configuration)
                               .setTopics("TopicTest")
                               .build();
        var threads = Executors.newFixedThreadPool(16);
        var latest = new HashMap<String, CompletableFuture<Void>>(); // the latest send of each key
        for (var lines = new Scanner(System.in); lines.hasNextLine();) {
            String[] words = lines.nextLine().split(" "); // TOPIC BODY [KEY]
            String key = words.length > 2 ? words[2] : null;
            var previous = latest.get(key);
            var sending = CompletableFuture.runAsync(() -> {
                if (previous != null) previous.join(); // messages with one key keep their order
                send(provider, producer, words);
            }, threads);
            if (key != null) latest.put(key, sending);
        }
        threads.shutdown();
        threads.awaitTermination(1, TimeUnit.HOURS);
        producer.close();
    }
}
