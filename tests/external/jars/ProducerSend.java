import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.EventExecutorGroup;
import java.util.Collections;
import java.util.Random;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.client.hook.SendMessageContext;
import org.apache.rocketmq.client.hook.SendMessageHook;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.SendResult;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;

/** Sends with the unchanged jars, as the lines of producers.h say, and answers each line. */
@SuppressWarnings("deprecation") // getDefaultMQProducerImpl, in some releases
final class ProducerSend {
    public static void main(String[] arguments) throws Exception {
        DefaultMQProducer producer = null;
        for (Scanner in = new Scanner(System.in, "UTF-8"); in.hasNext();) {
            String command = in.next();
            if (command.equals("send")) {
                System.out.println(send(producer, in.next(), in.next(), in.next()));
            } else if (command.equals("burst")) {
                System.out.println(burst(producer, in.next(), in.nextInt()));
            } else {
                if (producer != null) {
                    producer.shutdown();
                }
                producer = start(in);
                System.out.println("started");
            }
        }
        System.exit(0);
    }

    /** start NAME_SERVER ISOLATES RETRIES RETRY_NOT_OK ATTEMPT_TIMEOUT POLL_INTERVAL RANDOM */
    private static DefaultMQProducer start(Scanner in) throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer("sidestep");
        producer.setNamesrvAddr(in.next());
        producer.setSendLatencyFaultEnable(in.nextInt() == 1);
        producer.setRetryTimesWhenSendFailed(in.nextInt());
        producer.setRetryAnotherBrokerWhenNotStoreOK(in.nextInt() == 1);
        int attemptTimeout = in.nextInt();
        if (attemptTimeout > 0) {
            Reflect.call(producer, "setSendMsgMaxTimeoutPerRequest", attemptTimeout);
        }
        // This file is compiled for each release, and the oldest lacks this method.
        Reflect.call(producer, "setPollNameServerInterval", in.nextInt());
        producer.setLatencyMax(new long[] {10_000}); // see settings_of() in producers.h
        producer.setNotAvailableDuration(new long[] {600_000});
        FieldUtils.writeField(producer.getDefaultMQProducerImpl(), "topicPublishInfoTable",
                tableWithRandomNumber(in.nextInt()), true);
        producer.start();
        producer.getDefaultMQProducerImpl().registerSendMessageHook(new AwaitClose(producer));
        return producer;
    }

    /**
     * Lets an attempt that has timed out end only when the client has dropped its connection.
     *
     * After a timeout, NettyRemotingClient.closeChannel() leaves the connection in its table, from
     * which a worker thread removes it later. If the next attempt at that broker comes first, it
     * takes this connection, and fails without a request. This race is in the table of differences
     * of spec/producer.md.
     */
    private static final class AwaitClose implements SendMessageHook {
        private final EventExecutorGroup workers;

        AwaitClose(DefaultMQProducer producer) {
            Object instance = Reflect.field(producer.getDefaultMQProducerImpl(), "mQClientFactory");
            Object api = Reflect.field(instance, "mQClientAPIImpl");
            Object client = Reflect.field(api, "remotingClient");
            workers = (EventExecutorGroup) Reflect.field(client, "defaultEventExecutorGroup");
        }

        @Override
        public String hookName() {
            return "AwaitClose";
        }

        @Override
        public void sendMessageBefore(SendMessageContext context) {}

        @Override
        public void sendMessageAfter(SendMessageContext context) {
            if (context.getException() instanceof RemotingTimeoutException) {
                // Each worker runs its tasks in order, and one of them already has the close.
                for (EventExecutor worker : workers) {
                    worker.submit(() -> {}).syncUninterruptibly();
                }
            }
        }
    }

    /** A table that makes the counter of each route start and restart at this number. */
    private static ConcurrentHashMap<String, TopicPublishInfo> tableWithRandomNumber(int number) {
        Random fixed = new Random() {
            @Override
            public int nextInt() {
                return number;
            }

            @Override
            public int nextInt(int bound) {
                return number;
            }
        };
        return new ConcurrentHashMap<>() {
            @Override
            public TopicPublishInfo put(String topic, TopicPublishInfo info) {
                try {
                    FieldUtils.writeField(info.getSendWhichQueue(), "random", fixed, true);
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException(e);
                }
                return super.put(topic, info);
            }
        };
    }

    /** burst TOPIC THREADS: each thread sends one message. Returns the number of failures. */
    private static int burst(DefaultMQProducer producer, String topic, int threads)
            throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        Callable<String> send = () -> send(producer, topic, "burst", "any");
        int failures = 0;
        for (Future<String> result : pool.invokeAll(Collections.nCopies(threads, send))) {
            failures += result.get().startsWith("stored ") ? 0 : 1;
        }
        pool.shutdown();
        return failures;
    }

    /** send TOPIC BODY WAY, where WAY is `any`, `named` for the queue b/1, or a sharding key. */
    private static String send(DefaultMQProducer producer, String topic, String body, String way) {
        Message message = new Message(topic, "paid", "k1 k2", body.getBytes());
        message.putUserProperty("colour", "red");
        try {
            SendResult result;
            if (way.equals("any")) {
                result = producer.send(message);
            } else if (way.equals("named")) {
                result = producer.send(message, new MessageQueue(message.getTopic(), "b", 1));
            } else {
                result = producer.send(message, new SelectMessageQueueByHash(), way);
            }
            MessageQueue queue = result.getMessageQueue();
            return ScriptedSend.nameOf(result) + " in " + queue.getBrokerName() + "/"
                    + queue.getQueueId() + " at " + result.getQueueOffset();
        } catch (Exception error) {
            return ScriptedSend.nameOf(error);
        }
    }
}
