package io.kay.cluster;

import static io.kay.cluster.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.NamedTimer;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.Timer;
import io.kay.cluster.Clerk.Errand;
import io.kay.cluster.Clerk.Hire;
import io.kay.cluster.Clerk.Note;
import io.kay.cluster.Clerk.Notes;
import io.kay.cluster.Clerk.Ring;
import io.kay.commits.CommitException;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.query.Query;

/** All that an application does with its system works on a front, and nothing of it ends with the pod. */
@Slow
class FrontTest {

    private static final Duration DAY = Duration.ofDays(1);

    private Pods pods;

    @BeforeEach
    void open(@TempDir Path cache) {
        pods = new Pods(new MemoryStore(cache));
    }

    @AfterEach
    void close() {
        pods.close();
    }

    private static List<Long> notes(ActorSystem system) {
        return Passbooks.answer(() -> system.collect(system.all(Clerk.class), new Notes(), Collectors.<Long>toList()));
    }

    private static List<Id<Clerk>> hire(ActorSystem system, int count) {
        List<Id<Clerk>> clerks = new ArrayList<>();
        system.together(() -> IntStream.range(0, count).forEach(_ -> clerks.add(system.spawn(new Hire(true)))));
        return clerks;
    }

    @Test
    void whatWasAcknowledgedBeforeTheStartSurvivesThePod() {
        pods.kill(pods.join(2, Pods::builder)); // it has stored nothing, so the next start is still the first
        ClusteredSystem first = pods.join(2, Pods::builder);
        ActorSystem system = first.system();
        assertThat(system.restored()).isEmpty();
        List<Id<Clerk>> clerks = hire(system, 4);
        system.sendAll(clerks, clerk -> clerk, _ -> new Note());
        system.sendAfter(Duration.ofMillis(1), system.all(Clerk.class), new Note());
        system.timer("once").sendAfter(Duration.ofMillis(1), clerks.getFirst(), new Note());
        system.send(system.all(Clerk.class), new Note());
        pods.kill(first);

        ActorSystem next = pods.start(2).system();

        assertThat(next.restored()).isPresent();
        eventually(() -> assertThat(notes(next)).containsExactlyInAnyOrder(4L, 3L, 3L, 3L));
    }

    @Test
    void nothingIsAcknowledgedThatNoDomainHasCommitted() {
        ClusteredSystem owner = pods.start(1);
        Id<Clerk> clerk = owner.system().spawn(new Hire(true));
        ClusteredSystem other = pods.join(1, () -> Pods.builder().inboxWait(Duration.ZERO));
        pods.connect(other, false);
        pods.kill(owner);
        ActorSystem system = other.system();

        List<CompletableFuture<Void>> calls = Stream.<Runnable>of(() -> system.send(clerk, new Note()),
                () -> system.sendAll(List.of(clerk), id -> id, _ -> new Note()),
                () -> system.send(new Passbook.Open("a"), new Passbook.Pay(1)),
                () -> system.sendAfter(DAY, clerk, new Note()), () -> system.timer("a").cancel(),
                () -> system.together(() -> assertThat(system.ask(clerk, new Notes())).isNotCompleted()))
                .map(call -> CompletableFuture.runAsync(call, Thread::startVirtualThread))
                .toList();

        assertThat(calls).allSatisfy(call -> assertThatThrownBy(call::join).cause()
                .hasMessageContainingAll("Domain 0 has not confirmed a commit", "kay.commits.timeout")
                .isInstanceOfSatisfying(CommitException.class, e -> assertThat(e.mayTakeEffect()).isTrue()));
    }

    @Test
    void allMeansTheClusterAndHereThePod() {
        ActorSystem first = pods.start(2).system();
        List<Id<Clerk>> clerks = hire(first, 6);
        Engine second = pods.start(2).system();

        second.send(second.all(Clerk.class), new Note());
        second.send(second.here(Clerk.class), new Note());

        assertThat(second.restored()).isPresent();
        assertThat(notes(first)).containsExactlyInAnyOrder(1L, 1L, 1L, 2L, 2L, 2L);
        assertThat(second.collect(second.here(Clerk.class), new Notes(), Collectors.<Long>toList()).join())
                .containsExactly(2L, 2L, 2L);
        eventually(() -> assertThat(second.actors(Clerk.class).countHere()).isEqualTo(3));
        assertThat(clerks).filteredOn(id -> second.actors(Clerk.class).inspect(id).join().isPresent()).hasSize(3);
        assertThat(second.snapshot().join().instances()).isEqualTo(3);
        assertThat(Query.from(second.actors(Clerk.class)).count().join()).isEqualTo(6);
        assertThatThrownBy(() -> second.inspector().instances("Clerk", null, 1)).hasMessageContaining("Use a query");
        List<Long> paged = new ArrayList<>();
        for (long cursor = AnswerPage.START; cursor != AnswerPage.END;) {
            AnswerPage<Long> page = first.askNext(first.all(Clerk.class), new Notes(), cursor, 2).join();
            paged.addAll(page.answers());
            cursor = page.next();
        }
        assertThat(paged).hasSize(6);
    }

