package com.example.shop;

import java.util.List;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.events.*;
import io.kay.events.history.KeepArguments;
import io.kay.events.history.KeepHistory;
import io.kay.failure.Refusal;
import io.kay.imports.correction.Correction;

@ActorType
@KeepHistory("90d")
@KeepArguments
@Publishes({Wallet.Charge.class, Wallet.Paid.class})
public class Wallet implements TaskPublisher {

    public record Charge(String customer, int cents) implements Task {}
    public record Paid(String customer, List<Cart.Line> lines, long cents) {}
    public record Receipt(List<Cart.Line> lines, long paid, long balance) {}

    @Refusal(status = 402) public record TooLittle(long balance, long total) {
        @Override public String toString() { return "The wallet has " + balance + " of " + total + " cents"; }
    }

    private World world;
    @Key @MaxLength(40) private String customer;
    private long balance;
    /** The keys of charges whose outcome somebody must look up at the provider. */
    private List<String> inDoubt;

    public long deposit(@RequestId String request, int cents) {
        requirePositive(cents);
        balance += cents;
        return balance;
    }

    public Charge topUp(@RequestId String request, int cents) {
        requirePositive(cents);
        Charge charge = new Charge(customer, cents);
        world.publish(charge);
        return charge;
    }

    public void charged(int cents)          { balance += cents; }
    @Receive void failed(TaskFailed failed) { inDoubt.add(failed.id().toString()); }

    public Receipt pay(List<Cart.Line> lines) {
        long total = lines.stream().mapToLong(line -> (long) line.count() * line.cents()).sum();
        if (total > balance) {
            throw new RefusedException(new TooLittle(balance, total));
        }
        balance -= total;
        // A product cannot refuse what it has held, so a send is enough, and locks nothing.
        lines.forEach(line -> world.send(Product.class, line.sku(), product -> product.sell(line.count())));
        world.create(Order.class, order -> order.place(customer, lines, total));
        world.publish(new Paid(customer, lines, total));
        return new Receipt(lines, total, balance);
    }

    @Correction
    public void adjust(@RequestId(keep = "30d") String request, long cents) { balance += cents; }

    public long read() { return balance; }

    private static void requirePositive(int cents) {
        if (cents < 1) {
            throw new RefusedException("cents must be 1 or more, and is " + cents);
        }
    }
}
