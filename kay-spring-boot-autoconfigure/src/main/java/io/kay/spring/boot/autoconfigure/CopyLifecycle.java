package io.kay.spring.boot.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.apache.commons.logging.LogFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;

/**
 * Starts only the lifecycle beans that a copy needs to answer requests. It lists those, not the harmful ones, as
 * any library, and the application itself, may have a bean that consumes production's messages or runs its jobs.
 */
final class CopyLifecycle extends DefaultLifecycleProcessor {

    /** The packages of kay, web servers, executors and connections. kay's own pollers know that they are on a copy. */
    private static final List<String> NEEDED = List.of("io.kay.spring.", "io.kay.events.", "org.springframework.boot.",
            "org.springframework.web.", "org.springframework.http.", "org.springframework.security.",
            "org.springframework.scheduling.concurrent.", "org.springframework.data.redis.connection.",
            "org.springframework.amqp.rabbit.connection.", "org.springframework.jms.connection.",
            "org.springframework.kafka.core.");

    private final ListableBeanFactory beans;

    CopyLifecycle(ListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        setTimeoutPerShutdownPhase(Binder.get(environment)
                .bindOrCreate("spring.lifecycle", LifecycleProperties.class)
                .getTimeoutPerShutdownPhase()
                .toMillis());
    }

    static boolean isNeeded(Class<?> type) {
        return classNames(type).anyMatch(name -> NEEDED.stream().anyMatch(name::startsWith));
    }

    /** Returns the names of a class and its superclasses. kay compares names, as it lacks these libraries. */
    static Stream<String> classNames(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass).map(Class::getName);
    }

    @Override
    public void onRefresh() {
        Set<String> skipped = new TreeSet<>(super.getLifecycleBeans().keySet());
        skipped.removeAll(getLifecycleBeans().keySet());
        if (!skipped.isEmpty()) {
            LogFactory.getLog(CopyLifecycle.class).info("kay.read-only does not start the beans " + skipped);
        }
        removeStartListeners();
        super.onRefresh();
    }

    /** A bean that runs already stays, so that it is stopped at the end. */
    @Override
    protected Map<String, Lifecycle> getLifecycleBeans() {
        Map<String, Lifecycle> all = super.getLifecycleBeans();
        all.values().removeIf(bean -> !isNeeded(AopUtils.getTargetClass(bean)) && !bean.isRunning());
        return all;
    }

    /** A bean that listens for the end of the start is a runner in another form. */
    private void removeStartListeners() {
        ApplicationEventMulticaster events = beans.getBean(
                AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME, ApplicationEventMulticaster.class);
        events.removeApplicationListeners(listener -> listener instanceof ApplicationListenerMethodAdapter method
                && !isNeeded(method.getTargetMethod().getDeclaringClass()) && awaitsStart(method::supportsEventType));
        for (Class<?> event : List.of(ApplicationStartedEvent.class, ApplicationReadyEvent.class)) {
            for (String name : beans
                    .getBeanNamesForType(ResolvableType.forClassWithGenerics(ApplicationListener.class, event))) {
                ApplicationListener<?> listener = beans.getBean(name, ApplicationListener.class);
                if (!isNeeded(AopUtils.getTargetClass(listener))) {
                    events.removeApplicationListener(listener);
                    events.removeApplicationListenerBean(name);
                }
            }
        }
    }

    private static boolean awaitsStart(Predicate<ResolvableType> listensTo) {
        return Stream.of(ApplicationStartedEvent.class, ApplicationReadyEvent.class)
                .map(ResolvableType::forClass)
                .anyMatch(listensTo) && !listensTo.test(ResolvableType.forClass(ApplicationEvent.class));
    }
}