    @Test
    void aPodWithoutADomainSpawnsInAnotherPodAndReadsWithoutCommits() {
        ActorSystem owner = pods.start(1).system();
        ClusteredSystem spare = pods.start(1);
        ActorSystem system = spare.system();
        assertThat(spare.systems()).isEmpty();

        Id<Clerk> clerk = system.spawn(new Hire(true));
        system.together(() -> { // births with and without a key share frames
            for (int i = 0; i < 50; i++) {
                var _ = system.trySpawn(new Hire(true));
                system.send(new Passbook.Open("a"), new Passbook.Pay(i));
            }
        });
        assertThat(system.spawn(new Hire(false)).isNone()).isTrue();
        assertThatThrownBy(system.trySpawn(new Hire(false))::join).hasCauseInstanceOf(RefusedException.class);
        assertThat(system.actors(Passbook.class).find("a").join()).isPresent();
        int before = pods.store.commits();
        for (int i = 0; i < 50; i++) {
            assertThat(system.ask(clerk, new Notes()).join()).isZero();
        }

        assertThat(pods.store.commits() - before).isLessThan(50);
        assertThatThrownBy(system.snapshot()::join).hasMessageContaining("runs no domain");
        pods.kill(spare);
        assertThat(notes(owner)).hasSize(51);
    }

    @Test
    void timersMoveWithTheirDomainsAndTheirHandlesStayValid() {
        ActorSystem first = pods.start(2).system();
        List<Id<Clerk>> clerks = hire(first, 2);
        List<Timer> unnamed = clerks.stream().map(clerk -> first.sendEvery(DAY, clerk, new Note())).toList();
        assertThat(first.timer("daily").sendEvery(DAY, clerks.getFirst(), new Note()).pending()).isPresent();
        assertThat(first.timers()).hasSize(3).first().returns("daily", NamedTimer::name);
        assertThatThrownBy(() -> first.sendEvery(DAY, first.here(Clerk.class), new Note()))
                .hasMessageContaining("Use all(...)");
        ActorSystem second = pods.start(2).system();

        second.timer("daily").sendEvery(DAY, clerks.getFirst(), new Note());
        assertThat(second.timers()).isNotEmpty().hasSize(3 - first.timers().size());
        unnamed.forEach(Timer::cancel);
        second.timer("daily").cancel();

        assertThat(first.timers()).isEmpty();
        assertThat(second.timers()).isEmpty();
    }

    @Test
    void aHandlerThatUsesTheFrontDoesNotWaitForItself() {
        ActorSystem system = pods.start(1).system();
        Id<Clerk> clerk = system.spawn(new Hire(true));
        Clerk.ERRANDS.put(1L, () -> {
            system.sendAll(List.of(clerk, system.spawn(new Hire(true))), id -> id, _ -> new Note());
            system.sendAfter(Duration.ofMillis(1), clerk, new Note());
            system.send(new Passbook.Open("a"), new Passbook.Pay(1));
        });

        system.send(clerk, new Errand(1));

        eventually(() -> assertThat(notes(system)).containsExactlyInAnyOrder(2L, 1L));
        assertThat(Passbooks.readAll(system)).containsExactly(new Passbook.Entries("a", List.of(1L)));
    }

    @Test
    void panicsOfAllDomainsOfThePodHaveNumbersOfTheirOwn() {
        ClusteredSystem pod =
                pods.join(3, () -> Pods.builder().failurePolicy(FailurePolicy.PANIC).panicScope(PanicScope.INSTANCE));
        pod.start();
        ActorSystem system = pod.system();
        hire(system, 3).forEach(clerk -> system.send(clerk, new Errand(-1)));
        eventually(() -> assertThat(system.panics()).map(Panic::number).containsOnly(1L, 1_000_001L, 2_000_001L));

        system.resume(1_000_001, ResumeAction.SKIP_MESSAGE).join();

        assertThat(system.resume().join()).isEqualTo(2);
        assertThat(system.isPanicked()).isFalse();
    }

    @Test
    void pagesAndInstancesOfAllPodsHearEachBroadcastOnce() {
        Engine first = pods.start(2).system();
        List<Id<Clerk>> clerks = hire(first, 2);
        AlarmPage early = new AlarmPage(first);
        Engine second = pods.start(2).system();
        List<AlarmPage> pages = List.of(early, new AlarmPage(second));

        first.send(clerks.get(0), new Ring(1));
        first.send(clerks.get(1), new Ring(2));
        second.send(second.all(Alarm.class), new Alarm.Rung(3));

        eventually(() -> assertThat(pages).allSatisfy(page -> assertThat(page.heard)
                .containsExactlyInAnyOrder(new Alarm.Rung(1), new Alarm.Rung(2), new Alarm.Rung(3))));
        eventually(() -> assertThat(List.of(notes(first), notes(second))).containsOnly(List.of(3L, 3L)));
    }
}
