package io.kay.inspect;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.kay.internal.route.Operation;
import io.kay.internal.turn.Completions;
import io.kay.internal.turn.run.Partition;

/** Looks at a partition on the thread of its owner. */
record InspectOperation<V>(Partition partition, CompletableFuture<V> result,
        Function<Partition, V> looking) implements Operation {

    @Override
    public void run() {
        if (result.isCancelled()) {
            return; // looks pile up behind a handler that hangs
        }
        Completions completions = partition.turn().completions();
        try {
            V seen = looking.apply(partition);
            completions.show(() -> result.complete(seen));
        } catch (Throwable thrown) { // everything, even a heap OutOfMemoryError: inspecting a system must not panic it
            completions.show(() -> result.completeExceptionally(thrown));
        }
    }

    @Override
    public void abandon(Throwable reason) {
        result.completeExceptionally(reason);
    }
}
