package io.kay.cluster;

import static io.kay.cluster.Bin__Fields.CODE_DEPOT;
import static io.kay.cluster.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.Id;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.plain.Calls;
import io.kay.query.Query;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.Subscriptions;

/** Shard keys, subscriptions and steps, while the machine {@code b} joins and leaves the voter {@code a}. */
@Slow
@Promise(page = "docs/cluster.md",
        value = "With voters, subscriptions, steps and shard keys hold while machines join and leave")
class GrowingClusterTest {

    private static final List<Integer> KEYS = IntStream.range(0, 12).boxed().toList();
    private static final Supplier<ActorSystemBuilder> BINS =
            () -> VoterMachines.builder().actorType(Bin.class).commits(true);
    private static final Supplier<ActorSystemBuilder> RUNNERS =
            () -> VoterMachines.builder().workers(2).actorType(Runner.class).actorType(Bell.class);

    /** A version of the bin from before it had a shard key. */
    @ActorType(name = "Bin")
    static class Unplaced {

        record Code(String item, int depot) {}

        @Key private Code code;
        private int pieces;

        public int pieces() { return pieces; }
    }

    /** In a step, each one sends a baton round all of them. */
    @ActorType
    static class Runner {

        private World world;
        @Key private int number;
        private int batons;

        public void run() { take(KEYS.size()); }

        public void take(int left) {
            batons++;
            if (left > 1) {
                world.send(Runner.class, (number + 1) % KEYS.size(), next -> next.take(left - 1));
            }
        }

        public int batons() { return batons; }
    }

    /** Has one partition, so one instance can hold up the messages to all keys. */
    @ActorType(partitions = 1)
    static class Bell {

        record Rung(int times) {}

        private World world;
        @Key private int number;
        private int times;

        public void ring() { world.emit(new Rung(++times)); }

        public List<Rung> last() { return List.of(new Rung(times)); }

        @SuppressWarnings("kay") // it blocks on purpose
        public void jam() { JAM.acquireUninterruptibly(); }
    }

    private static final Semaphore JAM = new Semaphore(0);

    private final VoterMachines machines;
    private final AtomicInteger unusedKeys = new AtomicInteger(KEYS.size());

    GrowingClusterTest(@TempDir Path directory) {
        machines = new VoterMachines(directory, "a");
    }

    @AfterEach
    void stop() {
        machines.close();
    }

    private static Actors<Bin> bins(ClusteredSystem machine) {
        return machine.system().actors(Bin.class);
    }

    private static Bin.Code tea(int depot) {
        return new Bin.Code("tea", depot);
    }

    private static int domain(ClusteredSystem machine, Class<?> type, Object key) {
        return Id.domain(machine.system().findOrSpawn(Calls.birth(type, key)).join().bits());
    }

    /** Spawns instances with new keys until a machine has heard that domain 1 takes over some. */
    private void awaitGrowth(ClusteredSystem machine, Class<?> type) {
        eventually(() -> {
            int key = unusedKeys.getAndIncrement();
            assertThat(domain(machine, type, type == Bin.class ? tea(key) : key)).isOne();
        });
    }

    private void leave(ClusteredSystem staying) {
        machines.stop("b");
        eventually(() -> assertThat(staying.cluster().machines()).hasSize(1));
    }

    @Test
    void aShardKeyKeepsFindingItsInstancesWhileAMachineJoinsAndLeaves() throws IOException {
        ClusteredSystem a = machines.start(BINS, "a");
        KEYS.forEach(depot -> bins(a).of(tea(depot)).add(1));

        ClusteredSystem b = machines.join("b", BINS);
        List<CompletableFuture<Integer>> early =
                KEYS.stream().map(depot -> bins(b).ask(tea(depot), bin -> bin.add(1))).toList();
        b.start();
        awaitGrowth(a, Bin.class);

        assertThat(early).allSatisfy(pieces -> assertThat(pieces.join()).isEqualTo(2));
        assertThat(KEYS).allMatch(depot -> domain(b, Bin.class, tea(depot)) == 0);
        List<Integer> homes = KEYS.stream().map(depot -> domain(a, Bin.class, new Bin.Code("rice", depot))).toList();
        assertThat(homes).containsOnly(0, 1);
        assertThat(KEYS).map(depot -> domain(b, Bin.class, new Bin.Code("salt", depot))).isEqualTo(homes);
        KEYS.forEach(depot -> bins(b).of(tea(depot)).move(new Bin.Code("rice", depot), 2));
        assertThat(KEYS).map(depot -> Query.from(bins(b)).where(CODE_DEPOT.is(depot)).count().join()).containsOnly(3L);

        leave(a);
        TableOnDisks.copy(machines.state("b").resolve("domain-1"), machines.state("a").resolve("domain-1"));
        a.cluster().move(1, "a");
        eventually(() -> assertThat(a.systems()).hasSize(2));

        assertThat(KEYS).map(depot -> bins(a).existing(new Bin.Code("rice", depot)).pieces()).containsOnly(2);
    }

