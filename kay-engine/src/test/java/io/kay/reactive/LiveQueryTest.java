package io.kay.reactive;

import static io.kay.reactive.Trip__Fields.KM;
import static io.kay.reactive.Trip__Fields.NUMBER;
import static io.kay.reactive.Trip__Fields.RIDER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.test.scheduler.VirtualTimeScheduler;

import io.kay.Actor;
import io.kay.ActorSystemStoppedException;
import io.kay.Actors;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.Message;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.query.Group;
import io.kay.query.InvalidQueryException;
import io.kay.query.Query;
import io.kay.query.QueryPage;
import io.kay.query.Summary;
import io.kay.reactive.Trip.Driver;
import io.kay.reactive.Trip.Line;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;

/** Watched queries in the test kit, where no period passes unless the test says so. */
@SuppressWarnings("NullAway.Init") // each test starts a kit of its own
@Slow
@Promise(page = "docs/queries.md#watch-a-query",
        value = "A watched query gives only results that differ, runs once for all equal viewers, and does not run"
                + " while its type is unchanged")
class LiveQueryTest {

    private static final Duration PERIOD = Duration.ofHours(1);

    private final VirtualTimeScheduler time = VirtualTimeScheduler.getOrSet();
    private final List<Viewer<?>> viewers = new ArrayList<>();
    private ActorTestKit kit;
    private Actors<Trip> trips;
    private ReactiveActorSystem reactive;

    private static final class Viewer<R> extends BaseSubscriber<R> {

        final List<R> seen = new ArrayList<>();
        final long demand;
        @Nullable Throwable failure;

        Viewer(long demand) {
            this.demand = demand;
        }

        @Override
        protected void hookOnSubscribe(Subscription subscription) {
            request(demand);
        }

        @Override
        protected void hookOnNext(R result) {
            seen.add(result);
        }

        @Override
        protected void hookOnError(Throwable thrown) {
            failure = thrown;
        }
    }

    private static ActorTestKitBuilder builder() {
        return ActorTestKit.of(Trip.class, Driver.class);
    }

    /** Trip 1 has gone 10 km. */
    private void start(ActorTestKit started) {
        kit = started;
        trips = kit.actors(Trip.class);
        reactive = new ReactiveActorSystem(kit.system());
        trips.of(1).drive(10);
        kit.run();
    }

    private void start() {
        start(builder().inOrder());
    }

    @AfterEach
    void close() {
        viewers.forEach(Viewer::dispose);
        VirtualTimeScheduler.reset();
        kit.close();
    }

    private LiveQuery<Trip> live(Query<Trip> query) {
        return reactive.watchQuery(query, PERIOD);
    }

    private Query<Trip> all() {
        return Query.from(trips).orderBy(NUMBER.ascending());
    }

    private Query<Trip> longest() {
        return Query.from(trips).where(KM.atLeast(0)).orderBy(KM.descending()).limit(1);
    }

    private <R> Viewer<R> view(Flux<R> results) {
        return view(results, Long.MAX_VALUE);
    }

    private <R> Viewer<R> view(Flux<R> results, long demand) {
        Viewer<R> viewer = results.subscribeWith(new Viewer<>(demand));
        viewers.add(viewer);
        kit.run();
        return viewer;
    }

    private void pass(Duration duration) {
        kit.run();
        time.advanceTimeBy(duration);
        kit.run();
    }

    /** How often a list with one line runs meanwhile. */
    private static int runs(Runnable action) {
        int before = Trip.LINES.get();
        action.run();
        return Trip.LINES.get() - before;
    }

    private static List<Integer> kms(List<Line> lines) {
        return lines.stream().map(Line::km).toList();
    }

    private Viewer<List<Integer>> viewKms(Query<Trip> query) {
        return view(live(query).list(Line.class).map(LiveQueryTest::kms));
    }

    @Test
    void aThousandViewersCauseAsManyRunsAsOneAndGetOneObject() {
        start();
        List<Viewer<List<Line>>> crowd = new ArrayList<>();

        assertThat(runs(() -> IntStream.range(0, 1000).forEach(_ -> crowd.add(view(live(longest()).list(Line.class))))))
                .isOne();
        for (int i = 0; i < 3; i++) {
            trips.of(1).drive(1);
            assertThat(runs(() -> pass(PERIOD))).isOne();
        }

        assertThat(crowd.getFirst().seen).extracting(LiveQueryTest::kms)
                .containsExactly(List.of(10), List.of(11), List.of(12), List.of(13));
        assertThat(crowd).allSatisfy(viewer -> assertThat(viewer.seen).hasSize(4)
                .last()
                .isSameAs(crowd.getFirst().seen.getLast()));
        assertThat(reactive.viewers.watchers.size()).isOne();
    }

