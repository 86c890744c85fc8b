package sidestep.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.apache.rocketmq.common.ThreadFactoryImpl;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import sidestep.Statistics;
import sidestep.StrictProducer;

/** Gives Micrometer the statistics of each template. It starts after all producers are replaced. */
final class ProducerMetrics implements SmartLifecycle {
    private final ListableBeanFactory beans;
    private final ObjectProvider<MeterRegistry> registries;
    private volatile ScheduledExecutorService updates;

    ProducerMetrics(ListableBeanFactory beans, ObjectProvider<MeterRegistry> registries) {
        this.beans = beans;
        this.registries = registries;
    }

    @Override
    public void start() {
        MeterRegistry registry = registries.getIfUnique();
        if (registry == null) return;
        updates = Executors.newSingleThreadScheduledExecutor(
                new ThreadFactoryImpl("sidestep-metrics-", true));
        beans.getBeansOfType(RocketMQTemplate.class).forEach((name, template) -> {
            if (template.getProducer() instanceof StrictProducer)
                register((StrictProducer) template.getProducer(), Tags.of("template", name),
                        registry);
        });
    }

    @Override
    public void stop() {
        updates.shutdown();
        updates = null;
    }

    @Override
    public boolean isRunning() {
        return updates != null;
    }

    private void register(StrictProducer producer, Tags tags, MeterRegistry registry) {
        count("attempts", Statistics::getAttempts, producer).tags(tags).register(registry);
        count("retries", Statistics::getRetries, producer).tags(tags).register(registry);
        count("second.copies", Statistics::getSecondCopies, producer).tags(tags).register(registry);
        count("failed.attempts", Statistics::getFailedAttempts, producer)
                .tags(tags)
                .register(registry);
        count("failures", Statistics::getFailures, producer).tags(tags).register(registry);
        // Brokers come and go, and Micrometer needs a gauge for each.
        MultiGauge isolated =
                MultiGauge.builder("sidestep.broker.isolated").tags(tags).register(registry);
        updates.scheduleAtFixedRate(
                () -> isolated.register(rowsOf(producer)), 0, 1, TimeUnit.SECONDS);
    }

    private static FunctionCounter.Builder<StrictProducer> count(
            String name, ToDoubleFunction<Statistics> counter, StrictProducer producer) {
        return FunctionCounter.builder(
                "sidestep." + name, producer, own -> counter.applyAsDouble(own.statistics()));
    }

    private static List<MultiGauge.Row<?>> rowsOf(StrictProducer producer) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        for (String name : producer.statistics().getBrokers().keySet()) {
            rows.add(MultiGauge.Row.of(Tags.of("broker", name), producer, own -> {
                Statistics.Broker broker = own.statistics().getBrokers().get(name);
                return broker != null && broker.isIsolated() ? 1 : 0;
            }));
        }
        return rows;
    }
}
