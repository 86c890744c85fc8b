import java.util.Scanner;
import org.apache.rocketmq.spring.autoconfigure.RocketMQAutoConfiguration;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.boot.SpringApplication;

public class Main {
    public static void main(String[] arguments) {
        var context = SpringApplication.run(RocketMQAutoConfiguration.class,
                "--rocketmq.name-server=" + System.getenv("NAMESRV_ADDR"),
                "--rocketmq.producer.group=example");
        var template = context.getBean(RocketMQTemplate.class);
        for (var lines = new Scanner(System.in); lines.hasNextLine();) {
            String[] words = lines.nextLine().split(" "); // TOPIC BODY [KEY]
            try {
                if (words.length > 2)
                    template.syncSendOrderly(words[0], words[1], words[2]);
                else
                    template.syncSend(words[0], words[1]);
                System.out.println("ok " + words[1]);
            } catch (RuntimeException error) {
                System.out.println("error " + words[1] + " " + error);
            }
        }
        context.close();
    }
}
