package io.kay.repository.exists;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.index.OrderedIndex;
import io.kay.repository.KayRepositories;
import io.kay.repository.KayRepository;
import io.kay.test.ActorTestKit;

/** A method that asks whether an instance exists looks for one match, along an ordered index if its range has one. */
class ExistsTests {

    private static final int CRATES = 100;

    @ActorType
    public static class Crate {

        @Key private int number;
        @OrderedIndex private @Nullable Integer weight;
        private int width;

        public void pack() {
            weight = number % 10 == 0 ? null : number;
            width = CRATES - number;
        }
    }

    interface Crates extends KayRepository<Crate, Integer> {

        boolean existsByWeightGreaterThan(int weight);

        boolean existsByWeightBetween(int from, int to);

        boolean existsByWeightGreaterThanAndWidth(int weight, int width);

        boolean existsByWeightGreaterThanOrWidth(int weight, int width);

        boolean existsByWidthLessThan(int width);
    }

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Crate.class).machines(2).inOrder();
    private final Crates crates = KayRepositories.create(kit.system(), Crates.class);

    @BeforeEach
    void pack() {
        Actors<Crate> actors = kit.actors(Crate.class);
        IntStream.range(0, CRATES).forEach(number -> actors.send(number, Crate::pack));
        kit.run();
    }

    @Test
    void aRangeOfAnIndexHasAMatchOrNone() {
        assertThat(crates.existsByWeightGreaterThan(98)).isTrue();
        assertThat(crates.existsByWeightGreaterThan(99)).isFalse();
        assertThat(crates.existsByWeightBetween(20, 21)).isTrue();
        assertThat(crates.existsByWeightBetween(20, 20)).isFalse();
    }

    @Test
    void otherConditionsCountBesideTheRange() {
        assertThat(crates.existsByWeightGreaterThanAndWidth(5, 1)).isTrue();
        assertThat(crates.existsByWeightGreaterThanAndWidth(5, 10)).isFalse();
        assertThat(crates.existsByWeightGreaterThanOrWidth(99, 10)).isTrue();
        assertThat(crates.existsByWeightGreaterThanOrWidth(99, 0)).isFalse();
    }

    @Test
    void aRangeWithoutAnIndexHasAMatchOrNone() {
        assertThat(crates.existsByWidthLessThan(2)).isTrue();
        assertThat(crates.existsByWidthLessThan(1)).isFalse();
    }
}
