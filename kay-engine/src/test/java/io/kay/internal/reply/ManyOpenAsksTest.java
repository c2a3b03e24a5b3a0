package io.kay.internal.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Semaphore;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

/** With so many open asks, a search for expired ones takes longer than the time between two checks. */
@Slow
class ManyOpenAsksTest {

    private static final int ASKS = 50_000;
    /** Callers must wait once the open asks, at about 200 bytes each, take an eighth of the heap. */
    private static final long ROUNDS = Math.min(100, Runtime.getRuntime().maxMemory() / 8 / 220 / ASKS);
    private static final Semaphore DOOR = new Semaphore(0);

    @ActorType
    abstract static class Sleeper implements Actor<Sleeper> {

        record Start() implements Spawning<Sleeper> {}

        record Knock() implements Question<Sleeper, Integer> {}

        @Spawn
        void start(Start start) {}

        @Receive
        int knock(Knock knock) {
            DOOR.acquireUninterruptibly();
            DOOR.release();
            return 0;
        }
    }

    @ActorType
    abstract static class Caller implements Actor<Caller> {

        record Start() implements Spawning<Caller> {}

        record Call(Id<Sleeper> sleeper) implements Question<Caller, Integer> {}

        record Unanswered() implements Message<Caller> {}

        abstract int open();

        abstract void open(int open);

        @Spawn
        void start(Start start) {}

        @Receive
        int call(Call call, World world) {
            for (int i = 0; i < ASKS; i++) {
                world.ask(call.sleeper(), new Sleeper.Knock(), Duration.ofHours(1))
                        .orElseSend(id(), new Unanswered());
            }
            open(open() + ASKS);
            return open();
        }

        @Receive
        void unanswered(Unanswered unanswered) {
            open(open() - 1);
        }
    }

    @Test
    void theAskerStillHandlesMessages() {
        try (Engine system = new ActorSystemBuilder().workers(2)
                .partitions(1)
                .askTimeout(Duration.ofMinutes(1))
                .actorType(Sleeper.class)
                .actorType(Caller.class)
                .start()) {
            Id<Sleeper> sleeper = system.spawn(new Sleeper.Start());
            Id<Caller> caller = system.spawn(new Caller.Start());
            try {
                for (int round = 1; round <= ROUNDS; round++) {
                    assertThat(system.ask(caller, new Caller.Call(sleeper)).join()).isEqualTo(round * ASKS);
                }
            } finally {
                DOOR.release();
            }
        }
    }
}
