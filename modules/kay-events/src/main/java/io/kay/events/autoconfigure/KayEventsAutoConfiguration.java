package io.kay.events.autoconfigure;

import java.util.concurrent.atomic.AtomicBoolean;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

import io.kay.events.route.Destinations;
import io.kay.events.route.Routes;
import io.kay.events.route.Unheard;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.MadeBeans;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.LateCustomizer;

/** Connects {@code world.publish} to listeners and tasks. */
@AutoConfiguration(after = KayAutoConfiguration.class)
public final class KayEventsAutoConfiguration {

    KayEventsAutoConfiguration() {}

    @Bean
    static MadeBeans kayMadeBeans() {
        return new MadeBeans();
    }

    @Bean
    EventsRuntime kayEventsRuntime(ApplicationContext context) {
        return new EventsRuntime(context);
    }

    @Bean
    @Order(Ordered.LOWEST_PRECEDENCE)
    LateCustomizer kayEventRoutes(ObjectProvider<Destinations> destinations, EventsRuntime runtime,
            ConfigurableApplicationContext context) {
        // Each domain of a pod has a builder. A test slice leaves out beans on purpose.
        AtomicBoolean checked = new AtomicBoolean(runtime.host().slice());
        return builder -> {
            Routes routes = new Routes(builder.actorTypes(), destinations.orderedStream().toList(), runtime);
            if (!checked.getAndSet(true)) {
                new Unheard(context).check(routes);
            }
            builder.launcher().events(routes);
        };
    }
}
