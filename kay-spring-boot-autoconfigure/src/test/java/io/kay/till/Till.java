package io.kay.till;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Takes payments that clients may repeat, and closes at a time. */
@ActorType
public abstract class Till implements Actor<Till> {

    public record Open() implements Spawning<Till> {}

    public record Pay(@RequestId UUID requestId, long cents) implements Question<Till, Long> {

        public Pay {
            Objects.requireNonNull(requestId);
        }
    }

    public record Ring(@RequestId long number) implements Message<Till> {}

    public record Note(Map<String, String> lines, @RequestId String id) implements Message<Till> {}

    /** Answered with the takings, when the time has come. */
    public record Close(Instant at) implements Question<Till, Long> {}

    protected abstract long cents();

    protected abstract void cents(long value);

    protected abstract Alarm closing();

    protected abstract Answer<Long> waiting();

    protected abstract void waiting(Answer<Long> value);

    @Spawn
    void open(Open open) {}

    @Receive
    long pay(Pay pay) {
        cents(cents() + pay.cents());
        return cents();
    }

    @Receive
    void ring(Ring ring) {}

    @Receive
    void note(Note note) {}

    @Receive
    void close(Close close, Answer<Long> answer, World world) {
        waiting(answer);
        closing().at(close.at());
    }

    @OnAlarm("closing")
    void closed(World world) {
        world.answer(waiting(), cents());
    }
}
