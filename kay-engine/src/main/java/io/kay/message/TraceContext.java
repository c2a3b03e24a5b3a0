package io.kay.message;

import org.jspecify.annotations.Nullable;

/**
 * The context in which the messages of a block were sent. It is no part of the block's bytes, so nothing stores it.
 * Immutable.
 */
public final class TraceContext {

    private final String text;
    private final @Nullable Object local;

    /**
     * Creates a context. The engine interprets neither part.
     *
     * @param text the part that travels to other machines
     * @param local the part that stays in this process; null if the context came from another one
     */
    public TraceContext(String text, @Nullable Object local) {
        this.text = text;
        this.local = local;
    }

    /** {@return the part that travels to other machines} */
    public String text() {
        return text;
    }

    /** {@return the part that stays in this process} */
    public @Nullable Object local() {
        return local;
    }
}
