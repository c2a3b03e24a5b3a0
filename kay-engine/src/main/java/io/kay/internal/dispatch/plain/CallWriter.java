package io.kay.internal.dispatch.plain;

import org.jspecify.annotations.Nullable;

import io.kay.World;

/**
 * Records the one call of a lambda, and is used again for the next lambda. A generated reference first offers its message
 * to {@link #write}, where it does not escape, so that the JIT allocates no object for it. Only if that is declined, the
 * reference makes a second message for {@link #call}. One thread at a time.
 */
public abstract class CallWriter<A> implements Reference.Route {

    private static final int MOST_REMEMBERED = 64;

    private final PlainType<A> plain;
    private final A reference;
    /** Classes of lambdas that are known to be right, by their hash codes. That is faster than their checks. */
    private final @Nullable Class<?>[] right = new Class<?>[MOST_REMEMBERED];
    /** That of the current lambda; null if it needs none. */
    private @Nullable LambdaCheck check;
    private boolean open;
    /** The message that was not written, or the refusal of the lambda, which counts even if the lambda catches it. */
    private @Nullable Object kept;

    @SuppressWarnings("this-escape") // the reference only stores its route
    protected CallWriter(Class<A> type) {
        this.plain = PlainType.of(type);
        this.reference = plain.reference(this);
    }

    /** Takes the message of a call as bytes. Returns false if it needs the object. */
    public abstract boolean write(Object message);

    /** The class of the message that {@link #write} has taken from the current lambda; null if it has taken none. */
    protected abstract @Nullable Class<?> written();

    /** Forgets the message that {@link #write} has taken. */
    protected abstract void unwrite();

    /** The key or the id that the call goes to; null if it creates an instance without a key. */
    protected abstract @Nullable Object recipient();

    /** Returns the parameter for a lambda. {@link #close} must follow, however the lambda ends. */
    protected final A open(Class<?> lambda) {
        open = true;
        if (kept != null) { // storing a reference costs the barriers of the garbage collector
            kept = null;
        }
        int place = System.identityHashCode(lambda) & (MOST_REMEMBERED - 1);
        if (right[place] != lambda || check != null) {
            lookUp(lambda, place);
        }
        return reference;
    }

    private void lookUp(Class<?> lambda, int place) {
        check = LambdaCheck.of(lambda, false);
        if (check.isRight()) {
            right[place] = lambda;
            check = null;
        }
    }

    /** Refuses the call that is being made if its lambda does not mean what is recorded. */
    protected final void requireRightLambda(Class<?> message) {
        IllegalArgumentException refusal = check == null ? null : check.refusal(plain.standIn, message, World.class);
        if (refusal != null) {
            throw refuse(refusal);
        }
    }

    private IllegalArgumentException refuse(IllegalArgumentException refusal) {
        unwrite();
        kept = refusal;
        return refusal;
    }

    /** Refuses {@code create} for a class with a key. */
    public final void requireNoKey() {
        plain.requireNoKey();
    }

    public final void close() {
        open = false;
    }

    public final boolean isOpen() {
        return open;
    }

    /** Whether a lambda runs, and has made no call yet. */
    protected final boolean awaitsCall() {
        return open && kept == null && written() == null;
    }

    @Override
    public final Object key() {
        return plain.keyOfBirth(recipient());
    }

    @Override
    public final @Nullable Object call(Object message, @Nullable Object blank) {
        if (!open) {
            throw new IllegalArgumentException(
                    "The parameter of a lambda was used for " + plain.name(message.getClass())
                            + " after the lambda had returned; make one call in each lambda");
        } else if (kept instanceof IllegalArgumentException refusal) {
            throw refusal;
        }
        Class<?> first = kept == null ? written() : kept.getClass();
        if (first != null) {
            throw refuse(plain.twoCalls(first, message.getClass()));
        }
        requireRightLambda(message.getClass());
        kept = message;
        return blank;
    }

    /** Takes the message of a lambda whose call was not written. */
    protected final Object takeKept() {
        Object message = kept;
        if (message == null) {
            throw plain.noCall();
        }
        kept = null;
        if (message instanceof IllegalArgumentException refusal) {
            throw refusal;
        }
        return message;
    }

    /** The birth that goes with each call to a key; null if calls create nobody. */
    protected final @Nullable Object firstUse(Object key) {
        return plain.firstUse(key);
    }
}
