package io.kay.spring.boot.autoconfigure;

import java.util.regex.Pattern;

import org.aopalliance.intercept.MethodInterceptor;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/** Holds back the listener containers of a copy that are started by other means than {@link CopyLifecycle}. */
final class SkippedConsumers implements BeanPostProcessor, ApplicationListener<ApplicationEvent> {

    private static final Pattern REGISTRY =
            Pattern.compile("org\\.springframework\\..*(Listener|Reader)EndpointRegistry");
    private static final String KAFKA_STARTS = "org.springframework.kafka.event.ConsumerStartingEvent";

    /** The registries of Kafka, RabbitMQ, JMS and Pulsar start the listener of a lazy bean as soon as they get it. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (CopyLifecycle.classNames(bean.getClass()).noneMatch(REGISTRY.asMatchPredicate())) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true);
        proxy.addAdvice((MethodInterceptor) call -> {
            String method = call.getMethod().getName();
            if (method.startsWith("register") && call.getArguments().length == 3) {
                call.getArguments()[2] = false; // This is the parameter startImmediately.
            }
            return method.equals("start") ? Void.TYPE : call.proceed();
        });
        return proxy.getProxy();
    }

    /** A consumer of Kafka publishes this event on its own thread, before the first poll makes it join its group. */
    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        if (event.getClass().getName().equals(KAFKA_STARTS) && event.getSource() instanceof SmartLifecycle container) {
            LogFactory.getLog(SkippedConsumers.class).info("kay.read-only stops " + container);
            container.stop(() -> {});
        }
    }
}
