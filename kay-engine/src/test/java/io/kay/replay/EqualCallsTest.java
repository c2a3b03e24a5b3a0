package io.kay.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.KeyAddress;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Slow;
import io.kay.replay.Till.Bank;
import io.kay.simulation.ClockProbe;
import io.kay.simulation.Simulation;

/**
 * A recorded resolution belongs to one call, and not to an equal one that the run has handled. Each stored journal
 * has deposits of 10 to till 1, of which the bank has failed the second, unless a test says otherwise.
 */
@Slow
class EqualCallsTest {

    private static final KeyAddress<Till> TILL = new KeyAddress<>(Till.class, 1);

    @TempDir private Path directory;

    private PanicScope scope = PanicScope.SYSTEM;
    private final Duration settling = Duration.ofMillis(100);
    private final Simulation simulation = Simulation.inOrder();
    private Engine system;

    @AfterEach
    void stop() {
        system.close();
    }

    private void replay(String journal, Integer... failingCalls) {
        long ended = Long.parseLong(KilledJournals.unpack("tills-" + journal, directory).getFirst());
        ClockProbe.skip(simulation, Duration.ofNanos(ended - simulation.time()));
        Bank.failAt(failingCalls);
        system = simulation.drive(new ActorSystemBuilder())
                .actorType(Till.class)
                .partitions(1)
                .turnMessages(4)
                .failurePolicy(FailurePolicy.PANIC)
                .panicScope(scope)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .start();
        settle();
    }

    private void settle() {
        long end = simulation.time() + settling.toNanos();
        for (int steps = 0; simulation.step() || simulation.moveToTimer(end); steps++) {
            assertThat(steps).isLessThan(100_000);
        }
    }

    private void resume(ResumeAction action) {
        assertThat(system.resume(_ -> true, action).join()).isOne();
        settle();
    }

    private long balance(int till) {
        return system.ask(new KeyAddress<>(Till.class, till), new Till.Balance()).join();
    }

    @ParameterizedTest
    @CsvSource({"messages-system, SYSTEM, 1", "messages-instance, INSTANCE, 1", "burst-type, TYPE, 1",
            "burst-instance, INSTANCE, 1", "broadcasts-system, SYSTEM, 2", "broadcasts-instance, INSTANCE, 2"})
    void aCallThatThrowsOnlyInTheReplayIsNotSkippedForALaterEqualOne(String journal, PanicScope paused, int failing) {
        scope = paused;

        replay(journal, failing);

        assertThat(system.panics()).singleElement()
                .satisfies(panic -> assertThat(panic.cause()).hasMessage("The bank is closed"));
        resume(ResumeAction.RETRY_MESSAGE);
        assertThat(system.panics()).isEmpty();
        assertThat(balance(1)).isEqualTo(10);
    }

    @Test
    void norIsAnAlarm() {
        replay("alarms", 1);

        assertThat(system.panics()).singleElement()
                .satisfies(panic -> assertThat(panic.cause()).hasMessage("The bank is closed"));
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 0"})
    void aFunctionOfAReplyTakesOnlyItsOwnResolution(int failingInTheReplay, int openPanics) {
        replay("replies", failingInTheReplay);

        assertThat(system.panics()).hasSize(openPanics);
    }

    /** Till 1 handed its balance to till 0 between the two deposits, and a third one followed. */
    @ParameterizedTest
    @CsvSource({"same-state-skip-message, true", "same-state-kill-instance, false"})
    void anEarlierCallWithTheSameMomentMessageAndStateIsHandledAgain(String journal, boolean alive) {
        replay(journal);

        assertThat(system.panics()).isEmpty();
        assertThat(balance(0)).isEqualTo(10);
        assertThat(system.find(TILL).join().isPresent()).isEqualTo(alive);
        if (alive) {
            assertThat(balance(1)).isEqualTo(10);
        }
    }

    /**
     * A deposit of 1 throws only in the replay. So all records of the next one, which failed again when it was retried,
     * are read before it is handled.
     */
    @ParameterizedTest
    @CsvSource({"twice-skip-message, 1", "twice-retry-message, 11"})
    void equalFailuresBehindAPausedReplayEachKeepTheirResolution(String journal, long balance) {
        replay(journal, 1);
        resume(ResumeAction.RETRY_MESSAGE);

        assertThat(system.panics()).isEmpty();
        assertThat(balance(1)).isEqualTo(balance);
    }

    /** A snapshot does not keep the moments of deferred messages, so these are compared with all records before it. */
    @Test
    void aDeferredMessageOfTheSnapshotIsNotSkippedForAnotherOne() {
        scope = PanicScope.INSTANCE;

        replay("deferred");

        assertThat(balance(1)).isEqualTo(200 * 20);
    }
}
