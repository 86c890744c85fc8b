package sidestep.spring;

import java.util.logging.Logger;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.trace.AsyncTraceDispatcher;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.spring.annotation.ExtRocketMQTemplateConfiguration;
import org.apache.rocketmq.spring.autoconfigure.RocketMQAutoConfiguration;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanInitializationException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;
import sidestep.StrictProducer;

/** Replaces the producers that rocketmq-spring has made, and no others. */
final class ProducerReplacer implements BeanPostProcessor, PriorityOrdered {
    private static final Logger LOG = Logger.getLogger("sidestep");

    private final ConfigurableListableBeanFactory beans;

    ProducerReplacer(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /**
     * Other post-processors may add hooks, which can't be copied. They must get the new producer.
     */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** The producer of the default template is a bean, which the template starts later. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (!(bean instanceof DefaultMQProducer) || !beans.containsBeanDefinition(name))
            return bean;
        String factory = beans.getBeanDefinition(name).getFactoryBeanName();
        boolean isOfTheStarter = RocketMQAutoConfiguration.class.getName().equals(factory);
        return isOfTheStarter ? strictCopy((DefaultMQProducer) bean) : bean;
    }

    /** The producer of an extra template is no bean, and has already started. */
    void replaceInExtraTemplates() {
        beans.getBeansOfType(RocketMQTemplate.class).forEach((name, template) -> {
            DefaultMQProducer old = template.getProducer();
            if (old == null) return; // the template only receives
            if (beans.findAnnotationOnBean(name, ExtRocketMQTemplateConfiguration.class) != null)
                template.setProducer(restartedAsStrict(name, old));
            if (template.getProducer() instanceof StrictProducer)
                LOG.info(name + " sends by the rule strict.");
            else
                LOG.warning(name
                        + " keeps the producer that the application has built. For the rule"
                        + " strict, build a sidestep.StrictProducer there.");
        });
    }

    private static StrictProducer restartedAsStrict(String name, DefaultMQProducer old) {
        StrictProducer producer = strictCopy(old);
        old.shutdown(); // a client has only one producer of a group
        try {
            producer.start();
        } catch (MQClientException e) {
            throw new BeanInitializationException(
                    "The producer of " + name + " does not start.", e);
        }
        return producer;
    }

    @SuppressWarnings("deprecation") // the only way to the credentials
    private static StrictProducer strictCopy(DefaultMQProducer old) {
        // This field has no getter.
        RPCHook credentials = (RPCHook) new DirectFieldAccessor(old.getDefaultMQProducerImpl())
                                      .getPropertyValue("rpcHook");
        // rocketmq-spring turns traces on by a private field, and not by the property enableTrace.
        AsyncTraceDispatcher traces = (AsyncTraceDispatcher) old.getTraceDispatcher();
        StrictProducer producer = new StrictProducer(old.getProducerGroup(), credentials,
                traces != null, traces == null ? null : traces.getTraceTopicName());
        // The getters of the limits for batches return 0 before the start.
        BeanUtils.copyProperties(old, producer, "enableTrace", "traceTopic", "batchMaxDelayMs",
                "batchMaxBytes", "totalBatchMaxBytes");
        return producer;
    }
}