    @Test
    void nothingRunsWhileTheTypeIsOnlyRead() {
        start();
        Viewer<List<Integer>> viewer = viewKms(longest());

        assertThat(trips.of(1).km()).isEqualTo(10);
        assertThat(all().count().join()).isOne();
        kit.actors(Driver.class).of("ann").rename("Ann");
        kit.run();
        long steps = kit.steps();

        assertThat(runs(() -> pass(PERIOD.multipliedBy(5)))).isZero();
        assertThat(kit.steps()).as("no worker wakes").isEqualTo(steps);
        assertThat(viewer.seen).hasSize(1);
    }

    @Test
    void aTypeThatKeepsChangingRunsOnceInEachPeriodForViewersOfAllPeriods() {
        start();
        Viewer<List<Integer>> often = viewKms(longest());
        Viewer<List<Line>> seldom = view(reactive.watchQuery(longest(), PERIOD.multipliedBy(2)).list(Line.class));

        assertThat(runs(() -> IntStream.range(0, 40).forEach(_ -> {
            trips.of(1).drive(1);
            pass(PERIOD.dividedBy(10));
        }))).isEqualTo(4);

        assertThat(often.seen).containsExactly(List.of(10), List.of(20), List.of(30), List.of(40), List.of(50));
        assertThat(seldom.seen).hasSize(3);
    }

    @Test
    void aResultComesOnlyIfItHasChanged() {
        record Tens(int km) {
            Tens {
                km /= 10;
            }
        }
        start();
        Viewer<List<Integer>> exact = viewKms(longest());
        Viewer<List<Tens>> rounded = view(live(longest()).list(Tens.class));

        trips.of(2).drive(5);
        pass(PERIOD);
        trips.of(1).drive(1);
        pass(PERIOD);

        assertThat(exact.seen).containsExactly(List.of(10), List.of(11));
        assertThat(rounded.seen).hasSize(1);
    }

    @Test
    void anEqualsThatLeavesOutAFieldHidesNoChange() {
        record ByNumber(int number, int km) {
            @Override
            public boolean equals(Object other) {
                return other instanceof ByNumber trip && trip.number == number;
            }

            @Override
            public int hashCode() {
                return number;
            }
        }
        start();
        Viewer<List<ByNumber>> viewer = view(live(all()).list(ByNumber.class));

        trips.of(1).drive(1);
        pass(PERIOD);

        assertThat(viewer.seen).extracting(list -> list.getFirst().km()).containsExactly(10, 11);
    }

    @Test
    void eachKindOfChangeArrives() {
        start(builder().inOrder().allowFailures());
        Viewer<List<Integer>> viewer = viewKms(all());
        Consumer<List<Integer>> shows = kms -> {
            pass(PERIOD);
            assertThat(viewer.seen.getLast()).isEqualTo(kms);
        };

        trips.send(2, trip -> trip.drive(0));
        shows.accept(List.of(10, 0));
        assertThat(trips.of(2).driveAndTell(1)).isOne();
        shows.accept(List.of(10, 1));
        var second = trips.find(2).join().orElseThrow();
        kit.send(second, trips.message(trip -> trip.drive(1)));
        shows.accept(List.of(10, 2));
        trips.send(2, trip -> trip.drive(5));
        shows.accept(List.of(10, 7));
        kit.send(trips.all(), trips.message(trip -> trip.drive(1)));
        shows.accept(List.of(11, 8));
        trips.of(1).handOver(2, 2);
        shows.accept(List.of(9, 10));
        kit.transactions().run(() -> trips.of(1).drive(3));
        shows.accept(List.of(12, 10));
        trips.of(1).resetLater();
        shows.accept(List.of(12, 10));
        kit.advance(Duration.ofMinutes(2));
        shows.accept(List.of(0, 10));
        trips.send(1, Trip::end);
        shows.accept(List.of(10));
        int results = viewer.seen.size();
        trips.send(2, Trip::crash);
        shows.accept(List.of(10));

        assertThat(viewer.seen).as("what is undone is never seen").hasSize(results);
    }

