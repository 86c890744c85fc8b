package sidestep.spring;

import io.micrometer.core.instrument.MeterRegistry;
import org.apache.rocketmq.spring.autoconfigure.RocketMQAutoConfiguration;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Calls Sidestep.install() for the producers of the application. The property
 * {@code sidestep.enabled=false} turns this off.
 */
@AutoConfiguration(after = RocketMQAutoConfiguration.class)
@ConditionalOnClass(RocketMQTemplate.class)
@ConditionalOnProperty(name = "sidestep.enabled", matchIfMissing = true)
public class SidestepAutoConfiguration {
    @Bean
    static Installer sidestepInstaller(ListableBeanFactory beans) {
        return new Installer(beans);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterRegistry.class)
    static class WithMicrometer {
        @Bean
        ProducerMetrics sidestepMetrics(
                Installer installer, ObjectProvider<MeterRegistry> registry) {
            return new ProducerMetrics(installer, registry);
        }
    }
}
