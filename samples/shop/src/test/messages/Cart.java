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

    // These two are answered later, by other instances. For that, a handler takes a record and an answer handle.
    public record Add(@RequestId String request, Id<Product> product, int count) implements Question<Cart, Content> {}
    public record Checkout(@RequestId String request) implements Question<Cart, Wallet.Receipt> {}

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

    @Receive void add(Add add, Answer<Content> answer) {
        if (add.count() < 1 || add.count() > 1000) {
            throw new RefusedException("count must be 1 to 1000, and is " + add.count());
        }
        expiry.after(hold);
        world.send(Product.class, add.product(), product -> product.hold(customer, add.count(), answer));
    }

    public void put(Line line, Answer<Content> answer) {
        lines.add(line);
        expiry.after(hold);
        world.answer(answer, read());
    }

    /** The lines leave with the message, so they can neither expire nor be paid twice meanwhile. */
    @Receive void checkout(Checkout checkout, Answer<Wallet.Receipt> answer) {
        if (lines.isEmpty()) {
            throw new RefusedException(new EmptyCart());
        }
        world.send(Wallet.class, customer, wallet -> wallet.pay(lines, answer));
        lines.clear();
        expiry.cancel();
    }

    public void unpaid(List<Line> lines, Wallet.TooLittle reason, Answer<Wallet.Receipt> answer) {
        this.lines.addAll(lines);
        expiry.after(hold);
        world.refuse(answer, reason);
    }

    @OnAlarm("expiry") void expire() {
        lines.forEach(line -> world.send(Product.class, line.sku(), product -> product.release(line.count())));
        lines.clear();
    }

    @OnAlarm("idle") Fate idle() { return lines.isEmpty() ? Fate.DIE : Fate.LIVE; }

    public Content read() { return new Content(lines); }
}
