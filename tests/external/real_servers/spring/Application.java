import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.messaging.MessagingException;

/**
 * Sends through RocketMQTemplate, with the starter of docs/java.md. It talks
 * to java_port.py as `Measure trouble` does.
 */
@EnableAutoConfiguration
public class Application {
    public static void main(String[] arguments) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1); // the client's threads would go on
        });
        RocketMQTemplate template =
                SpringApplication.run(Application.class, arguments).getBean(RocketMQTemplate.class);
        String topic = arguments[0];
        for (int i = 0; i < 24; i++) {
            try {
                template.syncSend(topic, "warm-up", 30_000);
            } catch (MessagingException e) {
                // on a busy machine, the first route queries of a new process time out
                if (i >= 8) throw e;
            }
        }
        System.out.println("ready");
        int sent = 0, failed = 0, slow = 0;
        for (; System.in.available() == 0; sent++, Thread.sleep(10)) {
            long start = System.nanoTime();
            try {
                template.syncSend(topic, "hello");
            } catch (MessagingException e) {
                failed++;
            }
            if (System.nanoTime() - start > 500_000_000) slow++;
        }
        Object strategy = template.getProducer().getDefaultMQProducerImpl().getMqFaultStrategy();
        String name = strategy.getClass().getName().startsWith("sidestep.") ? "sidestep" : "plain";
        System.out.println("sync\t" + name + " in Spring\t" + sent + "\t" + failed + "\t" + slow);
        System.exit(0);
    }
}
