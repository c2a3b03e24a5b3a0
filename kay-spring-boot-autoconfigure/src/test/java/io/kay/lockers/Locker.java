package io.kay.lockers;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.annotation.ActorType;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Counts how often it is used. Its constructor needs a bean. */
@ActorType
abstract class Locker implements Actor<Locker> {

    Locker(Caretaker caretaker) {}

    @Key
    protected abstract int number();

    protected abstract int uses();

    protected abstract void uses(int value);

    @Spawn
    void rent(Rent rent) {}

    @Receive
    int use(Use use) {
        uses(uses() + 1);
        return uses();
    }

    record Caretaker() {}

    record Rent(@Key int number) implements KeyedSpawning<Locker> {}

    @FromBrowser
    record Use() implements Question<Locker, Integer> {}
}
