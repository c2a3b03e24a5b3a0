package io.kay.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.test.ActorTestKit;

class HeldMessagesTest {

    @ActorType
    @OnFailure(value = FailurePolicy.UNDO, keepOrder = true)
    abstract static class Door implements Actor<Door> {

        record Open(@Key int number) implements KeyedSpawning<Door> {}

        record Knock() implements Message<Door> {}

        @Key
        abstract int number();

        @Spawn
        void open(Open open) {}

        @Receive
        void knock(Knock knock) {
            throw new IllegalStateException("On purpose");
        }
    }

    @Test
    void aMessageThatWasSentWithABirthCountsOnce() {
        try (ActorTestKit kay = ActorTestKit.of(Door.class).failurePolicy(FailurePolicy.PANIC).inOrder()) {
            kay.allowFailures().allowPanics();
            for (int i = 0; i < 6; i++) {
                kay.system().send(new Door.Open(1), new Door.Knock());
            }
            kay.advance(Duration.ofMinutes(5));

            assertThat(((Engine) kay.system()).inspector().type("Door").orElseThrow().counters().inboxMessages())
                    .isEqualTo(5);
        }
    }
}
