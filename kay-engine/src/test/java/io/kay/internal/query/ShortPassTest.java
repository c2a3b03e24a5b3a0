package io.kay.internal.query;

import static io.kay.internal.query.Member__Fields.EMAIL;
import static io.kay.internal.query.Member__Fields.HOME_FLOOR;
import static io.kay.internal.query.Member__Fields.ID;
import static io.kay.internal.query.Member__Fields.NUMBER;
import static io.kay.internal.query.Member__Fields.VISITS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.query.heap.HeapBudget;
import io.kay.internal.query.heap.HeapBudget.Lease;
import io.kay.internal.query.pass.ShortPass;
import io.kay.query.Condition;
import io.kay.query.InvalidQueryException;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.query.QuerySource;
import io.kay.test.ActorTestKit;

/** A query for a few rows takes a shorter way than a scan, and keeps the same promises. */
class ShortPassTest {

    private static List<Id<Member>> join(ActorTestKit kit, int count) {
        List<CompletableFuture<Id<Member>>> births =
                IntStream.range(0, count)
                        .mapToObj(number -> kit.system().findOrSpawn(new Member.Join(number)))
                        .toList();
        kit.run();
        return births.stream().map(CompletableFuture::join).toList();
    }

    private static Query<Member> where(ActorTestKit kit, Condition<Member> condition) {
        return Query.from(kit.system().actors(Member.class)).where(condition);
    }

    private static long turns(ActorTestKit kit) {
        return ((Engine) kit.system()).inspector().type("Member").orElseThrow().counters().turns();
    }

    @Test
    void itSeesTheMessagesBroadcastsAndBirthsThatWereSentBeforeIt() {
        ActorTestKit.of(Member.class).seeds(20, kit -> {
            List<Id<Member>> ids = join(kit, 10);
            List<CompletableFuture<Long>> counts = new ArrayList<>();
            for (int round = 1; round <= 5; round++) {
                kit.system().send(ids.get(round), new Member.Rename("new" + round, false));
                counts.add(where(kit, EMAIL.is("new" + round)).count());
                kit.run(round);
                kit.system().send(kit.system().all(Member.class), new Member.Visit());
                counts.add(where(kit, ID.is(ids.getLast()).and(VISITS.atLeast(round))).count());
                kit.run(round);
                var _ = kit.system().findOrSpawn(new Member.Join(100 + round));
                counts.add(where(kit, NUMBER.is(100L + round)).count());
            }
            kit.run();

            assertThat(counts).allSatisfy(count -> assertThat(count).isCompletedWithValue(1L));
        });
    }

    @Test
    void manyShareATurnAlsoBehindMessages() {
        try (ActorTestKit kit = ActorTestKit.of(Member.class).inOrder()) {
            List<Id<Member>> ids = join(kit, 300);
            long before = turns(kit);
            kit.system().send(kit.system().all(Member.class), new Member.Visit());

            List<CompletableFuture<List<Id<Member>>>> found = IntStream.range(0, 300)
                    .mapToObj(number -> where(kit, EMAIL.is(number + "@example.com").and(VISITS.is(1))).ids())
                    .toList();
            kit.run();

            assertThat(found.stream().flatMap(one -> one.join().stream())).containsExactlyElementsOf(ids);
            assertThat(turns(kit) - before).isLessThan(30);
        }
    }

    @Test
    void itNeedsNoHeapButThatOfItsRows() {
        try (ActorTestKit kit = ActorTestKit.of(Member.class).inOrder()) {
            List<Id<Member>> ids = join(kit, 10);
            HeapBudget budget =
                    ((TypeQueries) ((QuerySource.Provider) kit.system().actors(Member.class)).querySource())
                            .host().budget;
            long small = budget.forOneQuery() / 12 - 1;
            List<Lease> scans = Stream.of(budget.forOneQuery(), small, small, small, small - (8 << 10)).map(bytes -> {
                Lease lease = budget.open();
                lease.take(bytes);
                return lease;
            }).toList();
            CompletableFuture<Long> scan = where(kit, VISITS.is(0)).count();

            assertThat(where(kit, EMAIL.is("3@example.com")).ids().join()).containsExactly(ids.get(3));

            kit.run();
            assertThat(scan).isNotDone();
            scans.forEach(Lease::close);
            assertThat(scan.join()).isEqualTo(10);
        }
    }

