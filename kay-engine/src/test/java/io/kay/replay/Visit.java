package io.kay.replay;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Ends when it is idle, unless it is to stay. */
@ActorType
@ExpireWhenIdle("50ms")
public abstract class Visit implements Actor<Visit> {

    @Key
    protected abstract String name();

    protected abstract boolean stays();

    protected abstract void stays(boolean value);

    @Spawn
    void begin(Begin begin) {
        stays(begin.stays());
    }

    @OnAlarm("idle")
    Fate idle() {
        return stays() ? Fate.LIVE : Fate.DIE;
    }

    @Receive
    void advise(Advise advise, Answer<Long> answer, World world) {
        if (!Outside.silent) {
            world.answer(answer, 7L);
        }
    }

    public record Begin(@Key String name, boolean stays) implements KeyedSpawning<Visit> {}

    public record Advise() implements Question<Visit, Long> {}
}
