import java.util.List;
import java.util.Scanner;
import org.apache.rocketmq.client.producer.*;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.Message;

public class Main {
    record Report(String body) implements SendCallback {
        public void onSuccess(SendResult result) {
            System.out.println("ok " + body);
        }
        public void onException(Throwable error) {
            System.out.println("error " + body + " " + error);
        }
    }

    public static void main(String[] arguments) throws Exception {
        boolean tuned = List.of(arguments).contains("--tuned");
        if (tuned) {
            System.setProperty("com.rocketmq.remoting.client.connect.timeout", "500");
            System.setProperty("com.rocketmq.startDetectorEnable", "true"); // 4.x has no setter
        }
        var producer = new DefaultMQProducer("example");
        producer.setNamesrvAddr(System.getenv("NAMESRV_ADDR"));
        if (tuned) producer.setSendLatencyFaultEnable(true);
        producer.start();
        for (var lines = new Scanner(System.in); lines.hasNextLine();) {
            String[] words = lines.nextLine().split(" "); // TOPIC BODY [KEY]
            var message = new Message(words[0], "TagA", "order-1", words[1].getBytes());
            message.putUserProperty("colour", "blue");
            if (words.length > 2)
                producer.send(
                        message, new SelectMessageQueueByHash(), words[2], new Report(words[1]));
            else
                producer.send(message, new Report(words[1]));
        }
        producer.shutdown();
    }
}
