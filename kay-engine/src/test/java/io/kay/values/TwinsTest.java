package io.kay.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.Panic;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.annotation.MaxLength;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.ReplicaCheck;
import io.kay.failure.FailurePolicy;
import io.kay.simulation.Simulation;

class TwinsTest {

    private final Simulation simulation = Simulation.inOrder();

    private void settle() {
        for (int steps = 0; simulation.step(); steps++) {
            assertThat(steps).isLessThan(100_000);
        }
    }

    private Map<String, Object> state(Id<Twins> id) {
        settle();
        return agreeing(simulation.instance(id).orElseThrow().state());
    }

    private static Map<String, Object> agreeing(Map<String, Object> state) {
        assertThat(state.get("amount")).isInstanceOf(BigDecimal.class).hasToString((String) state.get("amountTwin"));
        for (String list : List.of("ints", "longs", "doubles", "ids", "stops")) {
            assertThat(state.get(list)).isNotNull().isEqualTo(state.get(list + "Twin"));
        }
        return state;
    }

    @Test
    void valuesInTheRowAreShownCommittedAndRolledBackLikeThoseInTails() {
        Random random = new Random(1);
        try (Engine system = ReplicaCheck.start(simulation.drive(new ActorSystemBuilder()
                .failurePolicy(FailurePolicy.PANIC)
                .actorType(Twins.class)), 1)) {
            List<Id<Twins>> ids =
                    new ArrayList<>(Stream.generate(() -> system.spawn(new Twins.Open())).limit(5).toList());
            for (int round = 0; round < 200; round++) {
                Id<Twins> id = ids.get(random.nextInt(ids.size()));
                system.send(system.all(Twins.class), new Twins.Change(random.nextLong()));
                Map<String, Object> before = state(id);
                assertThatThrownBy(system.ask(id, new Twins.Overfill(random.nextLong()))::join).cause()
                        .isInstanceOf(RefusedException.class)
                        .hasMessage("Twins.ints is full: @MaxLength declares 4 elements; raise it or remove an element"
                                + " first");
                assertThat(state(id)).isEqualTo(before);

                Twins.FAILS.set(true);
                system.send(id, new Twins.Change(random.nextLong()));
                assertThat(state(id)).isEqualTo(before);
                Panic panic = system.panics().getFirst();
                assertThat(panic.cause()).hasMessage("planned");
                assertThat(panic.before()).isEqualTo(before);
                assertThat(agreeing(panic.after())).containsOnlyKeys(before.keySet());

                system.send(id, new Twins.Urge(random.nextLong()));
                settle();
                ResumeAction action = ResumeAction.values()[random.nextInt(3)];
                system.resume(panic.number(), action).join();
                if (action == ResumeAction.KILL_INSTANCE) {
                    ids.set(ids.indexOf(id), system.spawn(new Twins.Open()));
                }
                ids.forEach(this::state);
                assertThat(system.panics()).isEmpty();
            }
        }
    }
}
