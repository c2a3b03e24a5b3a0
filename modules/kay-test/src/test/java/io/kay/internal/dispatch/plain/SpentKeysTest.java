package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.internal.memory.SpentKeys;
import io.kay.internal.storage.file.Disk;
import io.kay.test.ActorTestKit;
import io.kay.value.GeneratedKey;

/** kay generates no key that an instance has had. {@code RestoredKeysTest} shows that on PostgreSQL, and for pods. */
@Promise(page = "docs/keys.md",
        value = "No key that an instance has had is generated, also after a death or going back")
class SpentKeysTest {

    @ActorType
    static class Customer {
        private World world;
        @Key @GeneratedKey private Long id;

        @Spawn
        public void open() {}

        public long refer() { return world.create(Customer.class, Long.class, Customer::open); }

        public Fate leave() { return Fate.DIE; }
    }

    @ActorType
    static class Locker {
        @Key @GeneratedKey private int number;

        public void use() {}

        public Fate clear() { return Fate.DIE; }
    }

    @TempDir private Path data;

    private static long create(Actors<Customer> customers) {
        return customers.create(Long.class, Customer::open);
    }

    private static Actors<Customer> comeAndGo(Actors<Customer> customers, long key) {
        customers.of(key).open();
        customers.of(key).leave();
        return customers;
    }

    private <R> R run(SnapshotSettings snapshots, boolean commits, Function<Actors<Customer>, R> work) {
        try (Engine system = new ActorSystemBuilder().actorType(Customer.class)
                .workers(1)
                .snapshots(snapshots)
                .commits(commits)
                .askTimeout(Duration.ofMinutes(1))
                .start()) {
            return work.apply(system.actors(Customer.class));
        }
    }

    private <R> R run(Function<Actors<Customer>, R> work) {
        return run(SnapshotSettings.in(data), true, work);
    }

    @Test
    void numbersGoOnAboveTheKeysOfDeadInstancesWhoeverHasChosenThem() {
        try (ActorTestKit kay = ActorTestKit.of(Customer.class, Locker.class).inOrder()) {
            Actors<Customer> customers = kay.actors(Customer.class);
            assertThat(create(comeAndGo(customers, 1))).isEqualTo(2);

            kay.transactions().run(() -> comeAndGo(customers, 3));
            assertThat(customers.of(2).refer()).isEqualTo(4);

            comeAndGo(customers, 5_000_000);
            assertThat(customers.of(2).refer()).isEqualTo(5_000_001);

            kay.actors(Locker.class).of(1).use();
            kay.actors(Locker.class).of(1).clear();
            assertThat(kay.actors(Locker.class).create(int.class, Locker::use)).isEqualTo(2);
        }
    }

    @Test
    void oneHugeKeyDoesNotUseUpTheNumbers() {
        try (ActorTestKit kay = ActorTestKit.of(Locker.class).inOrder()) {
            kay.actors(Locker.class).of(Integer.MAX_VALUE).use();

            assertThat(kay.actors(Locker.class).create(int.class, Locker::use)).isOne();
        }
    }

    @Test
    void aBlockThatAnotherMachineHasReservedGivesNoDeadKey() {
        ActorTestKit.of(Customer.class).machines(3).seeds(3, cluster -> {
            for (int machine = 0; machine < 3; machine++) {
                Actors<Customer> here = cluster.machine(machine).actors(Customer.class);
                long first = create(here);
                assertThat(create(here)).as("a generated key spends no other block").isEqualTo(first + 1);
                Actors<Customer> other = cluster.machine((machine + 1) % 3).actors(Customer.class);
                LongStream.rangeClosed(first + 2, first + 20).forEach(key -> comeAndGo(other, key));

                assertThat(create(here)).isEqualTo(first + 21);
            }
        });
    }

    @Test
    void aRestartForgetsNoChosenKey() {
        run(customers -> comeAndGo(comeAndGo(customers, 1), 70_000));

        assertThat(run(SpentKeysTest::create)).isBetween(70_001L, 141_000L);
    }

    @Test
    void aStateThatWasNeverSavedFreesNoKey() {
        SnapshotSettings unsaved = SnapshotSettings.in(data).onShutdown(false);

        assertThat(run(unsaved, false, SpentKeysTest::create)).isOne();
        assertThat(run(unsaved, false, SpentKeysTest::create)).isEqualTo(1001);
    }

    @Test
    void aReturnToAnOlderCopyFreesNoKey(@TempDir Path copy) throws IOException {
        run(SpentKeysTest::create);
        copyState(data, copy);
        long lost = run(SpentKeysTest::create);

        for (int round = 0; round < 2; round++) {
            for (Path entry : Disk.REAL.list(data)) {
                if (!entry.endsWith("ids")) {
                    Disk.REAL.deleteTree(entry);
                }
            }
            copyState(copy, data);
            long next = run(SpentKeysTest::create);
            assertThat(next).isEqualTo(lost + 1000);
            lost = next;
        }
    }

    private static void copyState(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path entry : all.skip(1).filter(file -> !file.endsWith("ids")).toList()) {
                Files.copy(entry, to.resolve(from.relativize(entry)));
            }
        }
    }

    @Test
    void aStateWithoutANoteSpendsTheKeysOfItsLivingInstances() throws IOException {
        run(customers -> {
            customers.of(1).open();
            customers.of(9).open();
            return customers;
        });
        Files.delete(data.resolve("ids"));
        run(customers -> List.of(customers.of(1).leave(), customers.of(9).leave()));

        assertThat(run(SpentKeysTest::create)).isEqualTo(10);
    }

    @Test
    void aMillionBirthsWriteFewNotesAlsoIfTheirKeysAreFarApart() {
        List<Long> notes = new ArrayList<>();
        SpentKeys spent = new SpentKeys(1, Creation.highest(Long.class));
        spent.restore(0, notes::add);

        LongStream.rangeClosed(1, 1_000_000).forEach(spent::generated);
        assertThat(notes).hasSizeLessThan(15);
        assertThat(notes.getLast()).isBetween(1_000_000L, 2_000_000L);

        LongStream.rangeClosed(1, 1_000_000).forEach(row -> spent.chosen(row * 10_000_000));
        assertThat(notes).hasSizeLessThan(40);
        assertThat(notes.getLast()).isGreaterThanOrEqualTo(spent.limit());
    }
}
