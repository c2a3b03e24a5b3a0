package io.kay.internal.tick;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/** Something that drives ticks. The log calls it by its {@code toString}. Any thread. */
public interface Ticker {

    /**
     * The system is about to stop, so no further tick may begin. Must not block.
     *
     * @return completes, or fails, when this needs the system no longer. Until then the system takes all calls
     */
    CompletableFuture<?> finish();

    /** The thread that drives the ticks, if any. A stop does not wait for a ticker whose thread waits for that stop. */
    @Nullable
    Thread thread();
}
