package io.kay.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.JournalSettings;
import io.kay.JournalSync;
import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;
import io.kay.replay.Till.Bank;
import io.kay.replay.Till.Deposit;
import io.kay.simulation.Simulation;

/**
 * A recorded resolution belongs to one call, and not to an equal one that the run has handled. The simulation's clock
 * stands still, so what is sent without a step in between arrives in one moment. A stop takes no snapshot.
 */
@FromTier(Tier.CI)
class EqualCallsTest {

    private static final KeyAddress<Till> TILL = new KeyAddress<>(Till.class, 1);

    @TempDir private Path directory;

    private PanicScope scope = PanicScope.SYSTEM;
    private Duration settling = Duration.ofMillis(100);
    private Simulation simulation = Simulation.inOrder();
    private Engine system;

    @AfterEach
    void stop() {
        system.close();
    }

    private void start(Integer... failingCalls) {
        Bank.failAt(failingCalls);
        system = simulation.drive(new ActorSystemBuilder())
                .actorType(Till.class)
                .partitions(1)
                .turnMessages(4)
                .failurePolicy(FailurePolicy.PANIC)
                .panicScope(scope)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .journal(JournalSettings.of(JournalSync.OFF).fileBytes(JournalSettings.MIN_FILE_BYTES))
                .start();
        settle();
    }

    private void open(Integer... failingCalls) {
        start(failingCalls);
        system.findOrSpawn(new Till.Open(0)).join();
        system.findOrSpawn(new Till.Open(1)).join();
    }

    private void crash(Integer... failingCalls) {
        system.close();
        start(failingCalls);
    }

    private void settle() {
        long end = simulation.time() + settling.toNanos();
        for (int steps = 0; simulation.step() || simulation.moveToTimer(end); steps++) {
            assertThat(steps).isLessThan(100_000);
        }
    }

    /** Has a moment of its own, as it follows an answer. */
    private void sendAlone(Runnable sending) {
        var _ = balance(0);
        sending.run();
        settle();
    }

    private void sendAtOnce(List<Message<Till>> messages) {
        sendAlone(() -> messages.forEach(message -> system.send(TILL, message)));
    }

    private void resume(ResumeAction action) {
        assertThat(system.resume(_ -> true, action).join()).isOne();
        settle();
    }

    private long balance(int till) {
        return system.ask(new KeyAddress<>(Till.class, till), new Till.Balance()).join();
    }

    /** Each makes two deposits of 10. */
    enum Way {
        MESSAGES, BURST, BROADCASTS
    }

    private void depositTwice(Way way) {
        if (way == Way.BURST) {
            sendAtOnce(List.of(new Deposit(10), new Deposit(10)));
            return;
        }
        for (int i = 0; i < 2; i++) {
            sendAlone(way == Way.BROADCASTS ? () -> system.send(system.all(Till.class), new Deposit(10))
                    : () -> system.send(TILL, new Deposit(10)));
        }
    }

    @ParameterizedTest
    @CsvSource({"MESSAGES, SYSTEM", "MESSAGES, INSTANCE", "BURST, TYPE", "BURST, INSTANCE", "BROADCASTS, SYSTEM",
            "BROADCASTS, INSTANCE"})
    void aCallThatThrowsOnlyInTheReplayIsNotSkippedForALaterEqualOne(Way way, PanicScope paused) {
        scope = paused;
        int callsOfEach = way == Way.BROADCASTS ? 2 : 1;
        open(2 * callsOfEach);
        depositTwice(way);
        resume(ResumeAction.SKIP_MESSAGE);
        assertThat(balance(1)).isEqualTo(10);

        crash(callsOfEach);

        assertThat(system.panics()).singleElement()
                .satisfies(panic -> assertThat(panic.cause()).hasMessage("The bank is closed"));
        resume(ResumeAction.RETRY_MESSAGE);
        for (int crashes = 0; crashes < 2; crashes++) {
            assertThat(system.panics()).isEmpty();
            assertThat(balance(1)).isEqualTo(10);
            crash();
        }
    }

    @Test
    void norIsAnAlarm() {
        open(2);
        sendAtOnce(List.of(new Till.DepositSoon()));
        sendAtOnce(List.of(new Till.DepositSoon()));
        resume(ResumeAction.SKIP_MESSAGE);

        crash(1);

        assertThat(system.panics()).singleElement()
                .satisfies(panic -> assertThat(panic.cause()).hasMessage("The bank is closed"));
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 0"})
    void aFunctionOfAReplyTakesOnlyItsOwnResolution(int failingInTheReplay, int openPanics) {
        open(2);
        sendAtOnce(List.of(new Till.DepositByReply(), new Till.DepositByReply()));
        resume(ResumeAction.SKIP_MESSAGE);

        crash(failingInTheReplay);

        assertThat(system.panics()).hasSize(openPanics);
    }

    @ParameterizedTest
    @EnumSource(names = {"SKIP_MESSAGE", "KILL_INSTANCE"})
    void anEarlierCallWithTheSameMomentMessageAndStateIsHandledAgain(ResumeAction action) {
        open(2);
        sendAtOnce(List.of(new Deposit(10), new Till.Empty(), new Deposit(10), new Deposit(10)));
        resume(action);
        assertThat(balance(0)).isEqualTo(10);
        boolean alive = system.find(TILL).join().isPresent();

        crash();

        assertThat(system.panics()).isEmpty();
        assertThat(balance(0)).isEqualTo(10);
        assertThat(system.find(TILL).join().isPresent()).isEqualTo(alive)
                .isEqualTo(action == ResumeAction.SKIP_MESSAGE);
        if (alive) {
            assertThat(balance(1)).isEqualTo(10);
        }
    }

    /** The first deposit throws only in the replay. So all records of the second are read before it is handled. */
    @ParameterizedTest
    @CsvSource({"SKIP_MESSAGE, 1", "RETRY_MESSAGE, 11"})
    void equalFailuresBehindAPausedReplayEachKeepTheirResolution(ResumeAction last, long balance) {
        settling = Duration.ZERO; // failures in the first moment have no position, so nothing tells them apart
        open(2, 3);
        sendAtOnce(List.of(new Deposit(1)));
        sendAtOnce(List.of(new Deposit(10)));
        resume(ResumeAction.RETRY_MESSAGE);
        resume(last);
        assertThat(balance(1)).isEqualTo(balance);

        crash(1);
        resume(ResumeAction.RETRY_MESSAGE);

        assertThat(system.panics()).isEmpty();
        assertThat(balance(1)).isEqualTo(balance);
    }

    /** A snapshot does not keep the moments of deferred messages, so these are compared with all records before it. */
    @Test
    void aDeferredMessageOfTheSnapshotIsNotSkippedForAnotherOne() {
        scope = PanicScope.INSTANCE;
        int deferred = 200;
        open(1, deferred + 2);
        sendAtOnce(List.of(new Deposit(1)));
        sendAtOnce(Collections.nCopies(deferred, new Deposit(20)));
        system.resume(_ -> true, ResumeAction.SKIP_MESSAGE).join();
        var _ = simulation.moveToTimer(simulation.time() + Duration.ofMillis(5).toNanos());
        system.send(TILL, new Deposit(3));
        assertThat(system.snapshot().join().messages()).isGreaterThan(1);
        settle();
        resume(ResumeAction.SKIP_MESSAGE);
        assertThat(balance(1)).isEqualTo(20 * deferred);

        crash();

        assertThat(balance(1)).isEqualTo(20 * deferred);
    }
}
