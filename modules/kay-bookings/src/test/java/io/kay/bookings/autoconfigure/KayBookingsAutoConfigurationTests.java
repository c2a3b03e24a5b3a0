package io.kay.bookings.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.bookings.Section;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.spring.boot.autoconfigure.ActorSystemBuilderCustomizer;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

class KayBookingsAutoConfigurationTests {

    private final ApplicationContextRunner runner =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayBookingsAutoConfiguration.class));

    private static ActorSystemBuilder customized(ApplicationContext context, ActorSystemBuilder builder) {
        context.getBean(ActorSystemBuilderCustomizer.class).customize(builder);
        return builder;
    }

    @Test
    void withNothingToBookItAddsAndDemandsNothing() {
        runner.withPropertyValues("kay.cluster.enabled=true")
                .run(context -> assertThat(customized(context, new ActorSystemBuilder()).actorTypes()).isEmpty());
    }

    @Test
    void aTypeThatTheLastCustomizerAddsIsBookable() {
        ActorSystemBuilderCustomizer last = builder -> builder.actorType(Section.class);

        runner.withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withInitializer(context -> context.getBeanFactory().registerSingleton("library", last))
                .run(context -> assertThat(context.getBean(ActorSystem.class).types()).map(Actors::name)
                        .contains("Section", "KayBooking"));
    }

    @Test
    void aClusterNeedsCommits() {
        runner.withPropertyValues("kay.cluster.enabled=true")
                .run(context -> assertThatThrownBy(
                        () -> customized(context, new ActorSystemBuilder().actorType(Section.class)))
                        .hasMessageContaining("Bookings in a cluster need commits"));
        runner.withPropertyValues("kay.cluster.enabled=true", "kay.commits.enabled=true")
                .run(context -> assertThat(
                        customized(context, new ActorSystemBuilder().actorType(Section.class)).actorTypes())
                        .map(ActorTypeDefinition::name)
                        .containsExactly("Section", "KayBooking"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"vote-timeout=30", "vote-timeout=2d", "keep=0", "keep=366d"})
    void aTimeOutOfRangeIsRefused(String property) {
        runner.withPropertyValues("kay.bookings." + property)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("It must be 1s to"));
    }
}
