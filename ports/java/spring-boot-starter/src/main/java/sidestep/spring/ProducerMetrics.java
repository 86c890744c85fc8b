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
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import sidestep.Sidestep;
import sidestep.Statistics;

/**
 * Gives Micrometer the statistics of each template. It starts after all templates have the rule.
 */
final class ProducerMetrics implements SmartLifecycle {
    private final Installer installer;
    private final ObjectProvider<MeterRegistry> registries;
    private volatile ScheduledExecutorService updates;

    ProducerMetrics(Installer installer, ObjectProvider<MeterRegistry> registries) {
        this.installer = installer;
        this.registries = registries;
    }

    @Override
    public void start() {
        MeterRegistry registry = registries.getIfUnique();
        if (registry == null) return;
        updates = Executors.newSingleThreadScheduledExecutor(
                new ThreadFactoryImpl("sidestep-metrics-", true));
        installer.templates.forEach(
                (name, sidestep) -> register(sidestep, Tags.of("template", name), registry));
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

    private void register(Sidestep sidestep, Tags tags, MeterRegistry registry) {
        count("attempts", Statistics::getAttempts, sidestep).tags(tags).register(registry);
        count("retries", Statistics::getRetries, sidestep).tags(tags).register(registry);
        count("failed.attempts", Statistics::getFailedAttempts, sidestep)
                .tags(tags)
                .register(registry);
        // Brokers come and go, and Micrometer needs a gauge for each.
        MultiGauge isolated =
                MultiGauge.builder("sidestep.broker.isolated").tags(tags).register(registry);
        updates.scheduleAtFixedRate(
                () -> isolated.register(rowsOf(sidestep)), 0, 1, TimeUnit.SECONDS);
    }

    private static FunctionCounter.Builder<Sidestep> count(
            String name, ToDoubleFunction<Statistics> counter, Sidestep sidestep) {
        return FunctionCounter.builder(
                "sidestep." + name, sidestep, own -> counter.applyAsDouble(own.statistics()));
    }

    private static List<MultiGauge.Row<?>> rowsOf(Sidestep sidestep) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        for (String name : sidestep.statistics().getBrokers().keySet()) {
            rows.add(MultiGauge.Row.of(Tags.of("broker", name), sidestep, own -> {
                Statistics.Broker broker = own.statistics().getBrokers().get(name);
                return broker != null && broker.isIsolated() ? 1 : 0;
            }));
        }
        return rows;
    }
}
