package io.kay.internal.reply;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.Panic;
import io.kay.QueuedBehindPanicException;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.DutyCycle;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.MessageType;
import io.kay.internal.panic.Panics;
import io.kay.internal.route.GuestIncarnations;
import io.kay.internal.timer.Timers;

/** Fails asks that are not answered in time, or not at all because of a panic. Any thread. */
public final class AskExpiry {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);
    /** The check for asks that have timed out may use about 1/20 of its thread's time. */
    private static final DutyCycle CHECK_SHARE = new DutyCycle(20, CHECK_INTERVAL, Duration.ofSeconds(1));

    private final PendingAsks asks;
    private final Panics panics;
    private final Timers timers;
    private final Callbacks callbacks;
    private final TimeSource time;
    private final List<PendingReplies> replies;
    /** True while a check is due: set by askers, cleared by the check before it reads anything. */
    private final AtomicBoolean checkDue = new AtomicBoolean();

    /**
     * The expiry of the asks of one system.
     *
     * @param replies of all partitions; complete before the system is started
     */
    public AskExpiry(PendingAsks asks, List<PendingReplies> replies, Panics panics, Timers timers, Callbacks callbacks,
            TimeSource time) {
        this.asks = asks;
        this.replies = replies;
        this.panics = panics;
        this.timers = timers;
        this.callbacks = callbacks;
        this.time = time;
    }

    /**
     * Fails the pending asks in the scope of a panic. If the panic is already being resolved, they stay and will be
     * answered. That is checked after each ask is seen, so an ask made after resolving began does not fail.
     */
    public void failConcerned(Panic panic) {
        KayException reason = new QueuedBehindPanicException(panic);
        LongPredicate concerned = to -> panics.isOpen(panic) && panics.concerns(panic, to);
        asks.fail(concerned, false, ask -> ask.release(null, reason));
        failReplies(reason, concerned, false);
        panics.tellWaiters();
    }

    private void failReplies(KayException reason, LongPredicate concerned, boolean alsoEssential) {
        for (PendingReplies partition : replies) {
            if (!partition.mailbox().isPaused() && !partition.isEmpty()) {
                partition.mailbox().execute(() -> partition.fail(reason, concerned, alsoEssential), _ -> {
                });
            }
        }
    }

    /** Fails all pending asks of the instances of another domain, and of the guests that are connected to it. */
    public void failDomain(int domain, KayException reason) {
        GuestIncarnations guests = GuestIncarnations.of(domain);
        asks.ofMany().failDomain(domain, reason);
        fail(to -> Id.domain(to) == domain || guests.containsGuest(to), reason);
    }

    /** Fails all pending asks of some single instances, which may have handled them. */
    public void fail(LongPredicate concerned, KayException failure) {
        KayException reason = KayException.inDoubt(failure);
        asks.fail(concerned, true, ask -> callbacks.fail(ask, reason));
        failReplies(reason, concerned, true);
    }

    /** Why a panic prevents a question from being handled, null if it may be asked. */
    public @Nullable Throwable refusal(long to, MessageType question) {
        return question.essential() ? null : panics.reason(to);
    }

    /** The future of a question that is about to be sent under its number. It fails after the timeout. */
    public AskFuture expect(long to, MessageType question, Duration timeout) {
        return expect(PendingAsks.NOBODY, to, question, timeout);
    }

    /** The same with the number of a subscription, or with {@link PendingAsks#NOBODY} for an ordinary one. */
    public AskFuture expect(long number, long to, MessageType question, Duration timeout) {
        AskFuture ask = asks.add(number, to, question, time.nanoTime(), timeout);
        begin();
        return ask;
    }

    /** An answer is awaited: makes sure that asks without an answer fail in time. */
    public void begin() {
        if (!checkDue.get() && checkDue.compareAndSet(false, true)) {
            timers.after(CHECK_INTERVAL, this::check);
        }
    }

    /** Whether no answer is awaited. */
    public boolean isIdle() {
        return asks.isEmpty() && replies.stream().allMatch(PendingReplies::isEmpty);
    }

    private void check() {
        checkDue.set(false);
        long start = time.nanoTime();
        asks.expire(start, time);
        boolean left = !asks.isEmpty();
        for (PendingReplies partition : replies) {
            if (!partition.isEmpty()) {
                left = true;
                if (!partition.mailbox().isPaused() && partition.searchPace.tryBegin(start)) {
                    partition.mailbox().execute(() -> search(partition), _ -> {
                    });
                }
            }
        }
        if (left && checkDue.compareAndSet(false, true)) {
            timers.after(CHECK_SHARE.pauseAfter(time.nanoTime() - start), this::check);
        }
    }

    private void search(PendingReplies partition) {
        long start = time.nanoTime();
        try {
            partition.expire(start, time);
        } finally {
            partition.searchPace.ended(start, time.nanoTime());
        }
    }
}
