package com.example.repair;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Throws in several ways, until the cause is mended for it. */
@ActorType
public abstract class Till implements Actor<Till> {

    /** The names of the tills that take a sale. */
    static final Set<String> MENDED = ConcurrentHashMap.newKeySet();

    /** kay does not retry a refused message by itself. */
    static final AtomicBoolean REFUSING = new AtomicBoolean();

    public record Open(@Key String name) implements KeyedSpawning<Till> {}

    public record Sell(int cents) implements Message<Till> {}

    public record Refund(int cents) implements Message<Till> {}

    public record Total() implements Question<Till, Integer> {}

    @Key
    abstract String name();

    abstract int cents();

    abstract void cents(int value);

    @Spawn
    void open(Open open) {}

    @Receive
    void sell(Sell sell) {
        book(sell.cents());
    }

    @Receive
    void refund(Refund refund) {
        book(refund.cents());
    }

    private void book(int amount) {
        cents(cents() + amount);
        if (amount < 0) {
            throw new IllegalStateException("No price for " + name());
        }
        if (!MENDED.contains(name())) {
            String text = "No price for " + name() + (name().endsWith("7") ? "\nin two lines" : "");
            throw amount == 0 ? new IllegalArgumentException(text)
                    : REFUSING.get() ? new RefusedException(text) : new IllegalStateException(text);
        }
    }

    @Receive
    int total(Total total) {
        return cents();
    }
}
