package io.kay.events.runtime;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Checks the real class of each bean. Until a bean is made, only its declared type is known, and lazy beans, scoped
 * ones and the products of factories may be made long after the start. Any thread.
 */
public final class MadeBeans implements BeanPostProcessor, BeanFactoryAware {

    /** A bean, with the name under which the application gets it. */
    record Made(String name, Class<?> type) {}

    private @Nullable ConfigurableListableBeanFactory beans;
    private final Set<Made> passed = ConcurrentHashMap.newKeySet();
    private final List<Consumer<Made>> checks = new CopyOnWriteArrayList<>();

    public MadeBeans() {}

    /** To resolve a parameter of a post-processor, Spring would make the application's factory beans too early. */
    @Override
    public void setBeanFactory(BeanFactory factory) {
        this.beans = (ConfigurableListableBeanFactory) factory;
    }

    /** Applies a check to the beans so far, and to each later one, whose creation fails if the check throws. */
    void checkEach(Consumer<Made> check) {
        checks.add(check);
        passed.forEach(check);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        // Spring also initializes objects that are no beans, such as tests.
        if (beans != null && beans.containsBeanDefinition(name)) {
            String own = ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
            Made made = new Made(bean instanceof FactoryBean ? BeanFactory.FACTORY_BEAN_PREFIX + own : own,
                    AopProxyUtils.ultimateTargetClass(bean));
            if (!passed.contains(made)) {
                checks.forEach(check -> check.accept(made));
                passed.add(made);
            }
        }
        return bean;
    }
}
