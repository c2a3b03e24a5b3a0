package io.kay.probes;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Counts. */
@ActorType
abstract class Tally implements Actor<Tally> {

    @Key
    protected abstract int number();

    protected abstract int marks();

    protected abstract void marks(int value);

    @Spawn
    void open(Open open) {}

    @Receive
    void mark(Mark mark) {
        marks(marks() + 1);
    }

    @Receive
    int add(Add add) {
        marks(marks() + 1);
        return marks();
    }

    record Open(@Key int number) implements KeyedSpawning<Tally> {}

    record Mark() implements Message<Tally> {}

    record Add() implements Question<Tally, Integer> {}
}
