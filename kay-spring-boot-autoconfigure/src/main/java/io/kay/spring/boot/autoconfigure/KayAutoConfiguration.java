package io.kay.spring.boot.autoconfigure;

import java.nio.file.Path;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.InitializingBean;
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
import io.kay.api.Internal;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.inspect.Inspector;
import io.kay.parking.ParkedMessages;
import io.kay.remote.DomainStore;
import io.kay.spring.boot.caller.CallerHolders;
import io.kay.transaction.Transactions;

/**
 * Auto-configuration for an {@link ActorSystem} with the actor types found in the application's packages. It backs off
 * if the application defines an actor system bean. If that bean is an {@link Engine}, it is still started and stopped
 * with the application.
 */
@AutoConfiguration
@EnableConfigurationProperties(KayProperties.class)
@Import(ActorsRegistrar.class)
@Internal
public final class KayAutoConfiguration {

    /** Injected beans are destroyed after it. */
    static final String SYSTEM_BEAN_NAME = "kayActorSystem";

    KayAutoConfiguration() {}

    @Bean
    IgnoredSettings kayIgnoredSettings(KayProperties properties, FixedSettings fixed, Environment environment,
            ConfigurableListableBeanFactory beanFactory) {
        return new IgnoredSettings(properties, fixed, environment, beanFactory);
    }

    @Bean
    InitializingBean kayCallerHolders() {
        return CallerHolders::install;
    }

    @Bean
    ApplicationChecks kayApplicationChecks(ConfigurableListableBeanFactory beanFactory) {
        return new ApplicationChecks(beanFactory);
    }

    @Bean
    @Lazy
    ActorSystemFactory kayActorSystemFactory(KayProperties properties, ActorTypeClasses types,
            ConfigurableListableBeanFactory beanFactory, ObjectProvider<ActorSystemBuilderCustomizer> customizers,
            IgnoredSettings ignored) {
        ignored.checkBeforeBuilding();
        Environment environment = beanFactory.getBean(Environment.class);
        StateReset.requireDirectory(environment);
        boolean pages = Switches.isOn(environment, "kay.browser.enabled");
        return new ActorSystemFactory(properties, types, pages, beanFactory, customizers);
    }

    @Bean(name = SYSTEM_BEAN_NAME, destroyMethod = "close")
    @ConditionalOnMissingBean(ActorSystem.class)
    Engine kayActorSystem(ActorSystemFactory factory, KayProperties properties, @Nullable DomainStore store,
            @Nullable SimulatedSystem simulated, IgnoredSettings ignored) {
        if (simulated != null) {
            return simulated.build(() -> factory.builder(null));
        }
        ActorSystemBuilder builder = store == null ? factory.builder(properties.snapshot().directory())
                : factory.builder(Path.of("")).store(store); // a store replaces the directory with its cache
        ignored.checkSingle(builder);
        if (properties.snapshot().dryRun()) {
            throw new DryRunException(builder.dryRun());
        }
        return factory.build(builder);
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
    @ConditionalOnMissingBean
    Transactions kayTransactions(Engine engine) {
        return engine.transactions();
    }

    @Bean
    @ConditionalOnBean(Engine.class)
    @ConditionalOnMissingBean(name = "kayLifecycle")
    ActorSystemLifecycle kayLifecycle(Engine engine, Inspector inspector, KayProperties properties) {
        return new ActorSystemLifecycle(engine, inspector, properties.shutdown().drainTimeout());
    }

    /** Not in a {@code @KayTest}, where its thread would take a simulated crash for the end of the application. */
    @Bean
    @ConditionalOnBean(Engine.class)
    @ConditionalOnMissingBean({Probes.class, SimulatedSystem.class})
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
