package sidestep;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.spring.annotation.ExtRocketMQTemplateConfiguration;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.junit.After;
import org.junit.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Starts a Spring application that has nothing of sidestep but the jar on its class path. */
public class StarterTest {
    @EnableAutoConfiguration
    @Import(Extra.class)
    static class TwoTemplates {
        @Bean
        MeterRegistry registry() {
            return new SimpleMeterRegistry();
        }
    }

    @ExtRocketMQTemplateConfiguration(
            nameServer = "${rocketmq.name-server}", group = "extra", sendMessageTimeout = 60_000)
    static class Extra extends RocketMQTemplate {}

    @EnableAutoConfiguration
    static class OwnProducers {
        @Bean
        DefaultMQProducer first() {
            return new DefaultMQProducer("first");
        }

        @Bean
        DefaultMQProducer second() {
            return new DefaultMQProducer("second");
        }
    }

    private final FakeServer nameServer = new FakeServer("names");
    private final FakeServer a = new FakeServer("a"), b = new FakeServer("b");

    public StarterTest() throws IOException {
        nameServer.route("T", false, a, b);
    }

    @After
    public void stop() throws Exception {
        nameServer.close();
        a.close();
        b.close();
    }

    private ConfigurableApplicationContext start(Class<?> application, String... more) {
        return new SpringApplicationBuilder(application)
                .properties("spring.main.banner-mode=off", "logging.level.root=error",
                        "rocketmq.name-server=" + nameServer.address(), "rocketmq.producer.group=g")
                .properties(more)
                .run();
    }

    /** Whether each producer has the rule: the beans first, and then those of the templates. */
    @SuppressWarnings("deprecation") // the only way to the strategy
    private String haveTheRule(Class<?> application, String... more) {
        try (ConfigurableApplicationContext context = start(application, more)) {
            List<DefaultMQProducer> all =
                    new ArrayList<>(context.getBeansOfType(DefaultMQProducer.class).values());
            for (RocketMQTemplate template :
                    context.getBeansOfType(RocketMQTemplate.class).values())
                if (template.getProducer() != null) all.add(template.getProducer());
            List<Boolean> found = new ArrayList<>();
            for (DefaultMQProducer one : all)
                found.add(one.getDefaultMQProducerImpl().getMqFaultStrategy() instanceof Strategy);
            return found.toString();
        }
    }

    @Test
    public void everyProducerGetsTheRule() {
        assertEquals("[true, true, true]", haveTheRule(TwoTemplates.class));
        assertEquals("[true, true]", haveTheRule(OwnProducers.class));
    }

    @Test
    public void aPropertyTurnsTheStarterOff() {
        assertEquals(
                "[false, false, false]", haveTheRule(TwoTemplates.class, "sidestep.enabled=false"));
    }

    @Test(timeout = 300_000)
    public void micrometerShowsAnIsolatedBroker() throws InterruptedException {
        try (ConfigurableApplicationContext context = start(TwoTemplates.class)) {
            MeterRegistry registry = context.getBean(MeterRegistry.class);
            a.code = 14;
            for (Gauge isolated = null; isolated == null || isolated.value() == 0;) {
                context.getBean(Extra.class).syncSend("T", "x");
                Thread.sleep(20);
                isolated = registry.find("sidestep.broker.isolated").tag("broker", "a").gauge();
            }
            for (String name : new String[] {"attempts", "retries", "failed.attempts"})
                assertTrue(name,
                        registry.get("sidestep." + name)
                                        .tag("template", Extra.class.getName())
                                        .functionCounter()
                                        .count()
                                >= 1);
        }
    }
}
