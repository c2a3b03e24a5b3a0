package io.kay.internal.turn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.internal.turn.Till.Fetch;
import io.kay.internal.turn.Till.Note;
import io.kay.internal.turn.Till.Open;
import io.kay.internal.turn.Till.PayOut;
import io.kay.test.ActorTestKit;

@Slow
class RefusedAnswersTest {

    private static final String REASON = "Only 5 cents are left";

    private final ActorTestKit kit = ActorTestKit.of(Till.class).machines(2).seed(1);
    private final Id<Till> till = kit.spawn(new Open(5));

    @AfterEach
    void stop() {
        kit.close();
    }

    private void assertUntouched() {
        assertThat(kit.state(till)).containsEntry("cents", 5);
        assertThat(kit.panics()).isEmpty();
        assertThat(kit.ask(till, new PayOut(1))).isEqualTo(4);
        assertThat(kit.state(till).get("payments")).asString().isEqualTo("[1]");
    }

    @Test
    void whoAsksLearnsTheReasonAndTheInstanceIsAsBefore() {
        assertThatThrownBy(() -> kit.ask(till, new PayOut(6))).isInstanceOf(RefusedException.class).hasMessage(REASON);

        assertUntouched();
    }

    @Test
    void aHandlerLearnsTheReason() {
        Id<Till> other = kit.spawn(new Open(0));
        kit.send(other, new Fetch(till, 6));

        kit.expect(new Note("RefusedException: " + REASON)).to(other);
        assertUntouched();
    }

    @Test
    void anotherMachineLearnsTheReason() {
        Id<Till> away = kit.machine(1).spawn(new Open(0));
        kit.run();
        assertThatThrownBy(() -> kit.machine(1).ask(till, new PayOut(6))).isInstanceOf(RefusedException.class)
                .hasMessage(REASON);

        kit.send(away, new Fetch(till, 6));

        kit.expect(new Note("RefusedException: " + REASON)).to(away);
        assertUntouched();
    }

    @Test
    void whatTheHandlerHadSentIsWithdrawn() {
        Id<Till> witness = kit.spawn(new Open(0));
        assertThatThrownBy(() -> kit.ask(till, new PayOut(6, witness))).hasMessage(REASON);

        assertThatThrownBy(() -> kit.expect(new Note("asked for 6"))).hasMessageContaining("nothing is left to do");
    }

    @Test
    void oneRefusalEndsAQuestionToAll() {
        Id<Till> all = kit.system().all(Till.class);
        kit.run();

        assertThatThrownBy(() -> kit.collect(all, new PayOut(6), Collectors.toList()))
                .isInstanceOf(RefusedException.class)
                .hasMessage(REASON);
        assertThatThrownBy(() -> kit.machine(1).collect(all, new PayOut(6), Collectors.toList()))
                .isInstanceOf(RefusedException.class)
                .hasMessage(REASON);
        for (int machine = 0; machine < 2; machine++) {
            CompletableFuture<AnswerPage<Integer>> page =
                    kit.machine(machine).system().askNext(all, new PayOut(6), AnswerPage.START, 9);
            assertThatThrownBy(page::join).hasRootCauseInstanceOf(RefusedException.class).hasRootCauseMessage(REASON);
        }
        assertUntouched();
    }

    /** In any order, the same number of questions is answered, and no refused one leaves a trace. */
    @Test
    void refusedAndAnsweredQuestionsMix() {
        ActorTestKit.of(Till.class).machines(2).seeds(200, kay -> {
            kay.allowFailures(); // those that are only sent are parked
            Id<Till> asked = kay.spawn(new Open(5));
            List<Id<Till>> askers = List.of(kay.spawn(new Open(0)), kay.machine(1).spawn(new Open(0)));
            for (int i = 0; i < 6; i++) {
                kay.send(askers.get(i % 2), new Fetch(asked, 2));
                kay.send(asked, new PayOut(9));
            }
            kay.run();

            assertThat(kay.state(asked)).containsEntry("cents", 1);
            assertThat(kay.state(asked).get("payments")).asString().isEqualTo("[2, 2]");
            for (String note : List.of("left 3", "left 1")) {
                kay.expect(new Note(note));
            }
            for (int i = 0; i < 4; i++) {
                kay.expect(new Note("RefusedException: Only 1 cents are left"));
            }
        });
    }

    @Test
    void aQuestionThatWasOnlySentIsParked() {
        kit.allowFailures();
        kit.send(till, new PayOut(6));
        kit.send(kit.system().all(Till.class), new PayOut(6));
        kit.run();

        assertUntouched();
        assertThat(kit.parked()).hasSize(2).allMatch(parked -> parked.is(PayOut.class));
    }

    @Test
    void underThePolicyPanicItIsRefusedInSilence() {
        try (ActorTestKit kay = ActorTestKit.of(Till.class).failurePolicy(FailurePolicy.PANIC).inOrder()) {
            Id<Till> own = kay.spawn(new Open(5));
            kay.send(own, new PayOut(6));
            kay.send(kay.system().all(Till.class), new PayOut(6));

            assertThat(kay.ask(own, new PayOut(1))).isEqualTo(4);
            assertThat(kay.panics()).isEmpty();
        }
    }
}
