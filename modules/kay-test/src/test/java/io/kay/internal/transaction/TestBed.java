package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.internal.engine.SystemTransactions;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;
import io.kay.value.GeneratedKey;

/** Runs the code of a test where a bean could run, and in each place at least twice. */
final class TestBed implements AutoCloseable {

    enum Place {
        ROOT, CALLEE, LAMBDA
    }

    /** Stands for a bean that a handler uses. */
    public interface Bean {
        void act();
    }

    @ActorType
    public static class Host {

        @SuppressWarnings("kay") // tests let the bean act in each run
        private final Bean bean;
        private World world;
        @Key private String name;

        public Host(Bean bean) {
            this.bean = bean;
        }

        public void act(boolean refuses) {
            bean.act();
            world.of(Host.class, "judge").judge(refuses);
        }

        public void delegate(boolean refuses) {
            world.of(Host.class, "callee").act(false);
            judge(refuses);
        }

        public void judge(boolean refuses) {
            if (refuses) {
                throw new RefusedException("No");
            }
        }
    }

    @ActorType
    public static class Tally {

        @Key @GeneratedKey private long number;
        private int count;

        public int bump() {
            return ++count;
        }

        public int count() {
            return count;
        }
    }

    @ActorType
    public static class Blank {

        private int count;

        public int bump() {
            return ++count;
        }
    }

    @ActorType
    public static class Sprout {

        private World world;
        private int height;

        @Spawn
        public void plant(int height) {
            this.height = height;
            if (height == 0) { // which no callee can do
                var _ = world.offload(() -> 1);
            }
        }

        public int height() {
            return height;
        }
    }

    final ActorTestKit kay;
    final ActorSystem system;
    final Actors<Tally> tallies;

    private final PrintStream console = System.err;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private Runnable code = () -> {};

    TestBed(Function<ActorTestKitBuilder, ActorTestKit> start) {
        kay = start.apply(ActorTestKit.of(Host.class, Tally.class, Blank.class, Sprout.class)
                .failurePolicy(FailurePolicy.UNDO)
                .dependency(Bean.class, () -> code.run()));
        system = kay.system();
        tallies = system.actors(Tally.class);
        ((SystemTransactions) kay.transactions()).repeatEach(true);
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    }

    void commit(Place place, Runnable action) {
        run(place, action, false);
    }

    void rollBack(Place place, Runnable action) {
        assertThatThrownBy(() -> run(place, action, true)).isInstanceOf(RefusedException.class).hasMessage("No");
    }

    private void run(Place place, Runnable action, boolean refuses) {
        code = action;
        Host host = kay.actors(Host.class).of("root");
        switch (place) {
            case ROOT -> host.act(refuses);
            case CALLEE -> host.delegate(refuses);
            case LAMBDA -> kay.transactions().run(() -> {
                action.run();
                host.judge(refuses);
            });
        }
    }

    /** The sum of all bumps and births, when all has come to rest. */
    long effects() {
        kay.run();
        return kay.collect(tallies.all(), tallies.question(Tally::count), Collectors.summingLong(count -> count + 1))
                + kay.count(Blank.class) + kay.count(Sprout.class);
    }

    List<String> warnings() {
        return log.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains("Logged once for")).toList();
    }

    @Override
    public void close() {
        System.setErr(console);
        kay.close();
    }
}
