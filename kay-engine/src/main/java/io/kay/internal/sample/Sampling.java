package io.kay.internal.sample;

import org.jspecify.annotations.Nullable;

/** Whether a system takes samples, and where they go. Any thread. */
public final class Sampling {

    /** Volatile: the sampler writes it once a second, and each turn and published block reads it. */
    private volatile @Nullable Second current;

    /** Null while nobody looks. */
    public @Nullable Second current() {
        return current;
    }

    public void current(@Nullable Second next) {
        current = next;
    }

    /** Whether somebody looks. HotSpot does not inline {@link #current()} while the class of its result is not loaded. */
    public boolean isOn() {
        return current != null;
    }
}