    @ActorType
    abstract static class Fuse implements Actor<Fuse> {

        record Insert() implements Spawning<Fuse> {}

        record Blow() implements Message<Fuse> {}

        protected abstract boolean blown();

        protected abstract void blown(boolean value);

        @Spawn
        void insert(Insert insert) {}

        @Receive
        void blow(Blow blow) {
            blown(true);
            throw new IllegalStateException("blown");
        }
    }

    @Test
    void aPanicShowsNothingOfItsCallAndItsResolutionArrives() {
        record State(boolean blown) {}
        start(ActorTestKit.of(Trip.class, Driver.class, Fuse.class)
                .failurePolicy(FailurePolicy.PANIC)
                .settings(system -> system.panicScope(PanicScope.INSTANCE))
                .inOrder()
                .allowPanics());
        Id<Fuse> fuse = kit.spawn(new Fuse.Insert());
        Viewer<List<State>> viewer =
                view(reactive.watchQuery(Query.from(kit.actors(Fuse.class)), PERIOD).list(State.class));
        kit.send(fuse, new Fuse.Blow());
        pass(PERIOD);
        assertThat(viewer.seen).containsExactly(List.of(new State(false)));

        assertThat(kit.system().resume(_ -> true, ResumeAction.KILL_INSTANCE).join()).isOne();
        pass(PERIOD);

        assertThat(viewer.seen).containsExactly(List.of(new State(false)), List.of());
    }

    @Test
    void aChangeOfAnInstanceThatTheResultRefersToArrives() {
        record Name(String name) {}
        record Driven(int number, Name driver) {}
        start();
        kit.actors(Driver.class).of("ann").rename("Ann");
        trips.of(1).assign("ann");
        Viewer<List<Driven>> viewer = view(live(all()).list(Driven.class));

        kit.actors(Driver.class).of("ann").rename("Anna");
        pass(PERIOD);

        assertThat(viewer.seen).extracting(list -> list.getFirst().driver().name()).containsExactly("Ann", "Anna");
    }

    @Test
    void countsSumsGroupsPagesAndIdsAreWhatTheQueryGives() {
        start();
        LiveQuery<Trip> live = live(all().limit(1));
        Viewer<Long> count = view(live.count());
        Viewer<Summary<Integer, BigDecimal>> sum = view(live.summary(KM));
        Viewer<SequencedMap<Integer, Long>> countBy = view(live.countBy(KM));
        Viewer<SequencedMap<Integer, Summary<Integer, BigDecimal>>> sumBy = view(live.summaryBy(NUMBER, KM));
        Viewer<List<Group>> groups = view(live.groups(List.of("km"), List.of("number")));
        Viewer<QueryPage<Line>> page = view(live.page(Line.class));
        var ids = view(live.ids());

        trips.of(2).drive(5);
        pass(PERIOD);

        assertThat(count.seen).containsExactly(1L, 2L);
        assertThat(sum.seen).extracting(one -> one.sum()).containsExactly(BigDecimal.TEN, BigDecimal.valueOf(15));
        assertThat(countBy.seen.getLast()).containsExactly(Map.entry(5, 1L), Map.entry(10, 1L)).isUnmodifiable();
        assertThat(sumBy.seen.getLast()).isEqualTo(all().summaryBy(NUMBER, KM).join()).isUnmodifiable();
        assertThat(groups.seen.getLast()).isEqualTo(all().groups(List.of("km"), List.of("number")).join());
        assertThat(page.seen).extracting(QueryPage::total).containsExactly(1L, 2L);
        assertThat(ids.seen).containsExactly(all().limit(1).ids().join());
    }

    @Test
    void queriesThatDifferInAnythingAreNotMixedUp() {
        start();
        trips.of(1).book("ann");
        trips.of(2).book("bob");
        trips.of(2).drive(20);
        record Number(int number) {}

        assertThat(Stream
                .of(all().where(RIDER.is("ann")), all().where(RIDER.is("bob")), all().where(RIDER.isNot("bob")), all(),
                        all().limit(1), all().skip(1), Query.from(trips).orderBy(NUMBER.descending()))
                .map(query -> viewKms(query).seen.getFirst())).containsExactly(List.of(10), List.of(20), List.of(10),
                        List.of(10, 20), List.of(10), List.of(20), List.of(20, 10));
        assertThat(view(live(all()).list(Number.class)).seen).containsExactly(List.of(new Number(1), new Number(2)));
        assertThat(view(live(all()).summary(KM)).seen.getFirst().max()).isEqualTo(20);
        assertThat(view(live(all()).summary(NUMBER)).seen.getFirst().max()).isEqualTo(2);
    }

