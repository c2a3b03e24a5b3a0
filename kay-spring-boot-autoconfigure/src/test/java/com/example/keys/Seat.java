package com.example.keys;

import java.util.concurrent.Semaphore;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

@ActorType
public abstract class Seat implements Actor<Seat> {

    /** A handler waits for a permit. */
    public static final Semaphore LEAVE = new Semaphore(0);

    public record Place(int row, int number) {}

    public record Mount(@Key Place place) implements KeyedSpawning<Seat> {}

    public record Sit() implements Message<Seat> {}

    @Key
    protected abstract Place place();

    @Spawn
    void mount(Mount mount) {}

    @Receive
    void sit(Sit sit) {
        LEAVE.acquireUninterruptibly();
    }
}
