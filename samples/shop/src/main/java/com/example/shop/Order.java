package com.example.shop;

import java.time.Instant;
import java.util.List;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.index.Index;

/** An instance of its own, so that a wallet stays small however much its customer buys. */
@ActorType
public class Order {

    public record Summary(Instant placed, List<Cart.Line> lines, long cents) {}

    private World world;
    @Index @MaxLength(40) private String customer;
    private Instant placed;
    private long cents;
    private List<Cart.Line> lines;

    @Spawn public void place(String customer, List<Cart.Line> lines, long cents) {
        this.customer = customer;
        this.placed = world.now();
        this.cents = cents;
        this.lines = lines;
    }
}
