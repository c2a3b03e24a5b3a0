package io.kay;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;

/**
 * A failure between actors. {@link #mayTakeEffect} tells whether the call that failed can be repeated safely. Misuse of
 * the API is an {@link IllegalArgumentException} instead.
 *
 * <h2>Rare cases</h2>
 *
 * <ul>
 * <li>A question by key or from another machine is queued behind a paused instance, as its sender cannot see the pause.
 *     Behind a paused type of another machine, it times out.
 * <li>A question that has left for a browser may take effect, whatever the exception.
 * <li>In {@code together}, an exception concerns only the one call that threw it. For {@code send(birth, message)} it
 *     concerns the message: if commits fail between the two, the instance is born without it.
 * <li>A single call that throws an {@code IllegalArgumentException} was not done.
 * <li>With very many open questions between actors, their timeouts can come about a second late, as kay checks them
 *     less often.
 * </ul>
 */
public abstract sealed class KayException extends RuntimeException implements Cloneable
        permits ActorSystemStoppedException, AskTimeoutException, DomainLostException, InboxFullException,
        IncompleteException, InspectionException, JournalException, KeyTakenException, MessageTooLargeException,
        NoSuchInstanceException,
        PanickedException, SendInterruptedException, SnapshotException, RefusedException,
        UnknownMessageException {

    private static final long serialVersionUID = 1L;
    /** Causes may form a cycle. */
    private static final int MAX_CAUSES = 16;

    /** Set only on a new copy, before anyone else sees it. */
    private boolean inDoubt;
    /** Likewise. A clone has no way to change its inherited cause, which is its original if that has none. */
    private boolean isCopy;
    /** The cause that a copy reports. */
    private @Nullable Throwable causeOfCopy;

    KayException(String message) {
        super(message);
    }

    KayException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Whether the call that failed may have taken effect, in whole or in part, or may still do so. Exceptions of one
     * class can differ in this.
     *
     * @return false if the call was not done, so that it can be repeated; true if a repetition may do it twice
     */
    public boolean mayTakeEffect() {
        return inDoubt;
    }

    /**
     * For kay, and for tests of code that handles failures: the same failure, of a call that may take effect.
     *
     * @param <E> the class of the exception
     * @param failure not changed, as several calls may share it
     * @return an exception with the same class, text and cause, whose {@link #mayTakeEffect} is true. So is that of a
     *     cause that is a {@code KayException}, unless it is a handler's refusal
     */
    @SuppressWarnings("unchecked") // a clone has the class of its original
    public static <E extends KayException> E inDoubt(E failure) {
        KayException original = failure;
        return (E) original.inDoubt(MAX_CAUSES);
    }

    private KayException inDoubt(int causes) {
        if (mayTakeEffect()) {
            return this;
        }
        KayException copy = copy();
        copy.inDoubt = true;
        // The hidden values in the text of a refusal are known only for its original.
        if (causes > 0 && getCause() instanceof KayException cause && !(cause instanceof RefusedException)) {
            copy.causeOfCopy = cause.inDoubt(causes - 1);
        }
        return copy;
    }

    /**
     * For kay: the same failure, as one caller sees it.
     *
     * @param failure not changed, as several calls may share it
     * @param trace the frames of that caller
     * @return an exception that differs only in its stack trace
     */
    @Internal
    public static KayException withStackTrace(KayException failure, StackTraceElement[] trace) {
        KayException copy = failure.copy();
        copy.setStackTrace(trace);
        return copy;
    }

    /** {@return the cause, or null if there is none} */
    @Override
    public synchronized @Nullable Throwable getCause() {
        return isCopy ? causeOfCopy : super.getCause();
    }

    private KayException copy() {
        try {
            KayException copy = (KayException) clone();
            copy.isCopy = true;
            copy.causeOfCopy = getCause();
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException(e); // the class is Cloneable
        }
    }
}
