package io.kay.spring.boot.autoconfigure;

import java.time.Duration;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.codec.ServerSentEvent;
import reactor.core.publisher.Flux;

import io.kay.ActorSystem;
import io.kay.api.Internal;
import io.kay.inspect.Inspector;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.reactive.ReactiveInspector;
import io.kay.sse.EventStreams;
import io.kay.subscription.Subscriptions;

/**
 * Auto-configuration for a {@link ReactiveActorSystem} and a {@link ReactiveInspector}, if Reactor is on the class
 * path. Workers then refuse to wait for a publisher: {@code Mono.block()} fails in a handler instead of stalling all
 * other actors. With Spring's web support, there are also {@link EventStreams}.
 */
@AutoConfiguration(after = KayAutoConfiguration.class)
@ConditionalOnClass(Flux.class)
@Internal
public final class KayReactiveAutoConfiguration {

    KayReactiveAutoConfiguration() {}

    @Bean
    @ConditionalOnSingleCandidate(ActorSystem.class)
    @ConditionalOnMissingBean
    ReactiveActorSystem kayReactiveActorSystem(ActorSystem system) {
        return new ReactiveActorSystem(system);
    }

    /** A graceful shutdown waits for open responses, and one that streams a subscription would never end by itself. */
    @Bean
    @ConditionalOnSingleCandidate(ActorSystem.class)
    ApplicationListener<ContextClosedEvent> kaySubscriptionsEnder(ActorSystem system, ApplicationContext context) {
        return closed -> {
            if (closed.getApplicationContext().equals(context) && system instanceof Subscriptions.Provider provider) {
                provider.endSubscriptions();
            }
        };
    }

    @Bean
    @ConditionalOnSingleCandidate(Inspector.class)
    @ConditionalOnMissingBean
    ReactiveInspector kayReactiveInspector(Inspector inspector) {
        return new ReactiveInspector(inspector);
    }

    @Bean
    @ConditionalOnMissingBean(name = "kayNonBlockingWorkersCustomizer")
    @Order(Ordered.HIGHEST_PRECEDENCE)
    ActorSystemBuilderCustomizer kayNonBlockingWorkersCustomizer() {
        return builder -> builder.threads(ReactiveActorSystem::nonBlockingThread);
    }

    /** With Spring MVC or WebFlux. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ServerSentEvent.class)
    static class Web {

        @Bean
        @ConditionalOnMissingBean
        EventStreams kayEventStreams() {
            return new EventStreams(Duration.ofSeconds(5));
        }
    }
}
