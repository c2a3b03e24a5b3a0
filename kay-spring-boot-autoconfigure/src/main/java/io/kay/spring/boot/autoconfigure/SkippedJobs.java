package io.kay.spring.boot.autoconfigure;

import java.lang.reflect.Modifier;

import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.CommandLineRunner;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/** Keeps a read-only start from calling the application's runners and its {@code @Scheduled} methods. No property does that. */
final class SkippedJobs implements BeanDefinitionRegistryPostProcessor, BeanPostProcessor {

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        String scheduler = TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;
        if (registry.containsBeanDefinition(scheduler)) {
            registry.removeBeanDefinition(scheduler);
        }
    }

    /** A runner may also be a service that other beans need, so only its one method is left out. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!(bean instanceof ApplicationRunner || bean instanceof CommandLineRunner)) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(!Modifier.isFinal(bean.getClass().getModifiers()));
        proxy.addAdvice((MethodInterceptor) call -> {
            boolean isRun = call.getMethod().getName().equals("run") && call.getMethod().getReturnType() == void.class;
            return isRun ? Void.TYPE : call.proceed(); // The proxy drops the result of a void method.
        });
        return proxy.getProxy();
    }
}
