package io.kay.plain;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/**
 * Shows a framework what threads send, ask and spawn outside kay's transactions, so that it can warn where a
 * transaction of its own seems to cover them. Any thread.
 */
public final class OutsideCalls {

    /** Volatile: set when an application starts, and read by each sender. */
    private static volatile @Nullable Consumer<Object> observer;

    private OutsideCalls() {}

    /** Sets the one observer of this process. It runs on the sender's thread. */
    public static void observe(Consumer<Object> messages) {
        observer = messages;
    }

    /** Reports a message, question or birth that the current thread hands to kay. */
    public static void note(Object message) {
        Consumer<Object> current = observer;
        if (current != null) {
            current.accept(message);
        }
    }
}
