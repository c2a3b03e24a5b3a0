package io.kay.engine;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Reply;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Counts payments, and fails in all ways that a handler can. */
@ActorType
public abstract class Till implements Actor<Till> {

    /** Lets one stalled handler go on. */
    static final Semaphore GO = new Semaphore(0);
    /** Fails when the question of a cashier does. */
    static final AtomicReference<CompletableFuture<?>> REPLY = new AtomicReference<>(new CompletableFuture<>());
    /** Whether {@link PayAndThrow} succeeds. */
    static final AtomicBoolean MENDED = new AtomicBoolean();

    /** A birth. */
    public record Open(@Key String name) implements KeyedSpawning<Till> {}

    /** A birth that counts as a payment. */
    public record OpenPaid(@Key String name) implements KeyedSpawning<Till> {}

    /** A birth that is refused. */
    public record OpenBadly(@Key String name) implements KeyedSpawning<Till> {}

    /** A birth that overtakes. */
    @Essential
    public record OpenUrgently(@Key String name) implements KeyedSpawning<Till> {}

    /** A payment. */
    public record Pay(String note) implements Question<Till, Long> {}

    /** A payment that overtakes. */
    @Essential
    public record PayUrgently() implements Question<Till, Long> {}

    /** A payment that the till with this name refuses. */
    public record PayExcept(String name) implements Question<Till, Long> {}

    /** A request that may be a payment. */
    public record Order(@RequestId long request, boolean pays) implements Question<Till, Long> {}

    /** A payment after which the handler throws. */
    public record PayAndThrow(String note) implements Question<Till, Long> {}

    /** A payment that the till with this name is to confirm. */
    public record PayAndPassOn(String name) implements Question<Till, Long> {}

    /** Has the handle of such a payment. */
    public record Confirm(Answer<Long> answer) implements Message<Till> {}

    /** Sets a short text. */
    public record Label(String text) implements Question<Till, Long> {}

    /** The number of payments. */
    public record Payments() implements Question<Till, Long> {}

    /** Waits for {@link #GO}. */
    public record Stall(boolean thenThrow) implements Message<Till> {}

    /** Ends the till. */
    public record Shut() implements Message<Till> {}

    @Key
    protected abstract String name();

    protected abstract long payments();

    protected abstract void payments(long value);

    protected abstract @MaxLength(8) String label();

    protected abstract void label(String value);

    private long count() {
        payments(payments() + 1);
        return payments();
    }

    @Spawn
    void open(Open birth) {
        label(name().substring(0, Math.min(8, name().length())));
    }

    @Spawn
    void openPaid(OpenPaid birth) {
        count();
    }

    @Spawn
    void openBadly(OpenBadly birth) {
        throw new RefusedException("Not here");
    }

    @Spawn
    void urgently(OpenUrgently birth) {}

    @Receive
    long pay(Pay question) {
        return count();
    }

    @Receive
    long payUrgently(PayUrgently question) {
        return count();
    }

    @Receive
    long payExcept(PayExcept question) {
        count();
        if (name().equals(question.name())) {
            throw new RefusedException("Not today");
        }
        return payments();
    }

    @Receive
    long order(Order order) {
        if (order.pays()) {
            count();
        }
        return payments();
    }

    @Receive
    long payAndThrow(PayAndThrow question) {
        long payments = count();
        if (!MENDED.get()) {
            throw new IllegalStateException("On purpose");
        }
        return payments;
    }

    @Receive
    void payAndPassOn(PayAndPassOn question, Answer<Long> answer, World world) {
        count();
        world.send(new KeyAddress<>(Till.class, question.name()), new Confirm(answer));
    }

    @Receive
    void confirm(Confirm confirm, World world) {
        world.answer(confirm.answer(), payments());
    }

    @Receive
    long relabel(Label question) {
        label(question.text());
        return 0;
    }

    @Receive
    long tell(Payments question) {
        return payments();
    }

    @Receive
    void stall(Stall stall) {
        GO.acquireUninterruptibly();
        if (stall.thenThrow()) {
            throw new IllegalStateException("On purpose");
        }
    }

    @Receive
    Fate shut(Shut shut) {
        return Fate.DIE;
    }

    /** Asks tills from a handler. */
    @ActorType
    public abstract static class Cashier implements Actor<Cashier> {

        /** A birth that asks one till or all. */
        public record Charge(Id<Till> till, boolean throwing) implements Spawning<Cashier> {}

        /** There is no answer. */
        public record Unanswered() implements Message<Cashier> {}

        @Spawn
        void charge(Charge charge, World world) {
            Question<Till, Long> question = charge.throwing() ? new PayAndThrow("") : new Pay("");
            Reply<Long> reply = charge.till().isAll() ? world.collect(charge.till(), question, Collectors.counting())
                    : world.ask(charge.till(), question);
            reply.orElseSend(id(), reason -> {
                REPLY.get().completeExceptionally(reason);
                return new Unanswered();
            });
        }

        @Receive
        void unanswered(Unanswered message) {}
    }
}
