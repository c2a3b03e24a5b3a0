package org.example.rents.second;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongUnaryOperator;

import org.example.rents.first.Stall;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.kay.ActorSystem;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.migration.Migration;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

/** Migrations run while Spring makes the actor system, on which the beans of an actor may depend. */
@Slow
class MigrationBeansTests {

    record Market(ActorSystem system) {}

    record Tariff(LongUnaryOperator raise) {}

    @ActorType(name = "Stall")
    static class Raised {
        private final Market market;
        private final Tariff tariff;
        @Key private long number;
        private long rent;

        Raised(Market market, Tariff tariff) {
            this.market = market;
            this.tariff = tariff;
        }

        @Migration(1)
        void raise() { rent = tariff.raise().applyAsLong(rent); }

        public String show() { return rent + " " + (market != null); }
    }

    @ActorType(name = "Booth")
    static class Doubled {
        private final ActorSystem system;
        @Key private long number;
        private long rent;

        Doubled(Market market) { system = market.system(); }

        @Migration(1)
        void twice() { rent *= 2; }

        public String show() { return rent + " " + (system != null); }
    }

    @TempDir private Path data;

    @BeforeEach
    void store() {
        try (Engine first = new ActorSystemBuilder().actorType(Stall.class)
                .actorType(Stall.Booth.class)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(data))
                .start()) {
            first.actors(Stall.class).of(1L).let(7);
            first.actors(Stall.Booth.class).of(1L).let(7);
        }
    }

    private ApplicationContextRunner application(LongUnaryOperator raise) {
        return new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withPropertyValues("kay.packages=" + getClass().getPackageName(), "kay.ask.timeout=1m",
                        "kay.snapshot.directory=" + data)
                .withBean(Market.class)
                .withBean(Tariff.class, () -> new Tariff(raise));
    }

    @Test
    void aMigrationHasItsBeansAndOneThatNeedsTheSystemDoesNoHarm() {
        application(rent -> rent + 1).run(context -> {
            ActorSystem system = context.getBean(Market.class).system();
            assertThat(system.actors(Raised.class).of(1L).show()).isEqualTo("8 true");
            assertThat(system.actors(Doubled.class).of(1L).show()).isEqualTo("14 true");
        });
    }

    @Test
    void aBeanCannotCallAnInstanceForAMigration() {
        try (Engine other = new ActorSystemBuilder().actorType(Stall.class).start()) {
            application(_ -> other.actors(Stall.class).of(2L).rent()).run(context -> assertThat(context).getFailure()
                    .hasStackTraceContaining("cannot send, call, query or publish"));
        }
    }
}
