package io.kay.replay;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Takes deposits through a bank that fails at chosen calls, which no journal records. */
@ActorType
abstract class Till implements Actor<Till> {

    record Open(@Key int number) implements KeyedSpawning<Till> {}

    record Deposit(long amount) implements Message<Till> {}

    /** Hands the whole balance to till 0. */
    record Empty() implements Message<Till> {}

    record Receipt(long amount) implements Message<Till> {}

    /** Deposits 10 by an alarm. */
    record DepositSoon() implements Message<Till> {}

    /** Deposits 10 by the function of a reply, whose panic has no state. */
    record DepositByReply() implements Message<Till> {}

    record Balance() implements Question<Till, Long> {}

    static final class Bank {

        private static final AtomicInteger CALLS = new AtomicInteger();
        private static volatile Set<Integer> failing = Set.of();

        private Bank() {}

        /** Counts the calls anew, from 1. */
        static void failAt(Integer... calls) {
            CALLS.set(0);
            failing = Set.of(calls);
        }

        static void call() {
            if (failing.contains(CALLS.incrementAndGet())) {
                throw new IllegalStateException("The bank is closed");
            }
        }
    }

    @Key
    abstract int number();

    abstract long balance();

    abstract void balance(long value);

    abstract Alarm soon();

    @Spawn
    void open(Open open) {}

    @Receive
    void deposit(Deposit deposit) {
        Bank.call();
        balance(balance() + deposit.amount());
    }

    @Receive
    void empty(Empty empty, World world) {
        world.send(new Open(0), new Receipt(balance()));
        balance(0);
    }

    @Receive
    void receipt(Receipt receipt) {
        balance(balance() + receipt.amount());
    }

    @Receive
    void depositSoon(DepositSoon deposit) {
        soon().after(Duration.ofMillis(1));
    }

    @OnAlarm("soon")
    void isDue() {
        Bank.call();
        balance(balance() + 10);
    }

    @Receive
    void depositByReply(DepositByReply deposit, World world) {
        world.ask(id(), new Balance()).thenSend(id(), _ -> {
            Bank.call();
            return new Receipt(10);
        });
    }

    @Receive
    long balance(Balance question) {
        return balance();
    }
}
