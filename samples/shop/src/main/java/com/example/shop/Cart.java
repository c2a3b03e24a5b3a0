package com.example.shop;

import java.time.Duration;
import java.util.List;

import org.springframework.beans.factory.annotation.Value;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.failure.Refusal;

/** Gives its stock back when it expires, but lives on for as long as a request may be repeated. */
@ActorType
@ExpireWhenIdle("24h")
public class Cart {

    public record Content(List<Line> lines) {}
    public record Line(@MaxLength(20) String sku, int count, int cents) {}

    @Refusal(status = 409) public record EmptyCart() {
        @Override public String toString() { return "The cart is empty or has expired; add an item first"; }
    }

    private final Duration hold;
    private World world;
    @Key @MaxLength(40) private String customer;
    private List<Line> lines;
    private Alarm expiry;

    Cart(@Value("${shop.hold}") Duration hold) { this.hold = hold; }

    public Content add(@RequestId String request, Id<Product> product, int count) {
        if (count < 1 || count > 1000) {
            throw new RefusedException("count must be 1 to 1000, and is " + count);
        }
        lines.add(world.of(Product.class, product).hold(count));
        expiry.after(hold);
        return read();
    }

    /** One transaction: if the wallet refuses, nothing has happened. */
    public Wallet.Receipt checkout(@RequestId String request) {
        if (lines.isEmpty()) {
            throw new RefusedException(new EmptyCart());
        }
        Wallet.Receipt receipt = world.of(Wallet.class, customer).pay(lines);
        lines.clear();
        expiry.cancel();
        return receipt;
    }

    @OnAlarm("expiry") void expire() {
        lines.forEach(line -> world.send(Product.class, line.sku(), product -> product.release(line.count())));
        lines.clear();
    }

    @OnAlarm("idle") Fate idle() { return lines.isEmpty() ? Fate.DIE : Fate.LIVE; }

    public Content read() { return new Content(lines); }
}
