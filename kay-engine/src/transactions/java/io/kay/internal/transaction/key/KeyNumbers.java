package io.kay.internal.transaction.key;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.kay.internal.transaction.KeyEntry;
import io.kay.internal.transaction.Setback;

/**
 * The numbers that one domain or front has reserved for the keys of one actor type. A block is asked for outside any
 * transaction, so the counter is never locked, and its answer comes only when the reservation is stored. Any thread.
 */
public final class KeyNumbers {

    static final long NONE = 0;

    /** Half of it is more than one transaction can use. */
    private static final long FIRST_SIZE = 1000;
    private static final long MAX_SIZE = 128_000;

    /** Asks the counter of the actor type. */
    interface Counter {
        CompletableFuture<long[]> ask(KeyEntry.Reserve reserve);
    }

    private record Range(long first, long end) {}

    private final Counter counter;

    // This object guards the fields below.
    private final Deque<Range> blocks = new ArrayDeque<>();
    private CompletableFuture<Boolean> refill = CompletableFuture.completedFuture(true);
    private @Nullable Throwable failure;
    private long size = FIRST_SIZE;
    /** No lower number is handed out. */
    private long next;
    private long endOfFirstBlock = NONE;
    private long highestFree;
    /** The first of the taken numbers above {@link #highestFree}. */
    private long firstTaken = NONE;

    KeyNumbers(long from, Counter counter) {
        this.next = from;
        this.counter = counter;
    }

    /** Returns a number, or {@link #NONE} until a block arrives. */
    synchronized long draw() {
        blocks.removeIf(block -> block.end <= next);
        if (blocks.isEmpty()) {
            return NONE;
        }
        next = Math.max(next, blocks.getFirst().first) + 1;
        if (next == blocks.getLast().end) { // half a block has not lasted for one commit
            size = Math.min(2 * size, MAX_SIZE);
        }
        return next - 1;
    }

    /** Asks for a block on an executor, if few numbers are left. The result says whether the block has come. */
    public CompletableFuture<Boolean> refill(Executor asking) {
        CompletableFuture<Boolean> begun;
        KeyEntry.Reserve reserve;
        synchronized (this) {
            long left = blocks.stream().mapToLong(block -> Math.max(0, block.end - Math.max(next, block.first))).sum();
            if (!refill.isDone() || left >= size / 2) {
                return refill;
            }
            begun = refill = new CompletableFuture<>();
            reserve = new KeyEntry.Reserve(next, size);
        }
        asking.execute(() -> {
            CompletableFuture<long[]> answer = CompletableFuture.completedFuture(reserve).thenCompose(counter::ask);
            var _ = answer.whenComplete((first, thrown) -> {
                synchronized (this) {
                    failure = thrown;
                    if (thrown == null) {
                        blocks.add(new Range(first[0], first[0] + reserve.count()));
                        endOfFirstBlock = endOfFirstBlock == NONE ? blocks.getLast().end : endOfFirstBlock;
                    }
                }
                begun.complete(thrown == null);
            });
        });
        return begun;
    }

    /** Says what a transaction without a number waits for. */
    public synchronized Setback setback(String type) {
        return Setback.busy("numbers for the keys of " + type
                + (failure == null ? "" : " (" + failure.getCause() + ")"));
    }

    /**
     * Whether a number comes from the first block. Its birth then asks each domain that may have spent it. From these
     * births, the later ones know the limit of a former single process, and need not go there.
     */
    synchronized boolean isOfFirstBlock(long number) {
        return number < endOfFirstBlock;
    }

    /** A domain has spent all numbers up to a limit. */
    synchronized void skipThrough(long limit) {
        next = Math.max(next, limit + 1);
    }

    /** Skips as many numbers as were taken in a row, so that a million keys above the spent ones cost twenty tries. */
    synchronized void taken(long number) {
        if (number > highestFree) {
            firstTaken = firstTaken > highestFree ? firstTaken : number;
            next = Math.max(next, number + 1 + (number - firstTaken));
        }
    }

    synchronized void free(long number) {
        highestFree = Math.max(highestFree, number);
    }
}
