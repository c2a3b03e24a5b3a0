package io.kay.unique;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.function.SingletonSupplier;

import io.kay.ActorSystem;
import io.kay.api.Internal;
import io.kay.spring.boot.autoconfigure.ActorSystemBuilderCustomizer;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

/** Provides {@link Claims}, and adds their actor types if the application has a {@link Claimant}. */
@Internal
@AutoConfiguration(after = KayAutoConfiguration.class)
public final class KayUniqueAutoConfiguration {

    KayUniqueAutoConfiguration() {}

    /** It looks the system up late, so that a bean which actors depend on may use it. */
    @Bean
    @ConditionalOnMissingBean
    Claims kayClaims(ObjectProvider<ActorSystem> system) {
        return new Claims(SingletonSupplier.of(system::getObject)::obtain);
    }

    /** It comes last, as other customizers may add actor types. */
    @Bean
    @Order(Ordered.LOWEST_PRECEDENCE)
    ActorSystemBuilderCustomizer kayClaimTypes() {
        return builder -> {
            if (builder.actorTypes().stream().anyMatch(type -> Claimant.class.isAssignableFrom(type.type()))) {
                Claims.addTo(builder);
            }
        };
    }
}
