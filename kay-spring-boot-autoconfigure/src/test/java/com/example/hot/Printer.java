package com.example.hot;

import java.util.concurrent.atomic.AtomicReference;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.TextList;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.hidden.Hidden;

/** Has a key of two parts, secrets, and a handler that can hang. */
@ActorType
public abstract class Printer implements Actor<Printer> {

    /** What {@link Jam} does. */
    public static final AtomicReference<Runnable> JAM = new AtomicReference<>();

    public record Place(int floor, int room) {}

    public record Install(@Key Place place, @Hidden String password) implements KeyedSpawning<Printer> {}

    public record Jam() implements Message<Printer> {}

    @Key
    protected abstract Place place();

    protected abstract TextList jobs();

    protected abstract String password();

    protected abstract void password(String text);

    @Hidden
    protected abstract String token();

    protected abstract void token(String text);

    @Spawn
    void install(Install install) {
        password(install.password());
        token(install.password());
    }

    @Receive
    void jam(Jam jam) {
        JAM.get().run();
    }
}
