package com.example.shop;

import java.util.List;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.events.*;
import io.kay.failure.Refusal;

@ActorType
@Publishes({Wallet.Charge.class, Wallet.Paid.class})
public abstract class Wallet implements Actor<Wallet>, TaskPublisher {

    public record Open(@Key String customer) implements KeyedSpawning<Wallet> {}
    public record Deposit(@RequestId(keep = "24h") String request, int cents) implements Question<Wallet, Long> {}
    public record TopUp(@RequestId(keep = "24h") String request, int cents) implements Question<Wallet, Charge> {}
    public record Charge(String customer, int cents) implements Task {}
    public record Charged(int cents) implements Message<Wallet> {}
    public record Pay(List<Cart.Line> lines, Answer<Receipt> answer) implements Message<Wallet> {}
    public record Paid(String customer, List<Cart.Line> lines, long cents) {}
    public record Read() implements Question<Wallet, Long> {}
    public record Receipt(List<Cart.Line> lines, long paid, long balance) {}

    @Refusal(status = 402) public record TooLittle(long balance, long total) {
        @Override public String toString() { return "The wallet has " + balance + " of " + total + " cents"; }
    }

    protected abstract @Key @MaxLength(40) String customer();
    protected abstract long balance();
    protected abstract void balance(long value);
    /** The keys of charges whose outcome somebody must look up at the provider. */
    protected abstract TextList inDoubt();

    @Spawn void open(Open open) {}

    @Receive long deposit(Deposit deposit) {
        requirePositive(deposit.cents());
        balance(balance() + deposit.cents());
        return balance();
    }

    @Receive Charge topUp(TopUp topUp, World world) {
        requirePositive(topUp.cents());
        Charge charge = new Charge(customer(), topUp.cents());
        world.publish(charge);
        return charge;
    }

    @Receive void charged(Charged charged)  { balance(balance() + charged.cents()); }
    @Receive void failed(TaskFailed failed) { inDoubt().add(failed.id().toString()); }

    @Receive void pay(Pay pay, World world) {
        long total = pay.lines().stream().mapToLong(line -> (long) line.count() * line.cents()).sum();
        if (total > balance()) {
            TooLittle reason = new TooLittle(balance(), total);
            world.send(new Cart.Open(customer()), new Cart.Unpaid(pay.lines(), reason, pay.answer()));
            return;
        }
        balance(balance() - total);
        pay.lines().forEach(line -> world.send(line.product(), new Product.Sell(line.count())));
        world.spawn(new Order.Place(customer(), pay.lines(), total));
        world.publish(new Paid(customer(), pay.lines(), total));
        world.answer(pay.answer(), new Receipt(pay.lines(), total, balance()));
    }

    @Receive long read(Read question) { return balance(); }

    private static void requirePositive(int cents) {
        if (cents < 1) {
            throw new RefusedException("cents must be 1 or more, and is " + cents);
        }
    }
}
