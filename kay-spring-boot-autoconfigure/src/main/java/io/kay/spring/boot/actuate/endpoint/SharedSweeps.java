package io.kay.spring.boot.actuate.endpoint;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Lets all viewers of a column share its sweeps. A result is used again for as long as keeps all watched columns
 * together at 2.5 % of one worker. Any thread.
 *
 * @param <V> the result of a sweep
 */
final class SharedSweeps<V> {

    private static final int PAUSE_FACTOR = 40;
    /** A little less than the shortest interval of a stream, whose only viewer then always gets a new picture. */
    private static final long SHORTEST_NANOS = 950_000_000;
    private static final long LONGEST_NANOS = 5_000_000_000L;
    private static final long KEPT_NANOS = 7_000_000_000L;
    private static final int KEPT_RESULTS = 256;
    private static final long KEPT_BYTES = Runtime.getRuntime().maxMemory() / 32;

    private record Result<V>(V value, long began) {}

    private final LongSupplier clock;
    private final ToLongFunction<V> cost;
    private final ToLongFunction<V> bytes;
    /** Guarded by this. It has no failed sweep. */
    private final Map<Object, CompletableFuture<Result<V>>> sweeps = new HashMap<>();

    /** Clock and cost count nanoseconds. */
    SharedSweeps(LongSupplier clock, ToLongFunction<V> cost, ToLongFunction<V> bytes) {
        this.clock = clock;
        this.cost = cost;
        this.bytes = bytes;
    }

    /**
     * The result of a recent or running sweep, or else of one on the caller's thread.
     *
     * @param shared false for a sweep of the caller alone
     * @param sweep gets the previous result, if that is still kept
     */
    V get(Object key, boolean shared, Function<Optional<V>, V> sweep) {
        if (!shared) {
            return sweep.apply(Optional.empty());
        }
        CompletableFuture<Result<V>> own = new CompletableFuture<>();
        CompletableFuture<Result<V>> known;
        boolean due;
        synchronized (this) {
            known = sweeps.get(key);
            due = known == null || (known.isDone() && clock.getAsLong() - known.join().began >= pause());
            if (due) {
                sweeps.put(key, own);
            }
        }
        if (known != null && !due) {
            return await(known);
        }
        try {
            long began = clock.getAsLong();
            V value = sweep.apply(Optional.ofNullable(known).map(this::await));
            if (hasRoom()) {
                CompletableFuture.delayedExecutor(KEPT_NANOS, TimeUnit.NANOSECONDS, Runnable::run)
                        .execute(this::forgetOld);
            } else {
                forget(key);
            }
            own.complete(new Result<>(value, began));
            return value;
        } catch (RuntimeException | Error e) {
            forget(key);
            own.completeExceptionally(e);
            throw e;
        }
    }

    private V await(CompletableFuture<Result<V>> sweep) {
        try {
            return sweep.join().value;
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private long pause() {
        return Math.clamp(PAUSE_FACTOR * sum(cost), SHORTEST_NANOS, LONGEST_NANOS);
    }

    private synchronized boolean hasRoom() {
        return sweeps.size() <= KEPT_RESULTS && sum(bytes) < KEPT_BYTES;
    }

    private long sum(ToLongFunction<V> measure) {
        return sweeps.values()
                .stream()
                .filter(CompletableFuture::isDone)
                .mapToLong(sweep -> measure.applyAsLong(sweep.join().value))
                .sum();
    }

    private synchronized void forget(Object key) {
        sweeps.remove(key);
    }

    private synchronized void forgetOld() {
        sweeps.values().removeIf(sweep -> sweep.isDone() && clock.getAsLong() - sweep.join().began >= KEPT_NANOS);
    }
}
