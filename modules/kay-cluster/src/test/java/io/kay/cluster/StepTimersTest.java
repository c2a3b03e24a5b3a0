package io.kay.cluster;

import static io.kay.cluster.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Slow;
import io.kay.sim.StepTimer;

/** A timer of steps that is made before its machine starts, and still runs when that leaves the cluster. */
@Slow
class StepTimersTest {

    private static final List<Integer> KEYS = IntStream.range(0, 8).boxed().toList();

    @ActorType(partitions = 1)
    static class Goat {

        @Key private int number;
        private int hunger;
        private int meals;

        public void bear() { meals = 1; }

        public void walk() { hunger++; }

        public void eat() {
            hunger--;
            meals++;
        }

        public int hunger() { return hunger; }

        public int meals() { return meals; }
    }

    @Test
    void withVoters(@TempDir Path directory) {
        Supplier<ActorSystemBuilder> builders = () -> VoterMachines.builder().actorType(Goat.class);
        try (VoterMachines machines = new VoterMachines(directory, "a")) {
            tickFromStartToStop(machines.join("a", builders));

            assertWholeTicks(machines.start(builders, "a"));
        }
    }

    @Test
    void onPods(@TempDir Path directory) {
        Supplier<ActorSystemBuilder> builders = () -> Pods.withoutClerks().actorType(Goat.class);
        try (Pods pods = new Pods(new MemoryStore(directory))) {
            tickFromStartToStop(pods.join(2, builders));

            ClusteredSystem next = pods.join(2, builders);
            next.start();
            assertWholeTicks(next);
        }
    }

    private static void tickFromStartToStop(ClusteredSystem machine) {
        Actors<Goat> goats = machine.system().actors(Goat.class);
        KEYS.forEach(key -> goats.send(key, Goat::bear));
        StepTimer timer = StepTimer.every(Duration.ZERO, () -> goats.step(Goat::walk), () -> goats.step(Goat::eat));

        machine.start();
        eventually(() -> assertThat(timer.ticks() > 0 || timer.ended().isDone()).isTrue());
        machine.close();

        timer.ended().join();
    }

    private static void assertWholeTicks(ClusteredSystem machine) {
        Actors<Goat> goats = machine.system().actors(Goat.class);
        assertThat(KEYS).map(key -> goats.of(key).hunger()).containsOnly(0);
        assertThat(KEYS).allMatch(key -> goats.of(key).meals() > 1);
    }
}
