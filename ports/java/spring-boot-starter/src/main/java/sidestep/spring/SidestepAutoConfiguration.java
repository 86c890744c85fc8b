package sidestep.spring;

import io.micrometer.core.instrument.MeterRegistry;
import org.apache.rocketmq.spring.autoconfigure.RocketMQAutoConfiguration;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Gives every RocketMQTemplate a StrictProducer with the settings that rocketmq-spring has made.
 * The property {@code sidestep.enabled=false} turns this off.
 */
@AutoConfiguration(after = RocketMQAutoConfiguration.class)
@ConditionalOnClass(RocketMQTemplate.class)
@ConditionalOnProperty(name = "sidestep.enabled", matchIfMissing = true)
public class SidestepAutoConfiguration {
    @Bean
    static ProducerReplacer sidestepProducerReplacer(ConfigurableListableBeanFactory beans) {
        return new ProducerReplacer(beans);
    }

    /**
     * Spring calls such beans in the order of their definitions. So rocketmq-spring has made the
     * producers of the extra templates by now.
     */
    @Bean
    SmartInitializingSingleton sidestepExtraTemplates(ProducerReplacer replacer) {
        return replacer::replaceInExtraTemplates;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterRegistry.class)
    static class WithMicrometer {
        @Bean
        ProducerMetrics sidestepMetrics(
                ListableBeanFactory beans, ObjectProvider<MeterRegistry> registry) {
            return new ProducerMetrics(beans, registry);
        }
    }
}
