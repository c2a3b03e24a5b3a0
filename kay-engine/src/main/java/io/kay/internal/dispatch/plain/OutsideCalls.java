package io.kay.internal.dispatch.plain;

import org.jspecify.annotations.Nullable;

/**
 * Lets a framework allow a thread only to read instances, while it is in a transaction whose rollback could not undo a
 * change. Any thread.
 */
public final class OutsideCalls {

    /** Volatile: set when an application starts, and read by each sender. */
    private static volatile @Nullable Rule rule;

    /** Runs on the sender's thread. */
    public interface Rule {

        /**
         * Returns null if the thread may change instances, and otherwise a reason that completes the word "but".
         *
         * @param message what it hands to kay; null if that is not one message
         */
        @Nullable
        String whyOnlyReads(@Nullable Object message);

        /** Precedes each call, query by key or transaction of a thread that may only read, and may refuse it. */
        void beforeRead();
    }

    private OutsideCalls() {}

    /** Sets the one rule of this process. */
    public static void follow(Rule only) {
        rule = only;
    }

    /** See {@link Rule#whyOnlyReads}. */
    public static @Nullable String whyOnlyReads(@Nullable Object message) {
        Rule current = rule;
        return current == null ? null : current.whyOnlyReads(message);
    }

    /** See {@link Rule#beforeRead}. */
    public static void beforeRead() {
        Rule current = rule;
        if (current != null) {
            current.beforeRead();
        }
    }
}
