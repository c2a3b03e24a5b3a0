package io.kay.events.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import org.junit.jupiter.api.Test;

import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.events.clock.ClockAhead;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.dispatch.ActorTypeDefinitions;

class LaneClockTests {

    @Test
    void aBackoffThatBeganUnderAClockThatWasAheadEndsAfterTheCorrection() {
        List<Batch> offered = new ArrayList<>();
        Delivery failingOnce = batch -> {
            offered.add(batch);
            return offered.size() == 1 ? Verdict.failed(0, false, "once") : Verdict.delivered(1, false);
        };
        ActorSystemBuilder builder = new ActorSystemBuilder().actorType(Page.class)
                .actorType(ActorTypeDefinitions.of(Lane.class), new Dependencies() {
                    @Override
                    public <T> T get(int index, Class<T> parameter) {
                        return parameter.cast(parameter == Duration.class ? Duration.ZERO : failingOnce);
                    }
                });
        try (ClockAhead machine = new ClockAhead(builder)) {
            StoredEvent event = new StoredEvent(new UUID(1, 2), Instant.EPOCH, "com.example.Paid", "", "{}");
            machine.system().send(new Lane.Open(new Lane.Name("mail", 0)), new Lane.Append(event.line()));
            machine.pass(Duration.ofMillis(10));
            assertThat(offered).hasSize(1);

            machine.correct();
            machine.pass(Duration.ofMinutes(1));
            assertThat(offered).hasSize(2);

            machine.pass(Duration.ofMinutes(5));
            assertThat(offered).as("an idle lane offers nothing").hasSize(2);
        }
    }
}