    @Test
    void rowsAreMergedInOrderAndCountedOnceWhetherItEndsOrGivesUp() {
        for (int members : List.of(30, 6 * ShortPass.MOST_ROWS - 9, 6 * ShortPass.MOST_ROWS, 600)) {
            try (ActorTestKit kit = ActorTestKit.of(Member.class).inOrder()) {
                List<Id<Member>> ids = join(kit, members);
                Query<Member> groundFloor = where(kit, HOME_FLOOR.is(0));

                assertThat(groundFloor.orderBy(NUMBER.descending()).skip(1).limit(2).ids().join())
                        .containsExactly(ids.get(members - 6), ids.get(members - 9));
                assertThat(groundFloor.countBy(HOME_FLOOR).join()).containsEntry(0, members / 3L).hasSize(1);
                assertThat(groundFloor.explain().join().rowsRead()).isEqualTo(members / 3);
            }
        }
    }

    @Test
    void noCrashContradictsIt() {
        ActorTestKit.of(Member.class).commits().seeds(15, kit -> {
            var _ = kit.system().findOrSpawn(new Member.Join(1));
            assertThat(where(kit, EMAIL.is("1@example.com")).count().join()).isOne();

            kit.crash();

            assertThat(where(kit, EMAIL.is("1@example.com")).count().join()).isOne();
        });
    }

    @Test
    void aPanicThatPausesTheTypeFailsItAtOnce() {
        try (ActorTestKit kit = ActorTestKit.of(Member.class)
                .failurePolicy(FailurePolicy.PANIC)
                .settings(builder -> builder.panicScope(PanicScope.TYPE))
                .inOrder()
                .allowPanics()) {
            kit.system().send(join(kit, 3).getFirst(), new Member.Rename("half", true));
            Query<Member> query = where(kit, EMAIL.is("half"));

            assertThatThrownBy(query.count()::join).as("behind it").hasCauseInstanceOf(PanickedException.class);
            assertThatThrownBy(query.count()::join).as("after it").hasCauseInstanceOf(PanickedException.class);
        }
    }

    @Test
    void aWrongConditionIsRefusedAlsoWithoutCandidates() {
        try (ActorTestKit kit = ActorTestKit.of(Member.class).inOrder()) {
            Condition<Member> tooLong = Condition.of("code", Operator.LIKE, "%" + "a_".repeat(1001) + "%");

            assertThatThrownBy(() -> where(kit, EMAIL.is("nobody").and(tooLong)).count().join())
                    .hasCauseInstanceOf(InvalidQueryException.class);
        }
    }

    @Test
    void eachQueryEndsAtItsOwnTimeout() {
        try (ActorTestKit kit = ActorTestKit.of(Member.class).machines(2).inOrder()) {
            kit.network().cut(0, 1);
            List<CompletableFuture<Long>> counts = Stream.of(5, 1, 3, 7)
                    .map(seconds -> where(kit, EMAIL.is("a")).within(Duration.ofSeconds(seconds)).count())
                    .toList();

            for (int ended = 1; ended <= counts.size(); ended++) {
                kit.advance(Duration.ofSeconds(2));
                assertThat(counts).filteredOn(CompletableFuture::isDone).hasSize(ended);
            }
            assertThatThrownBy(counts.getFirst()::join).hasCauseInstanceOf(InspectionException.class)
                    .hasMessageContaining("PT5S");
        }
    }

    @Test
    void itFailsAfterTheSystemHasStopped() {
        Engine system = new ActorSystemBuilder().actorType(Member.class).start();
        Query<Member> query = Query.from(system.actors(Member.class)).where(EMAIL.is("a"));
        system.close();

        assertThatThrownBy(query.count()::join).hasCauseInstanceOf(ActorSystemStoppedException.class);
    }

    @Test
    void aQueryByKeyDoesNotVisitOtherPartitions() {
        try (ActorTestKit kit = ActorTestKit.of(Member.class).settings(builder -> builder.partitions(32)).inOrder()) {
            List<Id<Member>> ids = join(kit, 10);
            long before = turns(kit);

            assertThat(where(kit, NUMBER.is(3L)).ids().join()).containsExactly(ids.get(3));
            assertThat(where(kit, NUMBER.in(List.of(4L, 5L))).stream().map(row -> row.id()))
                    .containsExactlyInAnyOrder(ids.get(4), ids.get(5));
            assertThat(turns(kit) - before).isLessThan(16);
        }
    }
}