    interface Stops {
        List<String> stops();
    }

    @Test
    void noViewerCanChangeWhatAnotherSees() {
        @SuppressWarnings("ArrayRecordComponent") // what is tested
        record Album(byte[] photo) {}
        record Route(List<String> stops) {
            Route {
                stops = new ArrayList<>(stops);
            }
        }
        start();
        trips.of(1).stop("Ulm", new byte[] {7});

        view(live(all()).list(Album.class)).seen.getFirst().getFirst().photo()[0] = 0;
        view(live(all()).list(Route.class)).seen.getFirst().getFirst().stops().clear();
        List<Stops> shared = view(live(all()).list(Stops.class)).seen.getFirst();

        Viewer<List<Album>> albums = view(live(all()).list(Album.class));
        trips.of(1).drive(1);
        pass(PERIOD);
        assertThat(albums.seen).singleElement().satisfies(list -> assertThat(list.getFirst().photo()).contains(7));
        assertThat(view(live(all()).list(Route.class)).seen.getFirst().getFirst().stops()).containsExactly("Ulm");
        assertThat(view(live(all()).list(Stops.class)).seen.getFirst()).isSameAs(shared).isUnmodifiable();
        assertThat(shared.getFirst().stops()).isUnmodifiable();
    }

    @Test
    void aNewViewerSeesWhatWasSentBeforeItAndThenEachChange() {
        start();
        Viewer<List<Integer>> old = viewKms(all());

        trips.send(1, trip -> trip.drive(1));
        Viewer<List<Integer>> young = viewKms(all());
        trips.of(1).drive(-1);
        pass(PERIOD);

        assertThat(young.seen).containsExactly(List.of(11), List.of(10));
        assertThat(old.seen).containsExactly(List.of(10));
    }

    @Test
    void aViewerInATransactionIsRefused() {
        start();
        List<Object> seen = new ArrayList<>();

        kit.transactions().run(() -> {
            trips.of(1).drive(1);
            var _ = live(all().where(NUMBER.is(1))).list(Line.class).subscribe(seen::add, seen::add);
        });
        kit.run();

        assertThat(seen).singleElement().asString().contains("watchQuery cannot be part of a handler or a transaction");
    }

    @Test
    void aSlowViewerGetsOnlyTheLatestResult() {
        start();
        Viewer<List<Integer>> slow = view(live(all()).list(Line.class).map(LiveQueryTest::kms), 1);
        Viewer<List<Integer>> fast = viewKms(all());
        for (int i = 0; i < 5; i++) {
            trips.of(1).drive(1);
            pass(PERIOD);
        }

        slow.request(10);

        assertThat(slow.seen).containsExactly(List.of(10), List.of(15));
        assertThat(fast.seen).hasSize(6);
    }

    @Test
    void aRunThatFailsEndsItsViewersAndANewOneBeginsAfresh() {
        start();
        Viewer<List<Integer>> fast = viewKms(all());
        Viewer<List<Line>> stalled = view(live(all()).list(Line.class), 1);
        Viewer<Long> other = view(live(all()).count());

        trips.of(1).drive(Trip.TOO_FAR - 10);
        pass(PERIOD);

        assertThat(fast.failure).hasRootCauseMessage("too far");
        assertThat(stalled.failure).hasRootCauseMessage("too far");
        assertThat(other.failure).isNull();
        assertThat(reactive.viewers.size()).isOne();
        trips.of(1).drive(1);
        assertThat(viewKms(all()).seen).containsExactly(List.of(Trip.TOO_FAR + 1));
    }

    @Test
    void aWrongResultFailsTheStream() {
        record Wrong(int miles) {}
        start();

        assertThat(view(live(all()).list(Wrong.class)).failure).isInstanceOf(InvalidQueryException.class)
                .hasMessageContaining("miles");
        assertThat(reactive.viewers.size()).isZero();
    }

