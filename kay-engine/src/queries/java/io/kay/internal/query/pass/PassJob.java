package io.kay.internal.query.pass;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.DutyCycle;
import io.kay.internal.memory.SlotCursor;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.result.BatchSink;

/**
 * What a {@link Pass} reads for: a query, or a scan in the background.
 *
 * @param <S> the sink of one reader
 * @param <R> the result of the pass
 */
interface PassJob<S extends BatchSink, R> {

    /**
     * The future that the pass completes. The pass ends early if another completes it.
     *
     * @param missing says what the pass waits for
     */
    CompletableFuture<R> newResult(Supplier<String> missing);

    /** The sink of the reader with this batch. */
    S newSink(Batch batch);

    /**
     * The result, once all readers have ended.
     *
     * @param next where a walk goes on
     */
    R merge(List<S> sinks, long matches, SlotCursor next);

    /** The share of a worker to which a reader keeps; null if it takes all the time that messages leave. */
    @Nullable
    DutyCycle dutyCycle();
}
