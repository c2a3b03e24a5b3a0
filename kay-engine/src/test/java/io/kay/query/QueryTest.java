package io.kay.query;

import static io.kay.query.Crate__Fields.ID;
import static io.kay.query.Crate__Fields.LABEL;
import static io.kay.query.Crate__Fields.PRICE;
import static io.kay.query.Crate__Fields.TAGS;
import static io.kay.query.Crate__Fields.WEIGHT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.ActorSystem;
import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.query.Crate.Add;
import io.kay.query.Crate.Burst;
import io.kay.query.Crate.Drop;
import io.kay.query.Crate.Pack;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

class QueryTest {

    private static Query<Crate> crates(ActorSystem system) {
        return Query.from(system.actors(Crate.class));
    }

    private static List<Id<Crate>> pack(ActorSystem system, int count) {
        return IntStream.range(0, count).mapToObj(i -> system.spawn(new Pack(i))).toList();
    }

    private static ActorTestKitBuilder onePartition() {
        return ActorTestKit.of(Crate.class).settings(builder -> builder.partitions(1).chunkBytes(1 << 16));
    }

    @Test
    void aQuerySeesWhatWasSentBeforeIt() {
        ActorTestKit.of(Crate.class).seeds(20, kit -> {
            kit.send(pack(kit.system(), 30).getLast(), new Drop());

            assertThat(crates(kit.system()).summary(WEIGHT).join())
                    .isEqualTo(new Summary<>(29, new BigDecimal(406), new BigDecimal(14), 0, 28));
        });
    }

    @Test
    void aTextIsFoundAmongOthersThatDifferInOneChar() {
        for (String pattern : List.of("%d-shelf-a", "shelf-%d-a", "shelf-a-%d", "полка-%d")) {
            try (ActorTestKit kit = onePartition().inOrder()) {
                List<Id<Crate>> ids = pack(kit.system(), 1000);
                for (int i = 0; i < ids.size(); i++) {
                    kit.send(ids.get(i), new Crate.Label(pattern.formatted(i % 10)));
                }

                assertThat(crates(kit.system()).where(LABEL.is(pattern.formatted(7))).ids().join())
                        .containsExactlyInAnyOrderElementsOf(
                                IntStream.range(0, 100).mapToObj(i -> ids.get(10 * i + 7)).toList());
            }
        }
    }

    @Test
    void withoutMatchesThereIsASumButNoMean() {
        try (ActorTestKit kit = onePartition().inOrder()) {
            Query<Crate> none = crates(kit.system());

            assertThat(none.summary(PRICE).join()).isEqualTo(new Summary<>(0, BigDecimal.ZERO, null, null, null));
            assertThat(none.countBy(LABEL).join()).isEmpty();
            assertThat(none.stream()).isEmpty();
            assertThat(none.where(ID.in(List.of(Id.none(), kit.system().here(Crate.class)))).ids().join()).isEmpty();
        }
    }

    @Test
    @Slow
    void eachSurvivorComesOnceWhileOthersDieAndAreBornBetweenTheSlices() {
        try (ActorTestKit kit = onePartition().inOrder()) {
            List<Id<Crate>> alive = new ArrayList<>(pack(kit.system(), 10_000));
            kit.run();
            Collections.shuffle(alive, new Random(1));
            QueryCursor<Crate> cursor = crates(kit.system()).select(List.of()).cursor();
            List<Id<Crate>> walked = new ArrayList<>();

            List<Id<Crate>> swept = churn(kit, alive, crates(kit.system()).ids());
            assertThat(swept.size()).as("some died before its moment, most after")
                    .isStrictlyBetween(alive.size(), 10_000);
            assertOnce(alive, swept);
            while (cursor.hasNext()) {
                churn(kit, alive, cursor.next()).forEach(row -> walked.add(row.id()));
            }
            assertOnce(alive, walked);
        }
    }

    private static <T> T churn(ActorTestKit kit, List<Id<Crate>> alive, CompletableFuture<T> result) {
        while (!result.isDone()) {
            if (alive.size() > 2000) {
                IntStream.range(0, 2).forEach(_ -> kit.send(alive.removeLast(), new Drop()));
            }
            kit.spawn(new Pack(0));
            kit.run(3);
        }
        return result.join();
    }

    private static void assertOnce(List<Id<Crate>> alive, List<Id<Crate>> found) {
        Set<Id<Crate>> distinct = new HashSet<>(found);
        assertThat(distinct.size()).isEqualTo(found.size());
        assertThat(alive.stream().filter(id -> !distinct.contains(id))).isEmpty();
    }

    @Test
    @Slow
    void moreRowsThanOnePassHoldsComeInOrderButTooManyGroupsFail() {
        try (Engine system = new ActorSystemBuilder().actorType(Crate.class).start()) {
            List<Id<Crate>> ids = pack(system, 100_010);
            Query<Crate> all = crates(system).within(Duration.ofMinutes(5));
            Query<Crate> byLabel = all.orderBy(LABEL.ascending(), PRICE.descending());

            assertThat(byLabel.skip(99_995).ids().join()).isEqualTo(ids.subList(0, 15).reversed());
            assertThat(byLabel.skip(20_001).limit(20_002).stream().map(row -> row.get(WEIGHT)).toList())
                    .isEqualTo(IntStream.rangeClosed(60_007, 80_008).boxed().toList().reversed());
            assertThat(all.limit(0).page().join()).isEqualTo(new Matches<>(List.of(), 100_010));
            assertThatThrownBy(all.countBy(WEIGHT)::join).cause()
                    .isInstanceOf(InvalidQueryException.class)
                    .hasMessageContaining("more than 100000 groups by weight");
            assertThat(system.panics()).isEmpty();
        }
    }