    @Test
    void aQueryBeyondTheLimitIsRefusedUntilAnotherIsLeft() {
        start();
        reactive = new ReactiveActorSystem(kit.system(), 2);
        Viewer<List<Integer>> first = viewKms(all().limit(1));
        var _ = viewKms(all().limit(2));

        assertThat(viewKms(all().limit(3)).failure).isInstanceOf(InspectionException.class)
                .hasMessageContainingAll("2 different queries", "higher limit");
        assertThat(viewKms(all().limit(2)).seen).hasSize(1);
        first.dispose();
        assertThat(viewKms(all().limit(3)).seen).hasSize(1);
    }

    @Test
    void aResultIsRefusedWhileOthersHaveTheHeap() {
        start();
        Viewer<List<Integer>> viewer = viewKms(all());
        long own = reactive.viewers.heap.getAndAdd(Long.MAX_VALUE / 2);

        trips.of(1).drive(1);
        pass(PERIOD);
        assertThat(viewer.seen).as("it has not grown").hasSize(2);
        trips.of(2).drive(1);
        pass(PERIOD);

        assertThat(own).isPositive();
        assertThat(viewer.failure).isInstanceOf(InspectionException.class).hasMessageContaining("io.kay.query.heap");
        assertThat(reactive.viewers.heap).hasValue(Long.MAX_VALUE / 2);
    }

    @Test
    void theLastViewerThatLeavesFreesEverything() {
        start();
        Viewer<List<Integer>> first = viewKms(longest());
        Viewer<List<Integer>> second = viewKms(longest());
        first.dispose();
        trips.of(1).drive(1);
        pass(PERIOD);
        assertThat(second.seen).hasSize(2);
        trips.of(1).drive(1);

        assertThat(runs(() -> {
            time.advanceTimeBy(PERIOD); // a run begins
            second.dispose();
            live(all()).list(Line.class).subscribe().dispose(); // so does a first one
            pass(PERIOD.multipliedBy(2));
        })).isZero();

        assertThat(reactive.viewers.size()).isZero();
        assertThat(reactive.viewers.watchers.size()).isZero();
        assertThat(reactive.viewers.heap).hasValue(0);
    }

    @Test
    void aCrashEndsTheStreamAndANewViewerFindsTheCommittedState() {
        start(builder().commits().inOrder());
        Viewer<List<Integer>> viewer = viewKms(all());
        trips.of(1).drive(1);
        pass(PERIOD);

        kit.crash();
        trips = kit.actors(Trip.class);

        assertThat(viewKms(all()).seen).containsExactly(List.of(11));
        pass(PERIOD);
        assertThat(viewer.seen).containsExactly(List.of(10), List.of(11));
        assertThat(viewer.failure).isInstanceOf(ActorSystemStoppedException.class);
    }

    @Test
    void changesOnOtherMachinesArriveAndWithoutAnyNothingRuns() {
        start(builder().machines(3).inOrder());
        Viewer<List<Integer>> viewer = viewKms(longest());

        for (int number = 2; number < 10; number++) {
            trips.of(number).drive(10 * number);
            assertThat(runs(() -> pass(PERIOD))).isOne();
            assertThat(viewer.seen.getLast()).containsExactly(10 * number);
            assertThat(runs(() -> pass(PERIOD))).isZero();
        }
        assertThat(runs(() -> viewKms(longest()))).isZero();
    }

    @Test
    void whereverALookFallsItSeesWholeTransactionsAndTheLastChange() {
        start(builder().machines(2).seed(1));
        trips.of(0).drive(0);
        Random random = new Random(1);
        Viewer<Summary<Integer, BigDecimal>> sum = view(live(all()).summary(KM));
        Viewer<List<Integer>> list = viewKms(all());

        for (int round = 0; round < 100; round++) {
            for (int i = random.nextInt(3); i >= 0; i--) {
                int from = random.nextInt(4);
                int to = (from + 1 + random.nextInt(3)) % 4;
                trips.send(from, trip -> trip.handOver(to, 1));
                kit.run(random.nextInt(30));
                time.advanceTimeBy(PERIOD);
                kit.run(random.nextInt(30));
            }
            pass(PERIOD);
            assertThat(list.seen.getLast()).isEqualTo(kms(all().list(Line.class).join()));
        }

        assertThat(sum.seen).extracting(one -> one.sum()).containsOnly(BigDecimal.TEN);
    }
}
