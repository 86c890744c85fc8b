package sidestep.spring;

import java.util.Map;
import java.util.TreeMap;
import java.util.logging.Logger;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.spring.core.RocketMQTemplate;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import sidestep.Sidestep;

/** Gives the rule to each producer that is a bean, or that belongs to a template. */
final class Installer implements BeanPostProcessor, SmartInitializingSingleton {
    private static final Logger LOG = Logger.getLogger("sidestep");

    /** The rule of each template, by the name of the template's bean. */
    final Map<String, Sidestep> templates = new TreeMap<>();
    private final ListableBeanFactory beans;

    Installer(ListableBeanFactory beans) {
        this.beans = beans;
    }

    /** Other beans may send as soon as they have the producer. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof DefaultMQProducer) install(name, (DefaultMQProducer) bean);
        return bean;
    }

    /**
     * The producer of an extra template is no bean. rocketmq-spring has made it by now, because
     * Spring calls this method of the beans in the order of their definitions.
     */
    @Override
    public void afterSingletonsInstantiated() {
        beans.getBeansOfType(RocketMQTemplate.class).forEach((name, template) -> {
            if (template.getProducer() == null) return; // the template only receives
            Sidestep sidestep = install(name, template.getProducer());
            if (sidestep != null) templates.put(name, sidestep);
        });
    }

    /** Returns null if the producer does not fit. The application can still send then. */
    private static Sidestep install(String name, DefaultMQProducer producer) {
        try {
            Sidestep sidestep = Sidestep.install(producer);
            LOG.info(name + " chooses its queues by the rule strict.");
            return sidestep;
        } catch (UnsupportedOperationException e) {
            LOG.warning(name + " sends without sidestep: " + e.getMessage());
            return null;
        }
    }
}
