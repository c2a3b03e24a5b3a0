package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.internal.row.KeyFormat;

/** A handler's lambda is written as bytes, and first uses are handled in batches. Neither may show. */
class SendsByLambdaTest {

    private static final int DIE = -1;
    private static final int REFUSE = -2;

    @ActorType
    public static class Cell {
        @Key private long number;
        private long sum;

        public Fate visit(int weight) {
            sum = 31 * sum + weight;
            if (weight == REFUSE) {
                throw new RefusedException("Not now");
            }
            return weight == DIE ? Fate.DIE : Fate.LIVE;
        }

        public void note(String text) { sum += text.length(); }

        public List<Long> read() { return List.of(number, sum); }
    }

    @ActorType
    public static class Plot {
        @Key private int number;
        private int sum;

        public void visit(int weight) { sum += weight; }

        public int sum() { return sum; }
    }

    @ActorType
    public static class Lamb {
        private int weight;

        @Spawn
        public void born(int weight) { this.weight = weight; }

        public void feed(int more) { weight += more; }

        public int weight() { return weight; }
    }

    @ActorType
    public static class Sender {
        private World world;
        @Key private long number;

        public void visit(long[] keys, int[] weights) {
            for (int i = 0; i < keys.length; i++) {
                int weight = weights[i];
                world.send(Cell.class, keys[i], cell -> cell.visit(weight));
            }
        }

        public void note(int length) { world.send(Cell.class, 1, cell -> cell.note("x".repeat(length))); }

        public void visitPlot(int key) { world.send(Plot.class, key, plot -> plot.visit(3)); }

        public Id<Lamb> bear() {
            Id<Lamb> lamb = world.create(Lamb.class, it -> it.born(4));
            world.send(Lamb.class, lamb, it -> it.feed(1));
            return lamb;
        }

        public void nest() {
            world.send(Plot.class, 1, outer -> {
                outer.visit(1);
                world.send(Plot.class, 2, inner -> inner.visit(2));
            });
        }

        public List<String> err() {
            List<Plot> kept = new ArrayList<>();
            List<Runnable> mistakes = List.of(() -> world.send(Plot.class, 1, plot -> {
                plot.visit(1);
                Optional.of(plot).ifPresent(Plot::sum); // the processor refuses a second call that it can see
            }), () -> world.send(Plot.class, 1, plot -> {
                plot.visit(1);
                throw new IllegalArgumentException("its own");
            }), () -> world.send(Plot.class, 1, kept::add), () -> kept.getFirst().visit(1),
                    () -> world.send(Plot.class, 1L, plot -> plot.visit(1)),
                    () -> world.send(Lamb.class, 1, lamb -> lamb.feed(1)),
                    () -> world.send(Lamb.class, Id.none(), lamb -> lamb.born(1)),
                    () -> world.create(Lamb.class, lamb -> lamb.feed(1)),
                    () -> world.create(Plot.class, plot -> plot.visit(1)));
            List<String> errors = new ArrayList<>();
            for (Runnable mistake : mistakes) {
                try {
                    mistake.run();
                } catch (IllegalArgumentException e) {
                    errors.add(String.valueOf(e.getMessage()).split(";", -1)[0]);
                }
            }
            world.send(Plot.class, 1, plot -> plot.visit(10));
            return errors;
        }
    }

    @AutoClose private final ActorSystem system = new ActorSystemBuilder().workers(1)
            .failurePolicy(FailurePolicy.UNDO)
            .actorType(Cell.class)
            .actorType(Plot.class)
            .actorType(Lamb.class)
            .actorType(Sender.class)
            .start();
    private final Sender sender = system.actors(Sender.class).of(1);
    private final Actors<Cell> cells = system.actors(Cell.class);
    private final Actors<Plot> plots = system.actors(Plot.class);

    @ParameterizedTest
    @ValueSource(ints = {3, 40, 2000})
    void eachSendByKeyFindsOrCreatesItsInstanceAmidDeathsAndRefusals(int distinct) {
        Random random = new Random(distinct);
        long[] pool = LongStream.concat(LongStream.of(Long.MIN_VALUE, 0), random.longs()).limit(distinct).toArray();
        long[] keys = random.ints(5000, 0, distinct).mapToLong(i -> pool[i]).toArray();
        int[] weights = random.ints(keys.length, REFUSE, 30).toArray();
        Map<Long, Long> expected = new HashMap<>();
        for (int i = 0; i < keys.length; i++) {
            if (weights[i] == DIE) {
                expected.remove(keys[i]);
            } else if (weights[i] != REFUSE) {
                expected.put(keys[i], 31 * expected.getOrDefault(keys[i], 0L) + weights[i]);
            }
        }

        sender.visit(keys, weights);

        assertThat(system.collect(cells.all(), cells.question(Cell::read),
                Collectors.toMap(List<Long>::getFirst, List<Long>::getLast)).join()).isEqualTo(expected);
    }

    @Test
    void keysThatTheIndexCannotTellApartGetTheirOwnMessages() {
        Map<Long, Long> byHash = new HashMap<>();
        long other = 0;
        while (byHash.putIfAbsent(KeyFormat.hash(other) >>> Integer.SIZE, other) == null) {
            other++;
        }
        long one = byHash.getOrDefault(KeyFormat.hash(other) >>> Integer.SIZE, other);

        sender.visit(new long[] {one, other, one, other, other, one}, new int[] {0, 0, 0, 0, 2, 1});

        assertThat(cells.existing(one).read()).containsExactly(one, 1L);
        assertThat(cells.existing(other).read()).containsExactly(other, 2L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 250, 260, 5000})
    void aMessageOfAnySizeArrives(int length) {
        sender.note(length);

        assertThat(cells.existing(1L).read()).containsExactly(1L, (long) length);
    }

    @Test
    void anIntIsAKeyToo() {
        sender.visitPlot(-7);
        sender.visitPlot(-7);

        assertThat(plots.existing(-7).sum()).isEqualTo(6);
    }

    @Test
    void aNewbornGetsWhatIsSentToItsId() {
        assertThat(system.actors(Lamb.class).of(sender.bear()).weight()).isEqualTo(5);
    }

    @Test
    void aLambdaMaySendItself() {
        sender.nest();

        assertThat(List.of(plots.of(1).sum(), plots.of(2).sum())).containsExactly(1, 2);
    }

    @Test
    void aMistakenLambdaIsRefusedAndSendsNothing() {
        assertThat(sender.err()).containsExactly("The lambda calls Plot.visit and Plot.sum, but stands for one message",
                "its own", "The lambda calls no method of its Plot",
                "The parameter of a lambda was used for Plot.visit after the lambda had returned",
                "The key Plot.number is of type Integer, not Long", "Lamb has no key",
                "Lamb.born creates an instance, and is no message", "Lamb.feed creates no Lamb",
                "Plot has a key, so create does not apply");
        assertThat(plots.of(1).sum()).isEqualTo(10);
    }
}
