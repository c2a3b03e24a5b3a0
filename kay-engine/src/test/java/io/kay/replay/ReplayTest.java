package io.kay.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Panic;
import io.kay.PanicListener;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.storage.file.FastDisk;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.Simulation;

/** The replay of a stored journal ends where its run did: each desk has the same log, with the same times. */
@Slow
@Promise(page = "docs/upgrading.md", value = "A start replays the journal of an earlier release whole")
class ReplayTest {

    private static final int DESKS = Desk.FRAGILE;

    @TempDir private Path directory;
    private final AtomicInteger reported = new AtomicInteger();
    private ActorSystemBuilder builder;
    private Engine system;

    @BeforeEach
    void prepare() {
        builder = FastDisk.use(Desk.builder(directory)).panicListener(new PanicListener() {
            @Override
            public void onPanic(Panic panic) {
                reported.incrementAndGet();
            }
        });
    }

    @AfterEach
    void stop() {
        Outside.broken = false;
        Outside.silent = false;
        Outside.gate = new CountDownLatch(0);
        if (system != null) {
            system.close();
        }
    }

    /** Returns what the run has noted. */
    private List<String> replay(String journal) {
        List<String> noted = KilledJournals.unpack("desks-" + journal, directory);
        system = builder.start();
        return noted;
    }

    /** Without a last snapshot, a stop leaves the directory as a crash does. */
    private void crash() {
        system.close();
        system = builder.start();
    }

    private List<String> logsAndTimers() {
        return Stream.concat(
                IntStream.rangeClosed(0, DESKS)
                        .mapToObj(desk -> system.find(Desk.at(desk)).join().map(_ -> Desk.lines(system, desk)))
                        .map(Optional::toString),
                system.timers().stream().map(timer -> timer.name() + " " + timer.pending())).toList();
    }

    private List<String> notes() {
        return IntStream.range(0, DESKS).mapToObj(desk -> Desk.notes(system, desk).toString()).toList();
    }

    /**
     * In {@code equal}, one of twenty equal messages has panicked, for half of them before a snapshot. In
     * {@code panics}, an alarm, a birth, a handler down a chain and a broadcast have. The name tells the resolution.
     */
    @ParameterizedTest
    @CsvSource({"timers-and-alarms, SYSTEM", "chain, SYSTEM", "spin, SYSTEM", "panic-of-a-replay, SYSTEM",
            "outside-timers, SYSTEM", "killed-over-a-question, SYSTEM",
            "equal-skip-message-system, SYSTEM", "equal-retry-message-type, TYPE",
            "equal-kill-instance-instance, INSTANCE", "equal-skip-message-instance, INSTANCE",
            "equal-retry-message-instance, INSTANCE", "equal-kill-instance-system, SYSTEM",
            "panics-skip-message, SYSTEM", "panics-retry-message, SYSTEM", "panics-kill-instance, SYSTEM"})
    void allIsAsItWasAndResolvedPanicsStayResolved(String journal, PanicScope scope) {
        Simulation simulation = ClockProbe.at(KilledJournals.WRITTEN);
        simulation.drive(builder).panicScope(scope).commits(scope == PanicScope.INSTANCE);

        List<String> before = replay(journal);

        assertThat(logsAndTimers()).isEqualTo(before);
        simulation.drive(builder);
        crash();
        assertThat(logsAndTimers()).isEqualTo(before);
        assertThat(system.panics()).isEmpty();
        assertThat(reported).hasValue(0);
    }

    @Test
    void timersAndAlarmsFireWhereTheyFiredWithAnotherNumberOfPartitions() {
        builder.partitions(1);

        replay("timers-and-alarms");

        assertThat(notes()).containsOnly(List.of(1L, Desk.ALARM, 1000L).toString());
    }

    @Test
    void timersFireByTheClockAfterTheReplay() {
        replay("timers-and-alarms");

        system.send(Desk.at(0), new Desk.Later(2));

        await().until(() -> Desk.notes(system, 0).contains(2L));
    }

