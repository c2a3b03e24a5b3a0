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
public abstract class Cart implements Actor<Cart> {

    public record Open(@Key String customer) implements KeyedSpawning<Cart> {}
    public record Add(@RequestId(keep = "24h") String request, Id<Product> product, int count)
            implements Question<Cart, Content> {}
    public record Checkout(@RequestId(keep = "24h") String request) implements Question<Cart, Wallet.Receipt> {}
    public record Put(Line line, Answer<Content> answer) implements Message<Cart> {}
    public record Unpaid(List<Line> lines, Wallet.TooLittle reason, Answer<Wallet.Receipt> answer)
            implements Message<Cart> {}
    public record Read() implements Question<Cart, Content> {}
    public record Content(List<Line> lines) {}
    public record Line(@MaxLength(20) String sku, int count, int cents) {
        KeyAddress<Product> product() { return new KeyAddress<>(Product.class, sku); }
    }

    @Refusal(status = 409) public record EmptyCart() {
        @Override public String toString() { return "The cart is empty or has expired; add an item first"; }
    }

    private final Duration hold;

    protected Cart(@Value("${shop.hold}") Duration hold) { this.hold = hold; }

    protected abstract @Key @MaxLength(40) String customer();
    protected abstract RecordList<Line> lines();
    protected abstract Alarm expiry();

    @Spawn void open(Open open) {}

    @Receive void add(Add add, Answer<Content> answer, World world) {
        if (add.count() < 1 || add.count() > 1000) {
            throw new RefusedException("count must be 1 to 1000, and is " + add.count());
        }
        expiry().after(hold);
        world.send(add.product(), new Product.Hold(customer(), add.count(), answer));
    }

    @Receive void put(Put put, World world) {
        lines().add(put.line());
        expiry().after(hold);
        world.answer(put.answer(), new Content(lines().toList()));
    }

    /** The lines leave with the message, so they can neither expire nor be paid twice meanwhile. */
    @Receive void checkout(Checkout checkout, Answer<Wallet.Receipt> answer, World world) {
        if (lines().isEmpty()) {
            throw new RefusedException(new EmptyCart());
        }
        world.send(new Wallet.Open(customer()), new Wallet.Pay(lines().toList(), answer));
        lines().clear();
        expiry().cancel();
    }

    @Receive void unpaid(Unpaid unpaid, World world) {
        unpaid.lines().forEach(lines()::add);
        expiry().after(hold);
        world.refuse(unpaid.answer(), unpaid.reason());
    }

    @OnAlarm("expiry") void expire(World world) {
        lines().forEach(line -> world.send(line.product(), new Product.Release(line.count())));
        lines().clear();
    }

    @OnAlarm("idle") Fate idle()         { return lines().isEmpty() ? Fate.DIE : Fate.LIVE; }
    @Receive Content read(Read question) { return new Content(lines().toList()); }
}
