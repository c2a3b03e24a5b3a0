package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.sim.SeededRandom;

/** A generator gives one sequence for a seed, and a field that holds one is state like any other. */
@Promise(page = "docs/simulations.md#get-the-same-result-each-time", value = "The numbers of a seed never change")
class SeededRandomTest {

    @ActorType
    public static class Walker {
        private World world;
        @Key private long number;
        private SeededRandom random;
        private long last;

        @Spawn
        public void born(SeededRandom random) { this.random = random; }

        public long draw() { return random.nextLong(); }

        public long last() { return last; }

        public void walk() {
            last = random.nextLong();
            if (number == 1) {
                throw new RefusedException("This one stays");
            }
        }

        public void bear(long child) {
            SeededRandom own = random.split();
            world.send(Walker.class, child, it -> it.born(own));
        }
    }

    @ActorType
    public static class Lender {
        static final List<RandomGenerator> LENT = new ArrayList<>();

        @Key private long number;
        private SeededRandom random;
        private @Nullable SeededRandom spare;

        public void seed(long seed) { random = new SeededRandom(seed); }

        public long draw() { return random.nextLong(); }

        public long lend() {
            LENT.add(random);
            return LENT.getLast().nextLong();
        }

        public @Nullable SeededRandom spare() { return spare; }
    }

    @ActorType
    public static class Streamer {
        private SeededRandom random;

        public long sum() { return random.longs(3).sum(); }
    }

    private static ActorSystemBuilder builder(Class<?> type) {
        return new ActorSystemBuilder().actorType(type).workers(1).partitions(1).failurePolicy(FailurePolicy.UNDO);
    }

    private static long nth(long seed, int index) {
        return new SeededRandom(seed).longs().skip(index).findFirst().orElseThrow();
    }

    /** Users rely on these numbers. They were computed from the published algorithms, without this class. */
    @Test
    void theSequenceOfASeedNeverChanges() {
        SeededRandom random = new SeededRandom(42);
        byte[] bytes = new byte[10];

        assertThat(List.<Object>of(random.nextLong(), random.nextInt(), random.nextInt(1000), random.nextInt(-50, 50),
                random.nextLong(1_000_000_000_000L), random.nextLong(Long.MIN_VALUE, 5), random.nextBoolean(),
                random.nextDouble(), random.nextDouble(10), random.nextDouble(-1, 1), random.nextFloat(),
                random.nextFloat(10), random.nextFloat(-1, 1), random.nextGaussian(), random.nextGaussian(100, 15),
                random.nextExponential())).containsExactly(-4767286540954276203L, 686809907, 278, -16, 38030168540L,
                        -7208939680465963345L, true, 0.3399310389170206, 6.184820663561348, -0.590196336402449,
                        0.49298918f, 5.133961f, 0.040026598f, 0.6055666394007277, 85.54931030637111,
                        0.09808444541139458);
        random.nextBytes(bytes);
        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo("60b872291aca5eb0e8a3");
        assertThat(random.split().nextLong()).isEqualTo(1839825413881384466L);
        assertThat(random.nextLong()).isEqualTo(-7382086223805147691L);
    }

    @Test
    void noMethodThatDrawsIsLeftToTheJdk() {
        assertThat(Stream.of(SeededRandom.class.getMethods()).filter(method -> method.getName().startsWith("next")))
                .hasSizeGreaterThan(15)
                .allMatch(method -> method.getDeclaringClass() == SeededRandom.class);
    }

    @Test
    void eachSeedGivesTheNumbersOfSplitMix64() {
        for (long seed : new long[] {0, 1, -1, Long.MIN_VALUE}) {
            assertThat(new SeededRandom(seed).longs(100).toArray())
                    .isEqualTo(LongStream.generate(new SplittableRandom(seed)::nextLong).limit(100).toArray());
        }
        long beforeZero = -2 * 0x9e3779b97f4a7c15L;
        assertThat(nth(beforeZero, 1)).isEqualTo(nth(0, 0));
    }

