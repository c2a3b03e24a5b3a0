package io.kay.events.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.events.clock.ClockAhead;
import io.kay.events.inbound.StoredMessages;
import io.kay.events.stored.EventJson;
import io.kay.internal.dispatch.ActorTypeDefinitions;

class IntakeClockTests {

    @Test
    void aPauseThatBeganUnderAClockThatWasAheadEndsAfterTheCorrection() {
        AtomicInteger pulls = new AtomicInteger();
        Source failingOnce = (_, _, _, _) -> pulls.incrementAndGet() == 1 ? Intake.Pulled.failed("once")
                : new Intake.Pulled(List.of(), false, "");
        List<Object> arguments = List.of(failingOnce, new StoredMessages(new EventJson(), () -> null), Duration.ZERO);
        ActorSystemBuilder builder =
                new ActorSystemBuilder().actorType(ActorTypeDefinitions.of(Intake.class), new Dependencies() {
                    @Override
                    public <T> T get(int index, Class<T> parameter) {
                        return parameter.cast(arguments.get(index));
                    }
                });
        try (ClockAhead machine = new ClockAhead(builder)) {
            machine.system().send(new Intake.Open("shop"), new Intake.Wake());
            machine.pass(Duration.ofMillis(10));
            assertThat(pulls).hasValue(1);

            machine.correct();
            machine.pass(Duration.ofMinutes(1));
            assertThat(pulls).hasValue(2);

            machine.pass(Duration.ofMinutes(5));
            assertThat(pulls).as("an idle intake pulls nothing").hasValue(2);
        }
    }
}
