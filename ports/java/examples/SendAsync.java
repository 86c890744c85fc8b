import java.util.Scanner;
import org.apache.rocketmq.client.producer.*;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.Message;

/** Async sends for `sidestep check`. The client reads NAMESRV_ADDR by itself. */
public class SendAsync {
    public static void main(String[] arguments) throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer("check");
        sidestep.Sidestep.install(producer);
        producer.start();
        for (Scanner in = new Scanner(System.in); in.hasNextLine();) {
            String[] words = in.nextLine().split(" ");
            Message message = new Message(words[0], words[1].getBytes());
            SendCallback print = new SendCallback() {
                public void onSuccess(SendResult result) {
                    System.out.println("ok " + words[1]);
                }
                public void onException(Throwable e) {
                    System.out.println("error " + words[1] + " " + e);
                }
            };
            if (words.length > 2)
                producer.send(message, new SelectMessageQueueByHash(), words[2], print);
            else
                producer.send(message, print);
        }
        producer.shutdown();
    }
}