    @Test
    void aMachineRefusesAnotherShardKeyAndLosesNothing() {
        bins(machines.start(BINS, "a")).of(tea(1)).add(7);
        machines.stop("a");

        assertThatThrownBy(
                () -> machines.start(() -> VoterMachines.builder().actorType(Unplaced.class).commits(true), "a"))
                .hasMessageContainingAll("Bin", "placed by code.depot", "declare a new actor type");

        assertThat(bins(machines.start(BINS, "a")).existing(tea(1)).pieces()).isEqualTo(7);
    }

    @Test
    void transactionsAreRefusedWithSnapshotsAlone() {
        assertThatThrownBy(() -> machines.start(() -> VoterMachines.builder().actorType(Bin.class), "a"))
                .hasMessageContaining("need commits in a cluster");
    }

    private static List<Recording<Bell.Rung>> listen(ClusteredSystem machine, List<Integer> keys) {
        Actors<Bell> bells = machine.system().actors(Bell.class);
        return keys.stream()
                .map(key -> Recording
                        .of(Subscriptions.of(machine.system()).subscribe(bells.key(key), Bell.Rung.class, Bell::last)))
                .toList();
    }

    /** Rings each bell once, after its first call was answered. */
    private static void ring(ClusteredSystem machine, List<Integer> keys, List<Recording<Bell.Rung>> listeners) {
        eventually(() -> assertThat(listeners).allMatch(each -> !each.values.isEmpty() || each.failure != null));
        keys.forEach(key -> machine.system().actors(Bell.class).of(key).ring());
    }

    private static void assertHeard(Recording<Bell.Rung> listener) {
        assertThat(listener.values).map(Bell.Rung::times).containsExactly(0, 1);
    }

    @Test
    void aSubscriptionByKeyFindsOldAndNewInstancesEvenBeforeItsMachineHasStarted() {
        ClusteredSystem a = machines.start(RUNNERS, "a");
        List<Integer> keys = IntStream.range(0, 24).boxed().toList();
        KEYS.forEach(key -> domain(a, Bell.class, key));

        ClusteredSystem b = machines.join("b", RUNNERS);
        List<Recording<Bell.Rung>> early = listen(b, keys);
        b.start();
        awaitGrowth(a, Runner.class);
        List<Recording<Bell.Rung>> ofA = listen(a, keys);
        List<Recording<Bell.Rung>> ofB = listen(b, keys);
        eventually(() -> assertThat(List.of(ofA, ofB))
                .allSatisfy(listeners -> assertThat(listeners).noneMatch(each -> each.values.isEmpty())));
        ring(a, keys, early);

        eventually(() -> List.of(early, ofA, ofB).forEach(all -> all.forEach(GrowingClusterTest::assertHeard)));
        assertThat(keys).map(key -> domain(a, Bell.class, key)).containsOnly(0, 1);
    }

    @Test
    void aSubscriptionWhoseKeyIsTakenOverWhileItBeginsFails() {
        ClusteredSystem a = machines.start(RUNNERS, "a");
        a.system().actors(Bell.class).send(-1, Bell::jam);
        List<Recording<Bell.Rung>> listeners;
        try {
            eventually(() -> assertThat(JAM.hasQueuedThreads()).isTrue());
            listeners = listen(a, KEYS);
            machines.start(RUNNERS, "b");
            awaitGrowth(a, Runner.class);
        } finally {
            JAM.release();
        }
        ring(a, KEYS, listeners);

        for (int key : KEYS) {
            Recording<Bell.Rung> listener = listeners.get(key);
            eventually(domain(a, Bell.class, key) == 0 ? () -> assertHeard(listener)
                    : () -> assertThat(listener.failure).isInstanceOf(SubscriptionLostException.class));
        }
        assertThat(listeners).anyMatch(each -> each.failure != null).anyMatch(each -> each.failure == null);
    }

    @Test
    void aStepEndsWhenAllMachinesHaveDoneItsWorkAndWaitsForOneThatIsAway() {
        ClusteredSystem a = machines.start(RUNNERS, "a");
        ClusteredSystem b = machines.start(RUNNERS, "b");
        awaitGrowth(a, Bell.class);
        assertThat(KEYS).map(key -> domain(a, Runner.class, key)).containsOnly(0, 1);
        Actors<Runner> runners = a.system().actors(Runner.class);

        runners.step(Runner::run).join();
        b.system().actors(Runner.class).step(Runner::run).join();
        assertThat(KEYS).map(key -> runners.of(key).batons()).containsOnly(2 * KEYS.size());

        leave(a);
        CompletableFuture<Void> step = runners.step(Runner::run);
        machines.start(RUNNERS, "b");

        step.join();
        assertThat(KEYS).map(key -> runners.of(key).batons()).containsOnly(3 * KEYS.size());
    }
}
