package io.kay.engine;

import java.util.function.LongConsumer;

/** Lets tests of other packages refuse memory outside the heap. */
public final class AllocationProbe {

    private AllocationProbe() {}

    /** Has the size of each allocation shown to an observer, which may throw an {@link OutOfMemoryError}. */
    public static ActorSystemBuilder observing(ActorSystemBuilder builder, LongConsumer observer) {
        return builder.launcher(it -> it.allocations(observer));
    }
}
