package io.kay.watched;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.city.Car;
import io.kay.city.City;
import io.kay.city.Enter;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayReactiveAutoConfiguration;

@Slow
class WatchedQueriesTests {

    private static final Duration PERIOD = Duration.ofMillis(1);

    record Traffic(Flux<List<Id<Car>>> cars) {}

    static class Beans {

        /** Made before the system has its state. */
        @Bean
        Traffic traffic(ActorSystem system, ReactiveActorSystem reactive) {
            return new Traffic(reactive.watchQuery(Query.from(system.actors(Car.class)), PERIOD).ids());
        }
    }

    @Test
    void aQueryOfABeanSharesItsResultsWithAnEqualOneOfARequest() {
        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(KayAutoConfiguration.class, KayReactiveAutoConfiguration.class))
                .withUserConfiguration(City.class, Beans.class)
                .run(context -> {
                    ActorSystem system = context.getBean(ActorSystem.class);
                    Flux<List<Id<Car>>> late = context.getBean(ReactiveActorSystem.class)
                            .watchQuery(Query.from(system.actors(Car.class)), PERIOD)
                            .ids();

                    StepVerifier.create(context.getBean(Traffic.class).cars().zipWith(late))
                            .assertNext(both -> assertThat(both.getT1()).isEmpty())
                            .then(() -> system.spawn(Enter.at(3)))
                            .assertNext(both -> assertThat(both.getT1()).hasSize(1).isSameAs(both.getT2()))
                            .thenCancel()
                            .verify(Duration.ofMinutes(1));
                });
    }
}
