package io.kay.requests;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

@ActorType(partitions = 4)
@ExpireWhenIdle("2d")
abstract class Purse implements Actor<Purse> {

    record Open(@Key String owner) implements KeyedSpawning<Purse> {}

    record Balance() implements Question<Purse, Long> {}

    record Deposit(@RequestId(keep = "1h") long request, long cents) implements Message<Purse> {}

    record Withdraw(@RequestId(keep = "1h") UUID request, long cents) implements Question<Purse, Long> {}

    record Tagged<T>(T value, Optional<Fate> tag, int[] numbers) {}

    record Note(@RequestId(keep = "1m") String request, Map<String, Tagged<Double>> notes, Answer<Long> handle)
            implements Question<Purse, Long> {}

    /** Adds a cent, and lets the clerk answer. */
    record Order(@RequestId(keep = "1h") long request, Id<Clerk> clerk, Fate fate) implements Question<Purse, Long> {}

    /** As {@link Order}, without a request id. */
    record Enquire(Id<Clerk> clerk) implements Question<Purse, Long> {}

    record Close() implements Question<Purse, Long> {}

    /** Panics while the purse is empty. */
    record Share(@RequestId long request) implements Question<Purse, Long> {}

    record Export(@RequestId long request, KeyAddress<Purse> to, int bytes) implements Question<Purse, byte[]> {}

    @Essential
    record Gift(@RequestId long request) implements Message<Purse> {}

    static KeyAddress<Purse> of(String owner) {
        return new KeyAddress<>(Purse.class, owner);
    }

    @Key
    abstract String owner();

    abstract long cents();

    abstract void cents(long value);

    @Spawn
    void open(Open open) {}

    @Receive
    long balance(Balance question) {
        return cents();
    }

    @Receive
    Fate deposit(Deposit deposit) {
        return add(deposit.cents()) < 0 ? Fate.DIE : Fate.LIVE;
    }

    @Receive
    long withdraw(Withdraw withdraw) {
        if (add(-withdraw.cents()) < 0) {
            throw new RefusedException("too little");
        }
        return cents();
    }

    @Receive
    long note(Note note) {
        return add(1);
    }

    @Receive
    Fate order(Order order, Answer<Long> answer, World world) {
        long balance = add(1);
        if (order.clerk().isNone()) {
            throw new RefusedException("no clerk at " + balance);
        }
        world.send(order.clerk(), new Clerk.Hold(answer));
        return order.fate();
    }

    @Receive
    void enquire(Enquire enquire, Answer<Long> answer, World world) {
        world.send(enquire.clerk(), new Clerk.Hold(answer));
    }

    @Receive
    Fate close(Close close, Answer<Long> answer, World world) {
        world.answer(answer, cents());
        return Fate.DIE;
    }

    @Receive
    long share(Share share) {
        return 100 / cents();
    }

    @Receive
    void gift(Gift gift) {
        var _ = add(1);
    }

    @Receive
    byte[] export(Export export) {
        return new byte[export.bytes()];
    }

    private long add(long more) {
        cents(cents() + more);
        return cents();
    }
}
