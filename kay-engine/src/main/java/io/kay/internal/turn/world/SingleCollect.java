package io.kay.internal.turn.world;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Collector;

import io.kay.NoSuchInstanceException;
import io.kay.internal.guard.UserCode;

/** Folds the answer of a single instance as {@link CollectOperation} folds many. */
public final class SingleCollect {

    private SingleCollect() {}

    /** Collects the one answer, or none if the instance is dead. */
    public static <R, C, X> CompletableFuture<X> one(CompletableFuture<R> answer,
            Collector<? super R, C, X> collector) {
        CompletableFuture<X> folded = new CompletableFuture<>();
        UserCode.whenDone(answer, (value, failure) -> {
            if (failure == null || failure instanceof NoSuchInstanceException) {
                UserCode.complete(folded, UserCode.call(() -> {
                    C container = collector.supplier().get();
                    if (failure == null) {
                        collector.accumulator().accept(container, value);
                    }
                    return collector.finisher().apply(container);
                }));
            } else {
                folded.completeExceptionally(failure);
            }
        });
        UserCode.whenDone(folded, (_, _) -> {
            if (folded.isCancelled()) {
                answer.cancel(false);
            }
        });
        return folded;
    }
}
