package io.kay.internal.reply;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.KayException;
import io.kay.NoSuchInstanceException;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Routing;
import io.kay.message.Block;

/** The pending asks of external threads. Any thread. */
public final class PendingAsks {

    /** The ask number that means that no one waits for the answer. */
    public static final long NOBODY = 0;
    /** Each ask with such a number counts the results that wait. */
    private static final int COUNTING = 256;

    private final Results results;
    private final Callbacks callbacks;
    private final DomainAnswers ofMany;
    private final AtomicLong numbers;
    private final AnswerWait waits;
    private final ConcurrentMap<Long, AskFuture> pending = new ConcurrentHashMap<>();
    /** Whether the last count found so many that asks are charged. Volatile: written and read by askers. */
    private volatile boolean crowded;

    /**
     * The asks of one start of a system.
     *
     * @param start where their numbers begin, 0 or more
     */
    public PendingAsks(Results results, Callbacks callbacks, long start) {
        this.results = results;
        this.waits = new AnswerWait(results.durability);
        this.callbacks = callbacks;
        this.ofMany = new DomainAnswers(start);
        this.numbers = new AtomicLong(start);
    }

    /** Adds an ask. It stays pending until it is answered, cancelled or late. */
    public AskFuture add(long to, MessageType question, long now, Duration timeout) {
        return add(NOBODY, to, question, now, timeout);
    }

    /** The same with a negative number that the caller has chosen, or with {@link #NOBODY} for the next one. */
    AskFuture add(long number, long to, MessageType question, long now, Duration timeout) {
        AskFuture ask =
                new AskFuture(results, this, number == NOBODY ? numbers.incrementAndGet() : number, to,
                        question.codec().type(),
                        question.essential(),
                        now,
                        timeout);
        if (ask.number() % COUNTING == 0) {
            crowded = results.isCrowded((long) pending.size() + callbacks.running());
        }
        if (crowded) {
            results.charge(ask);
        }
        pending.put(ask.number(), ask);
        return ask;
    }

    /** The number of the latest ask. */
    public long latest() {
        return numbers.get();
    }

    /** Whether a handler may have made an ask, although its envelope says that it comes from outside. */
    public boolean isOfHandler(long number) {
        AskFuture ask = pending.get(number);
        return ask == null || ask.isInternal();
    }

    /** Removes and returns the ask to answer, null if it is no longer pending. */
    @Nullable
    public AskFuture take(long number) {
        return pending.remove(number);
    }

    /** Completes an ask by the answer of another domain, whose envelope starts at an offset. */
    public void answered(long number, MessageType question, Block block, int offset, Routing routing) {
        AskFuture ask = take(number);
        if (ask == null) {
            return; // too late
        }
        int payload = offset + Envelope.size(Envelope.ANSWER);
        UserCode.Outcome<Object> outcome = switch (block.getByte(payload)) {
            case Envelope.ANSWERED -> UserCode.call(() -> question.question().readAnswer(block, payload + 1));
            case Envelope.INSTANCE -> new UserCode.Outcome<>(InstanceOutcome.read(block, offset).id(), null);
            default -> new UserCode.Outcome<>(null, reason(ask, block, offset, routing));
        };
        if (!ask.handOver(outcome)) {
            callbacks.run(() -> ask.passOn(outcome));
        }
    }

    /** An answer does not name the type that lacks an instance, but the address of its question does. */
    private static KayException reason(AskFuture ask, Block block, int offset, Routing routing) {
        KayException reason = NoAnswer.reason(ask.type(), ask.to(), block, offset, routing.refusals());
        RegisteredType<?> type = routing.registry().typeAnywhere(ask.to());
        return type != null && reason instanceof NoSuchInstanceException && !reason.mayTakeEffect()
                ? new NoSuchInstanceException("The " + type.name() + " asked for " + ask.type().getSimpleName()
                        + " is dead, or never existed", type.name())
                : reason;
    }

    /** The pending questions to many instances of other domains. */
    public DomainAnswers ofMany() {
        return ofMany;
    }

    /** How external threads wait for answers. */
    AnswerWait waits() {
        return waits;
    }

    /** Whether several threads wait for answers, so that workers without work should let them run. */
    public boolean areCrowded() {
        return waits.isCrowded();
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Fails expired asks. */
    void expire(long now, TimeSource time) {
        Diagnosis diagnosis = results.diagnosis();
        for (AskFuture ask : pending.values()) {
            if (ask.isLate(now) && time.timesOut() && pending.remove(ask.number(), ask)) {
                AskTimeoutException reason = ask.late(diagnosis);
                callbacks.fail(ask, reason);
            }
        }
    }

    /**
     * Removes asks of these recipients, and has them failed.
     *
     * @param alsoEssential whether essential ones too
     */
    void fail(LongPredicate recipients, boolean alsoEssential, Consumer<AskFuture> failing) {
        for (AskFuture ask : pending.values()) {
            if ((alsoEssential || !ask.essential()) && recipients.test(ask.to())
                    && pending.remove(ask.number(), ask)) {
                failing.accept(ask);
            }
        }
    }

    static AskTimeoutException timeout(String question, Duration timeout, String reason) {
        return new AskTimeoutException("No answer to " + question + " within " + timeout + ": " + reason);
    }

    /** Fails all asks. Those with user continuations are added to the list instead, for the caller to fail. */
    public void failAll(Throwable reason, List<Runnable> continuations) {
        for (AskFuture ask : pending.values()) {
            pending.remove(ask.number());
            if (ask.getNumberOfDependents() == 0) {
                ask.completeExceptionally(reason);
            } else {
                continuations.add(() -> ask.completeExceptionally(reason));
            }
        }
    }
}
