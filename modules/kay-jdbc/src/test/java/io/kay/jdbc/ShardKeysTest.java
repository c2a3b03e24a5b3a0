package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Actors;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.NoSuchInstanceException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.placement.ShardKey;
import io.kay.plain.Calls;
import io.kay.query.Query;

/** Where keys lie on pods, also on those that have grown from one process. */
@Slow
@Promise(page = "docs/placement.md",
        value = "Equal shard keys share a domain, and new keys skip that of a former single process")
class ShardKeysTest extends StoreFixture {

    private static final List<Shelf.Code> CODES =
            IntStream.range(0, 120).mapToObj(i -> new Shelf.Code("item" + i, i % 12)).toList();

    /** A version of the shelf from before it had a shard key. */
    @ActorType(name = "Shelf")
    abstract static class Unplaced implements Actor<Unplaced> {

        record Code(String item, int depot) {}

        record Open(@Key Code code) implements KeyedSpawning<Unplaced> {}

        abstract @Key Code code();

        @Spawn
        void open(Open open) {}
    }

    @ActorType
    abstract static class Torn implements Actor<Torn> {

        record Code(@ShardKey String item, @ShardKey int depot) {}

        record Open(@Key Code code) implements KeyedSpawning<Torn> {}

        abstract @Key Code code();

        @Spawn
        void open(Open open) {}
    }

    private JdbcStore podStore() {
        return store(database, settings().domains(Shelves.DOMAINS));
    }

    private static Id<Shelf> id(ClusteredSystem pod, Shelf.Code code) {
        return pod.system().actors(Shelf.class).find(code).join().orElseThrow();
    }

    private static int domain(ClusteredSystem pod, Shelf.Code code) {
        return Id.domain(id(pod, code).bits());
    }

    private static int domainOfDepot(ClusteredSystem pod, long number) {
        return Id.domain(pod.system().findOrSpawn(Calls.birth(Depot.class, number)).join().bits());
    }

    private static long crossed(ClusteredSystem pod) {
        return pod.systems().stream().mapToLong(domain -> domain.endpoint().crossed()).sum();
    }

    @Test
    void equalShardKeysShareADomainAndSpreadOverItsPartitions() {
        ClusteredSystem pod = closing(Shelves.pod(podStore()));
        Actors<Shelf> shelves = pod.system().actors(Shelf.class);
        Actors<Depot> depots = pod.system().actors(Depot.class);

        CODES.forEach(code -> shelves.of(code).report());

        assertThat(CODES).allMatch(code -> domain(pod, code) == domainOfDepot(pod, code.depot()));
        assertThat(CODES.stream().map(code -> domain(pod, code)).distinct()).hasSizeGreaterThan(2);
        assertThat(CODES.stream().filter(code -> code.depot() == 1).map(code -> Id.slot(id(pod, code).bits()) % 2))
                .containsOnly(0, 1);
        await().until(() -> depots.of(1).heard() == 10);
        assertThat(crossed(pod)).isZero();

        int far = IntStream.range(0, 12)
                .filter(one -> domainOfDepot(pod, one) != domainOfDepot(pod, 1))
                .findFirst()
                .orElseThrow();
        depots.of(far).supply(1);
        await().until(() -> shelves.of(Shelves.TEA).sum() == 1 && crossed(pod) == 2); // the call and its birth
        pod.system().sendAfter(Duration.ofMillis(1), shelves.key(Shelves.TEA), shelves.message(shelf -> shelf.add(5)));
        await().until(() -> shelves.of(Shelves.TEA).sum() == 6);
    }

    @Test
    void podsRefuseAnotherShardKeyAndLoseNothing() {
        Unplaced.Open birth = new Unplaced.Open(new Unplaced.Code("tea", 1));
        Id<Unplaced> id;
        try (ClusteredSystem before = Shelves.pod(podStore(), Unplaced.class, LONG)) {
            id = before.system().trySpawn(birth).join();
        }

        assertThatThrownBy(() -> closing(Shelves.pod(podStore())))
                .hasMessageContainingAll("Shelf", "placed by the whole key", "code.depot", "declare a new actor type");

        assertThat(closing(Shelves.pod(podStore(), Unplaced.class, LONG)).system().findOrSpawn(birth).join())
                .isEqualTo(id);
    }

