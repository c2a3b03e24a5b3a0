package io.kay.chaos;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;

/** Has a key for ever. */
@ActorType
abstract class Seat implements Actor<Seat> {

    record Book(@Key long number) implements KeyedSpawning<Seat> {}

    @Key
    protected abstract long number();

    @Spawn
    void book(Book book) {
        // the key is all its state
    }
}
