import java.util.Scanner;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.Message;

/** Sync sends for `sidestep check`. The client reads NAMESRV_ADDR by itself. */
public class SendSync {
    public static void main(String[] arguments) throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer("check");
        sidestep.Sidestep.install(producer);
        producer.start();
        for (Scanner in = new Scanner(System.in); in.hasNextLine();) {
            String[] words = in.nextLine().split(" ");
            Message message = new Message(words[0], words[1].getBytes());
            try {
                if (words.length > 2)
                    producer.send(message, new SelectMessageQueueByHash(), words[2]);
                else
                    producer.send(message);
                System.out.println("ok " + words[1]);
            } catch (Exception e) {
                System.out.println("error " + words[1] + " " + e);
            }
        }
        producer.shutdown();
    }
}
