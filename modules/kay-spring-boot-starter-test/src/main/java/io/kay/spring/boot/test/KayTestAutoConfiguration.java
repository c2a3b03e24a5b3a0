package io.kay.spring.boot.test;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

import io.kay.api.Internal;
import io.kay.engine.Engine;
import io.kay.internal.extension.DeliveryFailures;
import io.kay.simulation.Simulation;
import io.kay.spring.boot.autoconfigure.ActorSystemBuilderCustomizer;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.test.ActorTestKit;

/** Auto-configuration that lets the test drive the actor system. Only for {@code @KayTest}. */
@AutoConfiguration(before = KayAutoConfiguration.class)
@Internal
public final class KayTestAutoConfiguration {

    static final String SEED_PROPERTY = "kay.test.seed";
    private static final String COMMITS_PROPERTY = "kay.test.commits";

    private static final int WORKERS = 3;

    KayTestAutoConfiguration() {}

    @Bean
    Simulation kaySimulation(Environment environment) {
        return Simulation.seeded(seed(environment));
    }

    private static long seed(Environment environment) {
        return environment.getProperty(SEED_PROPERTY, Long.class, 0L);
    }

    @Bean
    @Order(Ordered.LOWEST_PRECEDENCE)
    ActorSystemBuilderCustomizer kaySimulationCustomizer(Simulation simulation) {
        return simulation::drive;
    }

    /** Makes a run independent of the number of cores. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    ActorSystemBuilderCustomizer kaySimulatedWorkersCustomizer(Environment environment) {
        return builder -> builder.workers(environment.getProperty("kay.workers", Integer.class, WORKERS));
    }

    /** Disables persistence: a test neither restores the application's instances nor saves its own. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    ActorSystemBuilderCustomizer kayForgetfulCustomizer() {
        return builder -> builder.snapshots(null).commits(false);
    }

    @Bean
    SystemUnderTest kaySystemUnderTest(Simulation simulation, Environment environment) {
        return new SystemUnderTest(simulation, environment.getProperty(COMMITS_PROPERTY, Boolean.class, false),
                environment);
    }

    @Bean
    DeliveryFailures kayDeliveryFailures(SystemUnderTest system) {
        return system::deliveryFailed;
    }

    @Bean
    ActorTestKit actorTestKit(Engine engine, SystemUnderTest system, Environment environment) {
        return system.kit(engine, seed(environment));
    }
}