    @Test
    void numbersStayInTheirRangeAndAnEmptyRangeIsRefused() {
        SeededRandom random = new SeededRandom(1);

        assertThat(IntStream.range(0, 1000).map(_ -> random.nextInt(-1, 2)).distinct()).containsOnly(-1, 0, 1);
        for (int i = 0; i < 100; i++) {
            assertThat(random.nextDouble(1, Math.nextUp(1.0))).isEqualTo(1);
            assertThat(random.nextFloat(1, Math.nextUp(1f))).isEqualTo(1);
            assertThat(random.nextDouble(-Double.MAX_VALUE, Double.MAX_VALUE)).isFinite();
        }
        assertThatThrownBy(() -> random.nextInt(0)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("from 0 up to 0");
        assertThatThrownBy(() -> random.nextDouble(Double.NaN)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> random.nextGaussian(0, -1)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aBroadcastDrawsForEachInstanceAndUndoesTheOneThatFails() {
        try (Engine system = builder(Walker.class).start()) {
            Actors<Walker> walkers = system.actors(Walker.class);
            LongStream.range(0, 3).forEach(number -> walkers.of(number).born(new SeededRandom(number)));

            walkers.send(walkers.all(), Walker::walk);

            assertThat(LongStream.range(0, 3).map(number -> walkers.of(number).last()))
                    .containsExactly(nth(0, 0), 0L, nth(2, 0));
            assertThat(LongStream.range(0, 3).map(number -> walkers.of(number).draw()))
                    .containsExactly(nth(0, 1), nth(1, 0), nth(2, 1));
        }
    }

    @Test
    @SuppressWarnings("kay") // the original predicts what its copy draws
    void aParentAndItsChildGoOnAfterARestart(@TempDir Path directory) {
        Supplier<Engine> start =
                () -> builder(Walker.class).snapshots(SnapshotSettings.in(directory).onShutdown(false))
                        .commits(true)
                        .start();
        SeededRandom parent = new SeededRandom(7);
        try (Engine system = start.get()) {
            system.actors(Walker.class).of(0L).born(parent);
            system.actors(Walker.class).of(0L).bear(5);
        }
        SeededRandom child = parent.split();
        for (int i = 0; i < 2; i++) {
            try (Engine system = start.get()) {
                assertThat(system.actors(Walker.class).of(0L).draw()).isEqualTo(parent.nextLong());
                assertThat(system.actors(Walker.class).of(5L).draw()).isEqualTo(child.nextLong());
            }
        }
    }

    @Test
    void aFieldThatWasNeverAssignedSaysSo() {
        try (Engine system = builder(Lender.class).start()) {
            Lender lender = system.actors(Lender.class).of(1L);

            assertThatThrownBy(lender::draw).hasStackTraceContaining("has no seed; assign its field");
            assertThat(lender.spare()).isNull();
        }
    }

    @Test
    void aGeneratorThatWasHandedOutNeverBecomesThatOfAnotherInstance() {
        try (Engine system = builder(Lender.class).start()) {
            Actors<Lender> lenders = system.actors(Lender.class);
            LongStream.range(0, 2).forEach(number -> lenders.of(number).seed(number));

            lenders.send(lenders.all(), Lender::lend);

            assertThat(lenders.of(0L).draw()).isEqualTo(nth(0, 1));
            assertThat(Lender.LENT.stream().map(RandomGenerator::nextLong)).containsExactly(nth(0, 1), nth(1, 1));
        }
        assertThat(ClassScan.of(Streamer.class).handsOutRandom()).isTrue();
        assertThat(ClassScan.of(Walker.class).handsOutRandom()).isFalse();
    }

    @Test
    @Slow
    void aMigrationSeedsANewFieldAndReadsAFormerOne(@TempDir Path directory) throws Exception {
        List<String> versions = List.of("public long getAsLong() { return uses++; }", """
                private SeededRandom first;
                @Migration(1) void seed() { first = new SeededRandom(key); }
                public long getAsLong() { return first.nextLong(); }
                """, """
                private int before;
                private SeededRandom second;
                @Migration(1) void seed() {}
                @Migration(2) void move(SeededRandom first) { second = first; }
                public long getAsLong() { return second.nextLong(); }
                """);
        List<Long> drawn = new ArrayList<>();
        for (String members : versions) {
            Path classes = directory.resolve("version" + drawn.size());
            assertThat(Compiler.JAVAC.compile(classes, List.of(), """
                    import io.kay.migration.Migration; import io.kay.sim.SeededRandom;
                    @ActorType public class Die implements LongSupplier { @Key private long key; private int uses; %s }
                    """.formatted(members))).isEmpty();
            Class<?> type = Compiler.load("Die", classes);
            try (Engine system = builder(type).snapshots(SnapshotSettings.in(directory.resolve("state"))).start()) {
                drawn.add(((LongSupplier) system.actors(type).of(9L)).getAsLong());
            }
        }
        assertThat(drawn).containsExactly(0L, nth(9, 0), nth(9, 1));
    }
}
