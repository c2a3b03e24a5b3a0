package io.kay.spring.boot.autoconfigure;

import java.nio.file.Path;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

import io.kay.ActorSystem;
import io.kay.PanicListener;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.inspect.Inspector;
import io.kay.parking.ParkedMessages;
import io.kay.remote.DomainStore;

/**
 * Auto-configuration for an {@link ActorSystem} with the actor types found in the application's packages. It backs off
 * if the application defines an actor system bean. If that bean is an {@link Engine}, it is still started and stopped
 * with the application.
 *
 * <p>kay's other beans, such as its converters, back off in the same way. The context supplies the constructor
 * arguments of actor types when the workers start, so these arguments may themselves need the {@code ActorSystem}.
 * Instances are rows, not beans: an actor class is no component and has no scope.
 *
 * <h2>Warnings at the start</h2>
 *
 * <p>The start fails for a value out of range and for the name of an unknown actor type, and describes the property,
 * its value and the allowed values. It only warns, and says what to write, for these settings:
 * <ul>
 * <li>a duration or size without a unit, which means milliseconds or bytes; YAML reads {@code 1:30} as 90;
 * <li>an unresolved placeholder, and what only a shell would expand or strip, such as {@code ~/state},
 *     {@code $HOME/state}, quotes or a trailing space; all are taken literally;
 * <li>an empty directory name, which counts as not set;
 * <li>a misspelt property or environment variable, and a property that needs another one; these have no effect.
 * </ul>
 *
 * <p>{@code enabled: false} switches a feature off without a warning about its other properties. A variable is not
 * reported if it fills a placeholder, describes a Kubernetes service, or begins like no property, as {@code KAY_HOME}
 * does. The start also warns if it finds no actor type, an empty snapshot directory outside a cluster, or a second
 * system of the same domain in the process.
 *
 * <h2>Closing</h2>
 *
 * <p>The context may be closed, and {@code System.exit} or {@code SpringApplication.exit} called, from anywhere: a
 * continuation, a {@code PanicListener} or offloaded work. Closing blocks until the system has stopped. Only a handler
 * cannot wait for that, because stopping waits for the handler. kay then logs a warning, and another thread stops the
 * system as soon as the handler has returned. The JVM does not exit before that. It is best to leave such a decision to
 * a thread of the application.
 *
 * <p>Several contexts in one JVM work, and so do restarts by DevTools. The systems of a JVM share only a little static
 * state, such as the domain numbers in use, the locked directories, the directives given to the JIT, and whether a
 * cluster has rehearsed a move.
 */
@AutoConfiguration
@EnableConfigurationProperties(KayProperties.class)
@Import(ActorsRegistrar.class)
public final class KayAutoConfiguration {

    /** Injected beans are destroyed after it. */
    static final String SYSTEM_BEAN_NAME = "kayActorSystem";

    KayAutoConfiguration() {}

    @Bean
    @Lazy
    ActorSystemFactory kayActorSystemFactory(KayProperties properties, ActorTypeClasses types,
            ConfigurableListableBeanFactory beanFactory, ObjectProvider<ActorSystemBuilderCustomizer> customizers) {
        Environment environment = beanFactory.getBean(Environment.class);
        PropertyWarnings.log(environment, properties);
        MachineProperty.check(properties, environment);
        boolean pages = environment.getProperty("kay.browser.enabled", Boolean.class, false);
        return new ActorSystemFactory(properties, types, pages, beanFactory, customizers);
    }

    @Bean(name = SYSTEM_BEAN_NAME, destroyMethod = "close")
    @ConditionalOnMissingBean(ActorSystem.class)
    Engine kayActorSystem(ActorSystemFactory factory, KayProperties properties, @Nullable DomainStore store) {
        ActorSystemBuilder builder = store == null ? factory.builder(properties.snapshot().directory())
                : factory.builder(Path.of("")).store(store); // a store replaces the directory with its cache
        if (properties.snapshot().dryRun()) {
            throw new DryRunException(builder.dryRun());
        }
        return builder.buildUnclaimed();
    }

    @Bean
    @ConditionalOnBean(Engine.class)
    @ConditionalOnMissingBean
    Inspector kayInspector(Engine engine) {
        return engine.inspector();
    }

    @Bean
    @ConditionalOnBean(Engine.class)
    @ConditionalOnMissingBean
    ParkedMessages kayParkedMessages(Engine engine) {
        return engine.parked();
    }

    @Bean
    @ConditionalOnBean(Engine.class)
    @ConditionalOnMissingBean(name = "kayLifecycle")
    ActorSystemLifecycle kayLifecycle(Engine engine, Inspector inspector, KayProperties properties) {
        return new ActorSystemLifecycle(engine, inspector, properties.shutdown().drainTimeout());
    }

    @Bean
    @ConditionalOnBean(Engine.class)
    @ConditionalOnMissingBean
    Probes kayProbes(Engine engine, ApplicationEventPublisher events,
            ObjectProvider<ApplicationAvailability> availability) {
        return new Probes(engine::whyNotServing, engine::whyEnded,
                availability.getIfAvailable(ApplicationAvailabilityBean::new), events);
    }

    @Bean
    @ConditionalOnBean(Engine.class)
    RunningTasks kayRunningTasks(ConfigurableListableBeanFactory beanFactory, Environment environment) {
        return new RunningTasks(beanFactory, environment);
    }

    @Bean
    @ConditionalOnBean(DeadLetterListener.class)
    @Order(Ordered.HIGHEST_PRECEDENCE)
    DeadLetterListeners kayDeadLetterListeners(ObjectProvider<DeadLetterListener> listeners) {
        return new DeadLetterListeners(listeners);
    }

    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    PanicListeners kayPanicListeners(ObjectProvider<PanicListener> listeners) {
        return new PanicListeners(listeners);
    }
}
