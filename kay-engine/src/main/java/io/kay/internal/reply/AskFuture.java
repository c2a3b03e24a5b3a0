package io.kay.internal.reply;

import java.time.Duration;
import java.util.concurrent.ExecutionException;

import org.jspecify.annotations.Nullable;

import io.kay.AskTimeoutException;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.UserCode;

/** The answer to a question from an external thread. */
public final class AskFuture extends SystemFuture<Object> {

    private final PendingAsks pending;
    private final long number;
    private final long to;
    private final Class<?> question;
    private final boolean essential;
    private final long askedAt;
    private final Duration timeout;
    private final long timeoutNanos;
    /** Null unless the answer is handed over. Like the next two, it is set before the question is published. */
    private @Nullable Handover handover;
    private Duration staleness = Duration.ZERO;
    /** Null for an ordinary ask. */
    private @Nullable Known known;

    /** Recognizes an answer that shows nothing new to its asker. It runs on a worker, and must not throw. */
    public interface Known {

        boolean includes(Object answer);
    }

    /**
     * An ask.
     *
     * @param to the bits of the id of the instance asked
     */
    AskFuture(Results results, PendingAsks pending, long number, long to, Class<?> question, boolean essential,
            long askedAt,
            Duration timeout) {
        super(results);
        this.pending = pending;
        this.number = number;
        this.to = to;
        this.question = question;
        this.essential = essential;
        this.askedAt = askedAt;
        this.timeout = timeout;
        this.timeoutNanos = Durations.nanos(timeout);
        this.handover = results.durability.handsAnswersOver() ? new Handover(this) : null;
        results.created(this);
    }

    public long number() {
        return number;
    }

    /** The class of the question. */
    Class<?> type() {
        return question;
    }

    /** The bits of the id of the instance asked. */
    public long to() {
        return to;
    }

    /** Lets some answers leave without waiting for a commit. */
    public void skipGateFor(Known answers) {
        known = answers;
    }

    /** Lets the answer be stale. It then comes so soon that a callback thread would be most of its cost. */
    public void allow(Duration allowed) {
        staleness = allowed;
        handover = new Handover(this);
    }

    /** As {@link Results#release}. */
    public void release(@Nullable Object answer, @Nullable Throwable refusal) {
        results().release(this, answer, refusal);
    }

    /** The same for an outcome that needs only the commit of a watermark. */
    public void release(@Nullable Object answer, @Nullable Throwable refusal, long watermark) {
        if (known == null || answer == null || !known.includes(answer)) {
            results().release(this, answer, refusal, watermark, staleness);
        } else if (decide()) {
            results().complete(this, new UserCode.Outcome<>(answer, null));
        }
    }

    /** Completes it with what the gate of another domain has released. On a callback thread. */
    void passOn(UserCode.Outcome<Object> outcome) {
        results().complete(this, outcome);
    }

    boolean essential() {
        return essential;
    }

    boolean isLate(long now) {
        return now - askedAt >= timeoutNanos;
    }

    /** The exception for an ask that has timed out. */
    AskTimeoutException late(Diagnosis diagnosis) {
        return late(diagnosis.of(to));
    }

    AskTimeoutException late(String reason) {
        return PendingAsks.timeout(question.getSimpleName(), timeout, reason);
    }

    @Override
    public String about() {
        return "Still waiting for the answer to " + question.getSimpleName() + ": "
                + (isDecided() ? results().whyHeld() : results().diagnosis().of(to));
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        var _ = pending.take(number);
        return super.cancel(mayInterruptIfRunning);
    }

    @Override
    boolean handOver(UserCode.Outcome<Object> outcome) {
        return handover != null && handover.offer(outcome);
    }

    private void await() {
        if (handover == null) {
            pending.waits().await(this);
        } else {
            requireToCome();
            handover.await(pending.waits());
        }
    }

    @Override
    public Object join() {
        await();
        return super.join();
    }

    @Override
    public Object get() throws InterruptedException, ExecutionException {
        await();
        return super.get();
    }
}
