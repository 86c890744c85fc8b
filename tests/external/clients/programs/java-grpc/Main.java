import java.util.Scanner;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;

public class Main {
    public static void main(String[] arguments) throws Exception {
        var provider = ClientServiceProvider.loadService();
        var configuration = ClientConfiguration.newBuilder()
                                    .setEndpoints(System.getenv("NAMESRV_ADDR"))
                                    .build();
        var producer = provider.newProducerBuilder()
                               .setClientConfiguration(configuration)
                               .setTopics("TopicTest")
                               .build();
        for (var lines = new Scanner(System.in); lines.hasNextLine();) {
            String[] words = lines.nextLine().split(" "); // TOPIC BODY [KEY]
            var message =
                    provider.newMessageBuilder().setTopic(words[0]).setBody(words[1].getBytes());
            if (words.length > 2) message.setMessageGroup(words[2]);
            try {
                producer.send(message.build());
                System.out.println("ok " + words[1]);
            } catch (Exception error) {
                System.out.println("error " + words[1] + " " + error);
            }
        }
        producer.close();
    }
}
