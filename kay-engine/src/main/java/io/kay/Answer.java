package io.kay;

import org.jspecify.annotations.Nullable;

/**
 * A handle by which a question is answered later, or by another actor. The handler of a question gets it as second
 * parameter instead of returning the answer:
 *
 * <pre>{@code
 * @Receive void checkout(Checkout question, Answer<Receipt> answer, World world)
 * }</pre>
 *
 * <p>It is an immutable value of 16 bytes for state and messages, valid on all machines of a cluster. Pass it to
 * {@link World#answer} or {@link World#refuse}. The first of these to arrive counts; without one the ask times out.
 *
 * @param <R> type of the answer
 */
@SuppressWarnings("UnusedTypeParameter") // World.answer checks the value by it
public final class Answer<R> { // no record: a JSON mapper would let clients make one

    private final long high;
    private final long low;

    private Answer(long high, long low) {
        this.high = high;
        this.low = low;
    }

    /**
     * {@return the handle of no question} State has it until it is set. An answer to it is dropped.
     *
     * @param <R> type of the answer
     */
    public static <R> Answer<R> none() {
        return new Answer<>(0, 0);
    }

    /**
     * For kay and generated code.
     *
     * @param <R> type of the answer
     * @param high see {@link #high()}
     * @param low see {@link #low()}
     * @return the handle with these bits
     */
    public static <R> Answer<R> ofBits(long high, long low) {
        return new Answer<>(high, low);
    }

    /** {@return whether this is {@link #none()}} A handler never gets that, even if nobody waits for its answer. */
    public boolean isNone() {
        return high == 0 && low == 0;
    }

    /** {@return the first eight bytes} Their meaning is internal. */
    public long high() {
        return high;
    }

    /** {@return the last eight bytes} Their meaning is internal. */
    public long low() {
        return low;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Answer<?> answer && high == answer.high && low == answer.low;
    }

    @Override
    public int hashCode() {
        long bits = 31 * high + low;
        return (int) (bits ^ (bits >>> Integer.SIZE));
    }

    @Override
    public String toString() {
        int asker = (int) (low >>> Integer.SIZE); // AnswerHandles draws the bits
        if (asker < 0) {
            return "Answer[request " + (asker & Integer.MAX_VALUE) + " of " + new Id<>(high) + "]";
        }
        return isNone() ? "Answer[none]" : asker == 0 ? "Answer[nobody waits]" : "Answer[ask " + high + "]";
    }
}
