package io.kay.outcomes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.stream.Collectors;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Id;
import io.kay.RefusedException;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.test.ActorTestKit;

/** A record as the reason of a refusal reaches every kind of asker. */
@Promise(page = "docs/refusals.md", value = "The reason of a refusal reaches each kind of caller")
class TypedRefusalsTest {

    private static @Nullable Record reason(ThrowingCallable call) {
        return catchThrowableOfType(RefusedException.class, call).reason();
    }

    @Test
    void aRefusedBirthHasItsRecordAndItsText() {
        try (ActorTestKit kay = ActorTestKit.of(Gate.class).inOrder()) {
            assertThat(catchThrowableOfType(RefusedException.class, () -> kay.trySpawn(new Gate.Build(true))))
                    .hasMessage(Gate.toll(0).toString())
                    .returns(Gate.toll(0), RefusedException::reason)
                    .returns(false, RefusedException::mayTakeEffect);
        }
    }

    @Test
    void aRepeatedRequestGetsAnEqualRecordAfterACrash() {
        try (ActorTestKit kay = ActorTestKit.of(Gate.class).commits().inOrder()) {
            Id<Gate> gate = kay.spawn(new Gate.Build(false));
            for (int round = 0; round < 3; round++) {
                assertThat(reason(() -> kay.ask(gate, new Gate.Pass("a")))).isEqualTo(Gate.toll(0));
                assertThat(reason(() -> kay.ask(gate, new Gate.PassLater("b", gate)))).isEqualTo(Gate.toll(1));
                kay.crash();
            }
            assertThat(reason(() -> kay.collect(kay.system().all(Gate.class), new Gate.Pass("a"), Collectors.toList())))
                    .isEqualTo(Gate.toll(0));
        }
    }

    @Test
    void askersOnAllMachinesGetTheRecord() {
        ActorTestKit.of(Gate.class).machines(3).seeds(3, cluster -> {
            Id<Gate> gate = cluster.spawn(new Gate.Build(false));
            Id<Gate> decider = cluster.machine(1).spawn(new Gate.Build(false));
            for (int number = 0; number < 3; number++) {
                ActorTestKit machine = cluster.machine(number);
                assertThat(reason(() -> machine.ask(gate, new Gate.Pass("a")))).isEqualTo(Gate.toll(0));
                assertThat(reason(() -> machine.ask(gate, new Gate.PassLater("b", decider)))).isEqualTo(Gate.toll(1));
                assertThat(reason(
                        () -> machine.collect(machine.system().all(Gate.class), new Gate.Knock(),
                                Collectors.toList())))
                        .isInstanceOf(Gate.Toll.class);
                Id<Gate> asker = machine.spawn(new Gate.Build(false));
                machine.send(asker, new Gate.Try(decider));
                cluster.run();
                assertThat(machine.state(asker)).containsEntry("attempts", 1);
            }
            assertThat(reason(() -> cluster.machine(2).ask(gate, new Gate.KnockLater(decider))))
                    .isEqualTo(Gate.toll(2));
        });
    }

    @ParameterizedTest
    @CsvSource({"true, Unmarked[number=1], annotate the record with @Refusal",
            "false, Unnamed[name=null], Unnamed.name is null"})
    void aRecordThatCannotBeEncodedLeavesItsTextOrFailsTheCallOfWorld(boolean unmarked, String text, String error) {
        try (ActorTestKit kay = ActorTestKit.of(Gate.class)
                .failurePolicy(FailurePolicy.PANIC)
                .inOrder()
                .allowPanics()) {
            Id<Gate> gate = kay.spawn(new Gate.Build(false));
            var _ = reason(() -> kay.ask(gate, new Gate.Botch("a", unmarked)));

            assertThat(catchThrowableOfType(RefusedException.class, () -> kay.ask(gate, new Gate.Botch("a", unmarked))))
                    .hasMessage(text)
                    .returns(null, RefusedException::reason);
            assertThat(kay.panics()).isEmpty();

            kay.send(gate, new Gate.BotchLater(unmarked));
            kay.run();
            assertThat(kay.panics().getFirst().cause()).isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(error);
        }
    }

    @Test
    void aReasonIsATextOrARecord() {
        Object text = "closed";
        Object number = 5;

        assertThat(new RefusedException(text)).hasMessage("closed").returns(null, RefusedException::reason);
        assertThatIllegalArgumentException().isThrownBy(() -> {
            throw new RefusedException(number);
        }).withMessageContaining("java.lang.Integer is not a reason");
    }
}
