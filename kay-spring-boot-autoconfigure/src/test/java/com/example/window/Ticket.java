package com.example.window;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Fate;
import io.kay.Message;
import io.kay.Spawning;
import io.kay.TextList;
import io.kay.annotation.ActorType;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.index.Index;

@ActorType
abstract class Ticket implements Actor<Ticket> {

    enum State {
        OPEN, CLOSED
    }

    record Details(String note, BigDecimal price, Instant seen, Duration span, double weight, char letter) {}

    record Open(int number, String owner, long rank) implements Spawning<Ticket> {}

    record Rank(long rank) implements Message<Ticket> {}

    record Describe(Details details) implements Message<Ticket> {}

    record Close() implements Message<Ticket> {}

    record Drop() implements Message<Ticket> {}

    abstract int number();

    abstract void number(int value);

    @Index
    abstract String owner();

    abstract void owner(String value);

    abstract long rank();

    abstract void rank(long value);

    abstract State state();

    abstract void state(State value);

    abstract Details details();

    abstract void details(Details value);

    abstract TextList tags();

    abstract Alarm due();

    @Spawn
    void open(Open open) {
        number(open.number());
        owner(open.owner());
        rank(open.rank());
    }

    @Receive
    void rerank(Rank rank) {
        rank(rank.rank());
    }

    @Receive
    void describe(Describe describe) {
        details(describe.details());
        if (describe.details().seen().equals(Instant.MAX)) {
            due().at(Instant.MAX);
        }
    }

    @Receive
    void close(Close close) {
        state(State.CLOSED);
    }

    @Receive
    Fate drop(Drop drop) {
        return Fate.DIE;
    }

    @OnAlarm("due")
    void ring() {}
}