    /**
     * The process was killed three times under concurrent senders, timers, alarms and snapshots, once at its start. It
     * has noted a desk, the length of its log and the hash of that, again and again.
     */
    @Test
    void allThatAProcessUnderLoadHasShownIsStillTrue() {
        List<String> shown = replay("under-load");

        var logs = IntStream.range(0, 3).mapToObj(desk -> Desk.lines(system, desk)).toList();
        assertThat(shown).hasSizeGreaterThan(400).allSatisfy(line -> {
            int[] parts = Stream.of(line.split(" ", -1)).mapToInt(Integer::parseInt).toArray();
            assertThat(logs.get(parts[0]).subList(0, parts[1]).hashCode()).isEqualTo(parts[2]);
        });
    }

    @Test
    void theKeyOfAnIdleInstanceIsFreeAgainForItsSuccessor() {
        Id<Visit> second = Id.parse(replay("idle-key").getFirst());

        assertThat(system.find(new KeyAddress<>(Visit.class, "ann")).join()).contains(second);
    }

    /** The run has handled one risk, and skipped a second one. The start's snapshot is no place for that resolution. */
    @Test
    void aMessageThatThrowsOnlyInTheReplayIsNotSkippedForAnother() {
        Outside.broken = true;
        replay("second-skipped");
        Outside.broken = false;

        assertThat(system.panics()).extracting(Panic::message).containsExactly(new Desk.Risk(0));
        assertThat(system.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join()).isOne();
        await().until(() -> Desk.notes(system, 0).equals(List.of(0L, 100L, 1L)));
    }

    /** The question is under way when the skipped risk panics once more, only to be skipped again. */
    @ParameterizedTest
    @EnumSource(PanicScope.class)
    void aPanicThatTheJournalHasResolvedFailsNoLaterQuestion(PanicScope scope) {
        builder.panicScope(scope);
        Outside.broken = true;
        replay("second-skipped");
        Outside.broken = false;
        Outside.gate = new CountDownLatch(2);
        var resumed = system.resume(_ -> true, ResumeAction.RETRY_MESSAGE);
        await().until(() -> Outside.gate.getCount() == 1);

        var lines = system.ask(Desk.at(0), new Desk.Read());
        Outside.gate.countDown();

        assertThat(lines.join()).extracting(Desk.Line::note).containsExactly(0L, 100L, 1L);
        assertThat(resumed.join()).isOne();
    }

    /** With one worker, the first panic of the replay pauses the other partition before its call. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void simultaneousPanicsStayResolvedInEitherOrder(int firstPartition) {
        builder.workers(1);

        List<String> before = replay("simultaneous-" + firstPartition);

        assertThat(notes()).isEqualTo(before);
    }

    @Test
    void aPanicThatComesBackInAReplayStaysOpenUntilItIsResolvedForGood() {
        builder.commits(true);
        Outside.broken = true;
        replay("open-panic");
        Outside.broken = false;
        crash();

        assertThat(system.resume(_ -> true, ResumeAction.SKIP_MESSAGE).join()).isOne();
        crash();

        assertThat(system.panics()).isEmpty();
        assertThat(Desk.notes(system, 0)).containsExactly(0L);
    }

    /** No work ends before all has begun, so a replay that waits for each would reach its timeouts. */
    @Test
    void offloadedWorkOverlapsAndItsResultsKeepTheirPlaces() {
        Outside.gate = new CountDownLatch(30);

        List<String> before = replay("offloaded");

        assertThat(Desk.notes(system, 0)).map(String::valueOf).isEqualTo(before);
    }

    @Test
    void aResultThatHadNotComeFollowsTheJournal() {
        replay("result-missing");

        await().until(() -> Desk.notes(system, 0).equals(List.of(2L, 1L)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuestionThatTimedOutDoesSoAgain(boolean answeredInTheReplay) {
        Outside.silent = !answeredInTheReplay;

        replay("timed-out");

        assertThat(Desk.notes(system, 0)).containsExactly(Desk.TIMED_OUT, 1L);
    }

    @Test
    void theDispatcherOfAReplayPassesOnEveryCall() throws ClassNotFoundException {
        assertThat(Stream.of(Class.forName("io.kay.internal.storage.former.replay.ReplayDispatcher").getMethods())
                .filter(method -> method.getDeclaringClass() == Dispatcher.class
                        && (method.getModifiers() & (Modifier.FINAL | Modifier.STATIC)) == 0)
                .map(Method::getName)).isEmpty();
    }
}
