package io.kay.internal.dispatch.plain;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Message;
import io.kay.internal.guard.PlaceWarnings;

/**
 * One attempt of the transaction whose lambda the current thread runs. References of {@code Actors} take part in it, and
 * so do nested lambdas. The lambda's thread only.
 */
public abstract class OpenTransaction extends CallMaker {

    private static final ScopedValue<Optional<OpenTransaction>> CURRENT = ScopedValue.newInstance();

    /** Why the running code must not use any instance. */
    private static final ScopedValue<String> FORBIDDEN = ScopedValue.newInstance();
    /** Spares the senders of a process without lambdas the lookup. A thread needs to see only its own write. */
    private static boolean used;

    /** The forks of a {@code StructuredTaskScope} inherit {@link #CURRENT}, but take no part. */
    private final Thread thread = Thread.currentThread();

    /**
     * How a lambda is run. A nested one ignores them, as in Spring.
     *
     * @param timeout shortens that of the system
     * @param whyReadOnly completes the word "but" where a change is refused; null if the user has asked for that
     * @param givesWayLate whether it may not be repeated, so that older transactions should wait for it if they can
     */
    public record Options(boolean readOnly, @Nullable Duration timeout, @Nullable String whyReadOnly,
            boolean givesWayLate) {

        public Options(boolean readOnly, @Nullable Duration timeout) {
            this(readOnly, timeout, null, false);
        }

        /** These options, or read-only ones if the calling thread {@linkplain OutsideCalls may only read}. */
        public Options asAllowed() {
            String reason = current() == null ? OutsideCalls.whyOnlyReads(null) : null;
            if (reason == null) {
                return this;
            }
            OutsideCalls.beforeRead();
            return readOnly ? this : new Options(true, timeout, reason, givesWayLate);
        }
    }

    /** How an attempt has ended. */
    public enum End {
        COMMITTED, ROLLED_BACK,
        /** It is undone, and another attempt follows. */
        REPEATED,
        /** Its commit was not confirmed. */
        UNKNOWN
    }

    /** Follows one attempt on its thread. */
    public interface Listener {

        /** The outermost lambda has returned, and may commit. This may still call, or throw to roll back. */
        void beforeCommit();

        /** The attempt is undone, and there is time for another. This may throw to end the transaction instead. */
        default void beforeRepetition() {}

        /** Is called once, outside the transaction. What it throws goes to the caller of the lambda. */
        void ended(End end);
    }

    protected OpenTransaction() {}

    public static @Nullable OpenTransaction current() {
        if (!used || !CURRENT.isBound()) {
            return null;
        }
        requireAllowed();
        OpenTransaction open = CURRENT.get().orElse(null);
        return open != null && open.thread.equals(Thread.currentThread()) ? open : null;
    }

    /** Runs code whose calls, sends and queries throw with a reason. Each of them asks for the {@link #current} one. */
    public static void forbidding(String reason, Runnable code) {
        used = true;
        ScopedValue.where(CURRENT, Optional.empty()).where(FORBIDDEN, reason).run(code);
    }

    /** Throws within {@link #forbidding}. */
    public static void requireAllowed() {
        if (FORBIDDEN.isBound()) {
            throw new IllegalStateException(FORBIDDEN.get());
        }
    }

    /** Runs code within a transaction, or with null outside any. */
    public static <R extends @Nullable Object> R within(@Nullable OpenTransaction transaction, Supplier<R> code) {
        if (!used) {
            used = true;
        }
        return ScopedValue.where(CURRENT, Optional.ofNullable(transaction)).call(code::get);
    }

    /** Refuses what would be repeated with the lambda, and might wait for its locks. */
    public static void requireNone(String what) {
        if (current() != null) {
            throw new IllegalStateException(what
                    + " cannot be part of a transaction; call a method of of(key) instead, or do it after the transaction");
        }
    }

    /** Sends to an id, the address of a key or a birth with the commit, or throws if that is impossible. */
    public abstract void send(Object to, Message<?> message);

    /** Cancels a timer of the domain with a registry at the commit. Returns false if the caller must do it at once. */
    public abstract boolean cancelTimer(Object registry, String name);

    public abstract boolean isReadOnly();

    public abstract boolean isRollbackOnly();

    /** Whether the attempt is lost, whatever its lambda still does. */
    public abstract boolean hasSetback();

    public abstract @Nullable Listener listener();

    public abstract void listen(Listener listener);

    /** The time of its system. */
    public abstract Instant now();

    /** The warnings of its system. */
    public abstract PlaceWarnings warnings();

    /** Runs a part of the transaction, unless its request is known: then the first answer or refusal comes back. */
    public abstract <R extends @Nullable Object> R once(LambdaRequest request, Supplier<R> calls);
}
