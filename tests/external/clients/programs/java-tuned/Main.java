import java.util.Scanner;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.Message;

public class Main {
    public static void main(String[] arguments) throws Exception {
        System.setProperty("com.rocketmq.remoting.client.connect.timeout", "500");
        var producer = new DefaultMQProducer("example");
        producer.setNamesrvAddr(System.getenv("NAMESRV_ADDR"));
        producer.setSendLatencyFaultEnable(true);
        producer.setSendMsgMaxTimeoutPerRequest(2000);
        producer.start();
        for (var lines = new Scanner(System.in); lines.hasNextLine();) {
            String[] words = lines.nextLine().split(" "); // TOPIC BODY [KEY]
            var message = new Message(words[0], words[1].getBytes());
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
        producer.shutdown();
    }
}
