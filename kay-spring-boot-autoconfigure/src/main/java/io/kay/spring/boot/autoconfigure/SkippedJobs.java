package io.kay.spring.boot.autoconfigure;

import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.stream.Stream;

import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/**
 * Keeps a start on a copy from running what no property switches off: runners, {@code @Scheduled} methods, lifecycle
 * beans, and migrations that the application declares as beans.
 */
final class SkippedJobs implements BeanDefinitionRegistryPostProcessor, MergedBeanDefinitionPostProcessor {

    /** The classes of beans that change a database or a broker by themselves, each with the property that allows it. */
    private static final Map<String, String> SWITCHES = Map.of(
            "liquibase.integration.spring.SpringLiquibase", "shouldRun",
            "org.springframework.jdbc.datasource.init.DataSourceInitializer", "enabled",
            "org.springframework.kafka.core.KafkaAdmin", "autoCreate",
            "org.springframework.amqp.rabbit.core.RabbitAdmin", "autoStartup");
    /** Such classes that have no property for it, each with the method that makes the change. */
    private static final Map<String, String> METHODS =
            Map.of("org.springframework.pulsar.core.PulsarAdministration", "afterSingletonsInstantiated");

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        String lifecycle = AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME;
        Stream.of(TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME, lifecycle)
                .filter(registry::containsBeanDefinition)
                .forEach(registry::removeBeanDefinition);
        registry.registerBeanDefinition(lifecycle, new RootBeanDefinition(CopyLifecycle.class));
    }

    @Override
    public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String name) {
        boolean starts = "start".equals(definition.getInitMethodName()) && Lifecycle.class.isAssignableFrom(type)
                && !CopyLifecycle.isNeeded(type);
        if (starts || type.getName().equals("org.flywaydb.core.Flyway")) {
            definition.setInitMethodName(null);
        }
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        CopyLifecycle.classNames(bean.getClass())
                .flatMap(type -> Stream.ofNullable(SWITCHES.get(type)))
                .forEach(property -> new BeanWrapperImpl(bean).setPropertyValue(property, false));
        return bean;
    }

    /** A runner may also be a service that other beans need, so only its one method is left out. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof ApplicationRunner || bean instanceof CommandLineRunner) {
            return without("run", bean);
        }
        String method = METHODS.get(bean.getClass().getName());
        return method == null ? bean : without(method, bean);
    }

    private static Object without(String method, Object bean) {
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(!Modifier.isFinal(bean.getClass().getModifiers()));
        proxy.addAdvice((MethodInterceptor) call -> {
            boolean skips = call.getMethod().getName().equals(method) && call.getMethod().getReturnType() == void.class;
            return skips ? Void.TYPE : call.proceed(); // The proxy drops the result of a void method.
        });
        return proxy.getProxy();
    }
}
