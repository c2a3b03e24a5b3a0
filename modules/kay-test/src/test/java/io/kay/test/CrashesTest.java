package io.kay.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.PanickedException;
import io.kay.Timer;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;

/** Crashes as a user's test sees them. */
@Slow
class CrashesTest {

    private static final Till.Sell SELL = new Till.Sell();

    private final ActorTestKitBuilder tills = ActorTestKit.of(Till.class).commits();

    private static void sellWithRetries(ActorTestKit kay, boolean withIds) {
        Id<Till> till = kay.spawn(new Till.Open());
        kay.faults().crash(0.1);
        int sale = 1;
        while (sale <= 3) {
            try {
                assertThat(kay.ask(till, withIds ? new Till.SellOnce("sale " + sale) : SELL)).isEqualTo(sale);
                sale++;
            } catch (ActorSystemStoppedException e) {
                assertThat(e.mayTakeEffect()).isTrue();
            }
        }
    }

    private static void assertOutcomeUnknown(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(ActorSystemStoppedException.class,
                failure -> assertThat(failure.mayTakeEffect()).isTrue());
    }

    @Test
    void seedsFindARetryWithoutARequestId() {
        assertThatThrownBy(() -> tills.seeds(200, kay -> sellWithRetries(kay, false)))
                .isInstanceOf(ActorTestFailure.class)
                .hasMessageFindingMatch("seed \\d+, step \\d+, after crash \\d+: \\s*expected: \\d");

        tills.seeds(15, kay -> sellWithRetries(kay, true));
    }

    @Test
    void aSeedRepeatsItsCrashes() {
        List<List<String>> traces = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            tills.seeds(3, kay -> {
                sellWithRetries(kay, true);
                traces.add(kay.trace());
            });
        }

        assertThat(traces.subList(0, 3)).isEqualTo(traces.subList(3, 6));
    }

    @Test
    void aCrashKeepsWhatWasAnsweredAndUndoesWhatWasOnlyHandled() {
        try (ActorTestKit kay = tills.inOrder()) {
            Id<Till> till = kay.spawn(new Till.Open());
            kay.ask(till, SELL);
            ActorSystem old = kay.system();
            CompletableFuture<Integer> open = old.ask(till, SELL);
            kay.step();
            assertThat(kay.state(till)).containsEntry("sales", 2);

            kay.crash();

            assertOutcomeUnknown(() -> {
                throw open.exceptionNow();
            });
            assertThatThrownBy(() -> old.spawn(new Till.Open())).isInstanceOf(ActorSystemStoppedException.class);
            assertThat(kay.ask(till, SELL)).isEqualTo(2);
        }
    }

    @Test
    void aCallThatACrashInterruptsHasAnUnknownOutcome() {
        try (ActorTestKit kay = tills.seed(1)) {
            Id<Till> till = kay.spawn(new Till.Open());
            Timer timer = kay.system().sendAfter(Duration.ofHours(1), till, SELL);
            kay.faults().crash(1);

            assertOutcomeUnknown(timer::cancel);
            assertOutcomeUnknown(() -> kay.system().sendAfter(Duration.ofHours(1), till, SELL));
            assertOutcomeUnknown(() -> kay.send(till, SELL));
            assertOutcomeUnknown(() -> kay.spawn(new Till.Open()));
            assertThatThrownBy(() -> kay.system().ask(till, SELL).join())
                    .hasCauseInstanceOf(ActorSystemStoppedException.class);
        }
    }

    @Test
    void aPlannedPanicStaysOpenAndFailsNoTest() {
        try (ActorTestKit kay = tills.failurePolicy(FailurePolicy.PANIC).inOrder()) {
            Id<Till> till = kay.trySpawn(new Till.Open());
            kay.faults().panicAt(1);
            assertThatThrownBy(() -> kay.ask(till, SELL)).isInstanceOf(PanickedException.class);

            kay.crash();
            kay.run();

            assertThat(kay.panics()).hasSize(1);
        }
    }

    @Test
    void closingRemovesTheDirectory() {
        Path directory;
        try (ActorTestKit kay = tills.inOrder()) {
            kay.spawn(new Till.Open());
            directory = ((Engine) kay.system()).snapshots().orElseThrow().settings().directory();
            assertThat(directory).isNotEmptyDirectory();
        }

        assertThat(directory).doesNotExist();
    }

    @Test
    void crashesNeedCommitsAndOneMachine() {
        try (ActorTestKit kay = ActorTestKit.of(Till.class).inOrder()) {
            assertThatIllegalStateException().isThrownBy(kay::crash).withMessageContaining("commits()");
            assertThatIllegalStateException().isThrownBy(() -> kay.faults().crash(0.1))
                    .withMessageContaining("commits()");
        }
        assertThatIllegalArgumentException().isThrownBy(() -> tills.machines(2).inOrder())
                .withMessageContaining("machines is 2");
    }
}
