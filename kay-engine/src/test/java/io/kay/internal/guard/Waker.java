package io.kay.internal.guard;

import java.time.Duration;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Spawn;

/** Sets an alarm at its birth. */
@ActorType
public abstract class Waker implements Actor<Waker> {

    protected abstract Alarm wakeUp();

    @Spawn
    void sleep(Sleep sleep) {
        wakeUp().after(sleep.time());
    }

    @OnAlarm("wakeUp")
    Fate wake() {
        return Fate.DIE;
    }

    public record Sleep(Duration time) implements Spawning<Waker> {}
}
