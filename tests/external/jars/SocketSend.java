import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendCallback;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;

/**
 * For each line `NAME_SERVER MODE`, sends one message with a new producer of the unchanged jars.
 * Prints the result and the health of the broker a. See transport.cpp.
 */
@SuppressWarnings("deprecation") // getDefaultMQProducerImpl, in some releases
final class SocketSend {
    public static void main(String[] arguments) throws Exception {
        for (Scanner in = new Scanner(System.in, "UTF-8"); in.hasNext();) {
            DefaultMQProducer producer = new DefaultMQProducer("sidestep");
            producer.setNamesrvAddr(in.next());
            producer.setVipChannelEnabled(false);
            producer.setSendLatencyFaultEnable(true);
            producer.start();
            String result = send(producer, in.next());
            System.out.println(result + ", " + health(producer));
            producer.shutdown();
        }
        System.exit(0);
    }

    private static String send(DefaultMQProducer producer, String mode) throws Exception {
        Message message = new Message("T", new byte[1]);
        if (mode.equals("sync")) {
            return ScriptedSend.send(producer, message, mode, null, error -> {});
        }
        CompletableFuture<String> result = new CompletableFuture<>();
        SendCallback callback = new SendCallback() {
            @Override
            public void onSuccess(SendResult stored) {
                result.complete("stored");
            }

            @Override
            public void onException(Throwable error) {
                result.complete("failed");
            }
        };
        if (mode.equals("async")) {
            producer.send(message, callback);
        } else {
            producer.send(message, new MessageQueue("T", "a", 0), callback);
        }
        return result.get();
    }

    private static String health(DefaultMQProducer producer) {
        Object strategy = Reflect.field(producer.getDefaultMQProducerImpl(), "mqFaultStrategy");
        String item = Adapter.faultItem(strategy, "a", System.currentTimeMillis());
        if (item.equals("none")) {
            return "no update";
        }
        if (item.endsWith("reachable 0")) {
            return "unreachable";
        }
        return item.contains("isolation 0") ? "available" : "isolated";
    }
}