    @Test
    void aRowThatDoesNotMatchBecomesNoObject() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (ActorTestKit kit = onePartition().inOrder()) {
            int rows = pack(kit.system(), 20_000).size();
            Query<Crate> query = crates(kit.system()).where(WEIGHT.is(7)
                    .or(PRICE.lessThan(BigDecimal.ZERO))
                    .or(LABEL.contains("x"))
                    .or(TAGS.contains("iron")));

            long least = Long.MAX_VALUE; // the first runs load classes
            for (int i = 0; i < 5; i++) {
                long before = threads.getCurrentThreadAllocatedBytes();
                assertThat(query.list().join()).hasSize(1);
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
            assertThat(least).isLessThan(12L * rows);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SYSTEM", "TYPE"})
    void aPausedTypeOnAnyMachineFailsAQueryButNoInspection(PanicScope scope) {
        try (ActorTestKit kit = ActorTestKit.of(Crate.class)
                .machines(2)
                .settings(builder -> builder.failurePolicy(FailurePolicy.PANIC).panicScope(scope))
                .inOrder()
                .allowPanics()) {
            ActorSystem far = kit.machine(1).system();
            List<Id<Crate>> ids = pack(far, 3);
            kit.run();
            far.send(ids.getFirst(), new Burst());
            CompletableFuture<Long> behind = crates(far).count();
            kit.run();

            assertThatThrownBy(behind::join).hasCauseInstanceOf(PanickedException.class);
            assertThatThrownBy(crates(kit.system()).count()::join).hasCauseInstanceOf(PanickedException.class);
            assertThat(crates(kit.system()).inspecting().summary(WEIGHT).join().min()).isEqualTo(0);
            far.resume(_ -> true, ResumeAction.KILL_INSTANCE).join();
            assertThat(crates(kit.system()).count().join()).isEqualTo(2);
        }
    }

    @Test
    void aMachineThatIsCutOffFailsTheQueryUnlessItReturnsInTime() {
        try (ActorTestKit kit = ActorTestKit.of(Crate.class).machines(3).inOrder()) {
            IntStream.range(0, 3).forEach(machine -> pack(kit.machine(machine).system(), 2));
            kit.network().cut(0, 2);
            CompletableFuture<Long> hasty = crates(kit.system()).within(Duration.ofSeconds(1)).count();
            CompletableFuture<Long> patient = crates(kit.system()).count();
            kit.advance(Duration.ofSeconds(2));

            assertThatThrownBy(hasty::join).cause()
                    .isInstanceOf(InspectionException.class)
                    .hasMessageContainingAll("Crate", "PT1S", "Domain 2 has not answered");
            assertThat(crates(kit.system()).in(Id.HERE).count().join()).isEqualTo(2);
            assertThatThrownBy(crates(kit.system()).in(9).count()::join).hasMessageContaining("Domain 9 is not part");
            kit.network().heal();
            kit.advance(Duration.ofSeconds(1));
            assertThat(patient).isCompletedWithValue(6L);
        }
    }

    @Test
    @Slow
    void noCrashContradictsAResult() {
        ActorTestKit.of(Crate.class).commits().seeds(15, kit -> {
            var _ = kit.system().ask(kit.spawn(new Pack(1)), new Add(1));
            assertThat(crates(kit.system()).summary(WEIGHT).join().max()).isEqualTo(2);

            kit.crash();

            assertThat(crates(kit.system()).summary(WEIGHT).join().max()).isEqualTo(2);
        });
    }

    @Test
    void aQueryLeavesNothingForASnapshotToWrite(@TempDir Path directory) {
        try (Engine system = new ActorSystemBuilder().actorType(Crate.class)
                .partitions(1)
                .chunkBytes(1 << 16)
                .snapshots(SnapshotSettings.in(directory))
                .start()) {
            system.ask(pack(system, 20_000).getLast(), new Add(0)).join();
            long whole = system.snapshot().join().written();

            assertThat(crates(system).where(TAGS.contains("wood")).limit(9).page().join().total()).isEqualTo(20_000);

            assertThat(system.snapshot().join().written()).isLessThan(whole / 4);
        }
    }

    @Test
    void aQueryFailsWhenTheSystemStops() {
        Engine system = new ActorSystemBuilder().actorType(Crate.class).build();
        Query<Crate> all = crates(system);
        CompletableFuture<Long> waiting = all.count();
        system.close();

        assertThatThrownBy(waiting::join).hasCauseInstanceOf(ActorSystemStoppedException.class);
        assertThatThrownBy(all.list()::join).hasCauseInstanceOf(ActorSystemStoppedException.class);
    }
}
