package io.kay.depot;

import java.util.concurrent.locks.LockSupport;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Its key is a number. */
@ActorType
public abstract class Crate implements Actor<Crate> {

    public record Deliver(@Key long number) implements KeyedSpawning<Crate> {}

    public record Shake() implements Message<Crate> {}

    public record Scrap() implements Message<Crate> {}

    @Key
    protected abstract long number();

    @Spawn
    void deliver(Deliver deliver) {}

    @Receive
    void shake(Shake shake) {
        LockSupport.parkNanos(20_000); // slower than its sender, so that a backlog forms
    }

    @Receive
    Fate scrap(Scrap scrap) {
        return Fate.DIE;
    }
}
