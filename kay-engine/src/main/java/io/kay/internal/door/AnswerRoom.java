package io.kay.internal.door;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

import io.kay.Id;
import io.kay.internal.guard.UserCode;

/**
 * Limits the heap that results take until their callers have them: while the question waits in an inbox, at a lock or
 * for a late answer, while the answer waits for its commit, and while continuations run. Each actor type has its share,
 * so one that does not answer leaves room for the callers of others. Any thread.
 *
 * <p>A charge costs an object and two atomic operations. So asks are free while there are {@linkplain #isCrowded few}.
 */
public final class AnswerRoom {

    /** A future with its entries in the tables of asks and of held answers, and with one continuation. */
    public static final int ASK_BYTES = 384;

    private final QueueLimit heap;
    private final int siblings;
    private final long freeAsks;
    /** By the number of the type that was asked. Only limits, so no order is needed. */
    private final AtomicLongArray byType = new AtomicLongArray(Id.type(-1L) + 1);
    private final AtomicLong all = new AtomicLong();

    AnswerRoom(QueueLimit heap, int types, int domains) {
        this.heap = heap;
        this.siblings = types * domains;
        this.freeAsks = heap.share(domains) / ASK_BYTES;
        heap.count(all::get);
    }

    /** Whether so many results wait that each further one must be charged. */
    public boolean isCrowded(long results) {
        return results >= freeAsks;
    }

    /** Charges bytes to the type of an address until a result is complete. */
    public void charge(long to, CompletableFuture<?> result, long bytes) {
        add(to, bytes);
        UserCode.whenDone(result, (_, _) -> add(to, -bytes));
    }

    private void add(long to, long bytes) {
        byType.addAndGet(Id.type(to), bytes);
        all.addAndGet(bytes);
    }

    /** Whether an address may be asked. */
    boolean isFor(long to) {
        long held = byType.get(Id.type(to));
        return held == 0 || heap.hasRoom(held, siblings);
    }

    /** Why it may not, for error messages. */
    String reason(long to) {
        return "take " + byType.get(Id.type(to)) + " bytes of the heap, " + heap.whyFull() + " (a quarter of -Xmx)";
    }
}
