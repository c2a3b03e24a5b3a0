package io.kay;

import org.jspecify.annotations.Nullable;

/**
 * Some instances did not answer, as a panic of scope {@link PanicScope#INSTANCE} has paused them. All others did.
 * Paused instances still answer questions marked {@code @Essential}.
 */
public final class IncompleteException extends KayException {

    private static final long serialVersionUID = 1L;

    /** Number of instances that did not answer. */
    private final long leftOut;
    private final transient @Nullable Object result;

    /**
     * A result without some instances.
     *
     * @param question name of the question
     * @param leftOut number of instances that did not answer, 1 or more
     * @param result the result for all others; null if their answers were passed on one by one
     * @param first why one of them is paused, null if unknown
     */
    public IncompleteException(String question, long leftOut, @Nullable Object result,
            @Nullable PanickedException first) {
        super((leftOut == 1 ? "1 instance" : leftOut + " instances") + " did not answer " + question
                + ": paused by a panic. Resolve it, make the question @Essential, or use the answers of the"
                + " others", first);
        this.leftOut = leftOut;
        this.result = result;
    }

    /** {@return the number of instances that did not answer} */
    public long leftOut() {
        return leftOut;
    }

    /**
     * {@return the collector's result for all other instances} It is null if the collector returned null, and for a
     * stream of answers, which has already emitted them.
     */
    public @Nullable Object result() {
        return result;
    }

    /** {@return true} All other instances have handled the question. */
    @Override
    public boolean mayTakeEffect() {
        return true;
    }
}
