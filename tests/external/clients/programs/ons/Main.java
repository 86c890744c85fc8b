import com.aliyun.openservices.ons.api.*;
import java.util.*;

public class Main {
    public static void main(String[] arguments) {
        var settings = new Properties();
        settings.putAll(Map.of("NAMESRV_ADDR", System.getenv("NAMESRV_ADDR"), "AccessKey", "none",
                "SecretKey", "none"));
        var producer = ONSFactory.createProducer(settings);
        producer.start();
        for (var lines = new Scanner(System.in); lines.hasNextLine();) {
            String[] words = lines.nextLine().split(" "); // TOPIC BODY [KEY]
            if (words.length > 2) {
                System.out.println("unsupported " + words[1] + " this producer keeps no order");
                continue;
            }
            try {
                producer.send(new Message(words[0], "", words[1].getBytes()));
                System.out.println("ok " + words[1]);
            } catch (RuntimeException error) {
                System.out.println("error " + words[1] + " " + error);
            }
        }
        producer.shutdown();
    }
}
