package io.kay;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by a handler to refuse a birth or an answer, for example because what a user typed is invalid. That is no panic,
 * and nothing is paused. What the handler has sent is withdrawn.
 *
 * <pre>{@code
 * public long withdraw(long cents) {
 *     if (cents > balance) {
 *         throw new RefusedException("The wallet has only " + balance + " cents");
 *     }
 *     balance -= cents;
 *     return balance;
 * }
 * }</pre>
 *
 * <p>A {@code @Spawn} handler refuses the birth. The instance never lives: its state is gone, and messages to its id are
 * dead letters. {@link ActorSystem#trySpawn} and {@link World#trySpawn} fail with this exception.
 *
 * <p>The handler of a {@link Question} refuses the answer. The instance is as it was before, and the asker's future or
 * reply fails with this exception. So do {@code collect}, a page and a stream of answers as soon as one instance refuses.
 *
 * <p>A refused message or birth that nobody waits for is parked. Under {@link io.kay.failure.FailurePolicy#PANIC} it is
 * a panic, as every exception is. Only the reason of a question or a birth is logged there instead.
 *
 * <p>Each partition logs up to ten reasons a second, and then the number of the others.
 */
public sealed class RefusedException extends KayException permits RequestConflictException {

    private static final long serialVersionUID = 1L;

    /** Left unset for a text, so that a page's module does not get the field. */
    private transient @Nullable Record reason;

    /**
     * Refuses a birth or an answer.
     *
     * @param reason why. A Spring application sends it to its client, so it must contain no secret
     */
    public RefusedException(String reason) {
        super(reason);
    }

    /**
     * Refuses a birth or an answer for a reason that askers can tell from others by its class.
     *
     * @param reason a record that is annotated {@code io.kay.failure.Refusal}; its {@code toString()} is the text of this
     *        exception. Clients see both, so they must contain no secret
     * @throws IllegalArgumentException if it is neither a record nor a text
     */
    public RefusedException(Object reason) { // not Record, which would make a call with null ambiguous
        super("" + reason);
        if (reason instanceof Record record) {
            this.reason = record;
        } else if (!(reason instanceof String)) {
            throw new IllegalArgumentException(reason.getClass().getName()
                    + " is not a reason for a refusal; pass a String, or a record that is annotated @Refusal");
        }
    }

    /**
     * {@return the record that the handler refused with} It is null if the handler gave only a text, and where the
     * record cannot be made, as on a machine that lacks its class.
     */
    public @Nullable Record reason() {
        return reason;
    }

    /** {@return this} It has no stack trace: a refusal is no fault, and may happen often. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
