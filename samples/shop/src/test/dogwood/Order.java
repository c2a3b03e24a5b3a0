package com.example.shop;

import java.time.Instant;
import java.util.List;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.index.Index;

/** An instance of its own, so that a wallet stays small however much its customer buys. */
@ActorType
public abstract class Order implements Actor<Order> {

    public record Place(String customer, List<Cart.Line> lines, long cents) implements Spawning<Order> {}
    public record Summary(Instant placed, List<Cart.Line> lines, long cents) {}

    protected abstract @Index @MaxLength(40) String customer();
    protected abstract void customer(String value);
    protected abstract Instant placed();
    protected abstract void placed(Instant value);
    protected abstract long cents();
    protected abstract void cents(long value);
    protected abstract RecordList<Cart.Line> lines();

    @Spawn void place(Place place, World world) {
        customer(place.customer());
        placed(world.now());
        cents(place.cents());
        place.lines().forEach(lines()::add);
    }
}