    @Test
    void aShardKeyMayComeWithTheStepToPods() {
        try (Engine single = Shelves.builder(Unplaced.class).store(store()).start()) {
            CODES.forEach(
                    code -> single.trySpawn(new Unplaced.Open(new Unplaced.Code(code.item(), code.depot()))).join());
        }

        ClusteredSystem pod = closing(Shelves.pod(podStore()));

        assertThat(CODES).allMatch(code -> domain(pod, code) == 0);
    }

    @Test
    void afterOneProcessOnlyItsOwnKeysPassItsDomain() {
        Actors<Shelf> single = closing(Shelves.builder().store(store()).start()).actors(Shelf.class);
        List<Shelf.Code> old = CODES.subList(0, 40);
        List<Shelf.Code> dead = CODES.subList(40, 60);
        List<Shelf.Code> fresh = CODES.subList(60, 120);
        CODES.subList(0, 60).forEach(code -> single.of(code).addOnce("first", 7));
        dead.forEach(code -> single.of(code).remove());

        for (int start = 1; start <= 2; start++) {
            try (ClusteredSystem pod = Shelves.pod(podStore())) {
                Actors<Shelf> shelves = pod.system().actors(Shelf.class);
                long sum = start;
                assertThat(fresh).allMatch(code -> shelves.of(code).add(1) == sum
                        && domain(pod, code) == domainOfDepot(pod, code.depot()));
                assertThat(old).allMatch(code -> shelves.of(code).add(1) == 7 + sum && domain(pod, code) == 0);
                assertThat(dead).allMatch(code -> shelves.of(code).addOnce("first", 7) == 7);
                assertThat(crossed(pod)).as("messages that domain 0 has passed on").isZero();
                assertThat(shelves.count()).as("no repeated request has spawned a shelf").isEqualTo(100);
            }
        }

        ClusteredSystem pod = closing(Shelves.pod(podStore()));
        assertThat(dead).allMatch(code -> pod.system().actors(Shelf.class).of(code).add(1) == 1
                && domain(pod, code) == domainOfDepot(pod, code.depot()));
    }

    @Test
    void theProcessIsFencedBeforeItsKeysAreRead() {
        Shelf shelf = closing(Shelves.builder().store(store()).start()).actors(Shelf.class).of(Shelves.TEA);
        shelf.add(1);

        assertThat(podStore().keyFilter(0, () -> {
            assertThatThrownBy(() -> shelf.add(1)).hasMessageContaining("taken over");
            return Optional.of(new byte[] {99});
        })).isPresent();

        assertThatThrownBy(() -> Shelves.builder().store(store()).start()).hasMessageContaining("has a cluster");
        assertThat(closing(Shelves.pod(podStore())).system().actors(Shelf.class).of(Shelves.TEA).sum())
                .as("a pod that cannot read the filter goes without")
                .isOne();
    }

    @Test
    void twoShardKeysAreRefused() {
        assertThatThrownBy(() -> new ActorSystemBuilder().actorType(Torn.class).build())
                .hasMessageContainingAll("Torn", "code.item and code.depot", "one component");
    }

    /** Such an id looks like the recipient of a message by key, but no key follows the message. */
    @Test
    void anIdThatNobodyCanHaveIsNotTakenForAKey() {
        Engine system = closing(Shelves.builder().store(store()).start());
        Id<Shelf> impossible = new Id<>(Id.bits(0, Id.type(system.all(Shelf.class).bits()), 5, 0));

        system.actors(Shelf.class).send(impossible, shelf -> shelf.add(-77));
        assertThatThrownBy(() -> system.actors(Shelf.class).of(impossible).add(-77))
                .isInstanceOf(NoSuchInstanceException.class);

        assertThat(Query.from(system.actors(Shelf.class)).count().join()).isZero();
        assertThat(system.panics()).isEmpty();
    }
}
