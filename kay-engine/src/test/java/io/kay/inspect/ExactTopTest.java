package io.kay.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;

class ExactTopTest {

    private static final Duration WITHIN = Duration.ofMinutes(1);

    @ActorType(partitions = 1)
    abstract static class Purse implements Actor<Purse> {

        record Fill(BigDecimal amount) implements Spawning<Purse> {}

        abstract BigDecimal amount();

        abstract void amount(BigDecimal value);

        abstract long whole();

        abstract void whole(long value);

        @Spawn
        void fill(Fill fill) {
            amount(fill.amount());
            whole(fill.amount().longValue());
        }
    }

    @AutoClose private final Engine system = new ActorSystemBuilder().actorType(Purse.class).workers(1).start();

    private void fill(String... amounts) {
        for (String amount : amounts) {
            system.trySpawn(new Purse.Fill(new BigDecimal(amount))).join();
        }
    }

    private Stream<String> top(String field, Order order) {
        return system.inspector()
                .top("Purse", field, 2, order, WITHIN)
                .join()
                .stream()
                .map(purse -> String.valueOf(purse.state().get("amount")));
    }

    @Test
    void decimalsAreNumbers() {
        fill("9.50", "10.25", "-1.75");

        assertThat(top("amount", Order.HIGHEST)).containsExactly("10.25", "9.50");
        assertThat(system.inspector().statistics("Purse", "amount", 2, WITHIN).join())
                .extracting(FieldStatistics::min, FieldStatistics::mean, FieldStatistics::max)
                .containsExactly(-1.75, 6.0, 10.25);
    }

    @ParameterizedTest
    @ValueSource(strings = {"amount", "whole"})
    void valuesThatRoundToOneDoubleAreInOrder(String field) {
        fill("1000000000000000002", "1000000000000000001", "1000000000000000003");

        assertThat(top(field, Order.HIGHEST)).containsExactly("1000000000000000003", "1000000000000000002");
        assertThat(top(field, Order.LOWEST)).containsExactly("1000000000000000001", "1000000000000000002");
    }
}
