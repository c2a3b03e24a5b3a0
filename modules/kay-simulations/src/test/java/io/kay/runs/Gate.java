package io.kay.runs;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A phase that holds a run in the middle of a tick, once. */
final class Gate {

    private final CompletableFuture<Void> reached = new CompletableFuture<>();
    private final CompletableFuture<Void> opened = new CompletableFuture<>();

    RunBuilder in(long tick, RunBuilder builder) {
        return builder.phase(() -> {
            reached.complete(null);
            return opened.copy();
        }).when(now -> now == tick);
    }

    /** Holds the calling thread in place of a tick. */
    void pass() {
        reached.complete(null);
        result(opened);
    }

    void awaitReached() {
        result(reached);
    }

    void open() {
        opened.complete(null);
    }

    static CompletableFuture<Void> inBackground(Runnable code) {
        return CompletableFuture.runAsync(code, Thread.ofPlatform().daemon()::start);
    }

    static <T> CompletableFuture<T> supplyInBackground(Supplier<T> code) {
        return CompletableFuture.supplyAsync(code, Thread.ofPlatform().daemon()::start);
    }

    static <T> T result(CompletableFuture<T> future) {
        return future.copy().orTimeout(Flu.LONG.toSeconds(), TimeUnit.SECONDS).join();
    }
}
