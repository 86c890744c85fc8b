package sidestep;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.beans.PropertyDescriptor;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.LocalTransactionState;
import org.apache.rocketmq.client.trace.AsyncTraceDispatcher;
import org.apache.rocketmq.spring.annotation.ExtRocketMQTemplateConfiguration;
import org.apache.rocketmq.spring.annotation.RocketMQTransactionListener;
import org.apache.rocketmq.spring.core.RocketMQLocalTransactionListener;
import org.apache.rocketmq.spring.core.RocketMQLocalTransactionState;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.junit.After;
import org.junit.Test;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.messaging.Message;
import org.springframework.messaging.support.MessageBuilder;

/** Starts Spring applications that have nothing of sidestep but the jar on their class path. */
public class StarterTest {
    @EnableAutoConfiguration
    @Import({Extra.class, Listener.class})
    static class TwoTemplates {
        @Bean
        MeterRegistry registry() {
            return new SimpleMeterRegistry();
        }
    }

    @ExtRocketMQTemplateConfiguration(nameServer = "${rocketmq.name-server}", group = "extra",
            sendMessageTimeout = 7000, accessKey = "other", secretKey = "secret")
    static class Extra extends RocketMQTemplate {}

    @RocketMQTransactionListener
    static class Listener implements RocketMQLocalTransactionListener {
        @Override
        public RocketMQLocalTransactionState executeLocalTransaction(
                Message message, Object argument) {
            return RocketMQLocalTransactionState.COMMIT;
        }

        @Override
        public RocketMQLocalTransactionState checkLocalTransaction(Message message) {
            return RocketMQLocalTransactionState.COMMIT;
        }
    }

    @EnableAutoConfiguration
    static class OwnProducer {
        @Bean
        DefaultMQProducer defaultMQProducer(Environment environment) {
            DefaultMQProducer producer = new DefaultMQProducer("own");
            producer.setNamesrvAddr(environment.getProperty("rocketmq.name-server"));
            return producer;
        }
    }

    private final FakeServer nameServer = new FakeServer("names");
    private final FakeServer a = new FakeServer("a");
    private final FakeServer b = new FakeServer("b");

    public StarterTest() throws IOException {
        nameServer.route("T", a, b);
    }

    @After
    public void stop() throws IOException {
        nameServer.close();
        a.close();
        b.close();
    }

    private ConfigurableApplicationContext start(Class<?> application, String... more) {
        return new SpringApplicationBuilder(application)
                .properties("spring.main.banner-mode=off", "logging.level.root=error",
                        "rocketmq.name-server=" + nameServer.address(),
                        "rocketmq.access-channel=CLOUD", "rocketmq.producer.group=g",
                        "rocketmq.producer.send-message-timeout=9000",
                        "rocketmq.producer.access-key=key", "rocketmq.producer.secret-key=secret",
                        "rocketmq.producer.enable-msg-trace=true",
                        "rocketmq.producer.customized-trace-topic=Traces",
                        "rocketmq.producer.retry-next-server=true",
                        "rocketmq.producer.max-message-size=99999")
                .properties(more)
                .run();
    }

    /** The simple properties of each template's producer, and where its traces go. */
    private static Map<String, Object> settings(ConfigurableApplicationContext context) {
        Map<String, Object> all = new TreeMap<>();
        context.getBeansOfType(RocketMQTemplate.class).forEach((name, template) -> {
            BeanWrapperImpl producer = new BeanWrapperImpl(template.getProducer());
            for (PropertyDescriptor property :
                    new BeanWrapperImpl(DefaultMQProducer.class).getPropertyDescriptors()) {
                Class<?> type = property.getPropertyType();
                boolean isSimple = type.isPrimitive() || type.isEnum() || type == String.class;
                // The instance has a random name, and the dispatcher shows the traces.
                boolean isCompared =
                        !property.getName().matches("instanceName|enableTrace|traceTopic");
                if (isSimple && isCompared && property.getReadMethod() != null)
                    all.put(name + "." + property.getName(),
                            producer.getPropertyValue(property.getName()));
            }
            AsyncTraceDispatcher traces =
                    (AsyncTraceDispatcher) template.getProducer().getTraceDispatcher();
            all.put(name + ".traces", traces == null ? null : traces.getTraceTopicName());
        });
        return all;
    }

    @Test
    public void everyTemplateGetsTheRuleAndKeepsItsSettings() {
        Map<String, Object> plain;
        try (ConfigurableApplicationContext context =
                        start(TwoTemplates.class, "sidestep.enabled=false")) {
            plain = settings(context);
            for (RocketMQTemplate template :
                    context.getBeansOfType(RocketMQTemplate.class).values())
                assertFalse(template.getProducer() instanceof StrictProducer);
        }
        assertEquals("Traces", plain.get("rocketMQTemplate.traces"));
        try (ConfigurableApplicationContext context = start(TwoTemplates.class)) {
            assertEquals(plain, settings(context));
            for (RocketMQTemplate template :
                    context.getBeansOfType(RocketMQTemplate.class).values()) {
                assertTrue(template.getProducer() instanceof StrictProducer);
                a.messages.clear();
                while (a.messages.isEmpty()) template.syncSend("T", "x");
                Map<String, String> fields = a.messages.peek().getExtFields();
                assertEquals(template instanceof Extra ? "other" : "key", fields.get("AccessKey"));
                assertNotNull(fields.get("Signature"));
            }
            assertEquals(LocalTransactionState.COMMIT_MESSAGE,
                    context.getBean("rocketMQTemplate", RocketMQTemplate.class)
                            .sendMessageInTransaction(
                                    "T", MessageBuilder.withPayload("x").build(), null)
                            .getLocalTransactionState());
        }
    }

    @Test
    public void aProducerOfTheApplicationStays() {
        try (ConfigurableApplicationContext context = start(OwnProducer.class)) {
            assertSame(DefaultMQProducer.class,
                    context.getBean(RocketMQTemplate.class).getProducer().getClass());
        }
    }

    @Test
    public void micrometerShowsAnIsolatedBroker() throws InterruptedException {
        try (ConfigurableApplicationContext context = start(TwoTemplates.class)) {
            RocketMQTemplate template = context.getBean(Extra.class);
            for (int i = 0; i < 8; i++) template.syncSend("T", "x");
            a.messages.clear();
            a.code = FakeServer.SILENT;
            while (a.messages.isEmpty()) template.syncSend("T", "x");
            MeterRegistry registry = context.getBean(MeterRegistry.class);
            for (int i = 0;
                    i < 100 && registry.find("sidestep.broker.isolated").gauges().size() < 2; i++)
                Thread.sleep(100);
            assertEquals(1,
                    registry.get("sidestep.broker.isolated").tag("broker", "a").gauge().value(), 0);
            assertEquals(0,
                    registry.get("sidestep.broker.isolated").tag("broker", "b").gauge().value(), 0);
            assertEquals(1,
                    registry.get("sidestep.second.copies")
                            .tag("template", Extra.class.getName())
                            .functionCounter()
                            .count(),
                    0);
        }
    }
}
