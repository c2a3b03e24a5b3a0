package io.kay.internal.transaction;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;

/**
 * The instances of one type in one domain, as one query sees them: without the transactions that are decided after the
 * view was {@linkplain ReadViews#fix fixed}, and without the messages whose block a partition begins after it was
 * {@linkplain ReadViews#hold held}. Any thread, but only the owner of a partition uses its rows.
 */
public final class ReadView {

    /** Differs if the view of a query is opened again, as by a call that arrives late. That one lacks the earlier copies. */
    public final long opening;
    final RegisteredType<?> type;
    public final Cost cost;
    final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    /** Volatile: set under the lock of {@link ReadViews}, read by the owners of its partitions. */
    volatile Phase phase = Phase.OPEN;
    /** Volatile: set by each reader, cleared by the clock. */
    private volatile boolean used;
    private final Supplier<LongConsumer> heap;
    private final @Nullable EarlierRows[] byPartition;

    /** What a view may cost. A query that fails with one tries the next. */
    public enum Cost {
        /** Copies of rows, without their large values. */
        SMALL_COPIES,
        COPIES,
        /** Messages also wait until their partition is read. It is for writers that change rows faster than they are read. */
        WAITING,
        /** As many copies as the heap allows. Nothing waits, as the reader sets the pace. */
        OF_CURSOR
    }

    enum Phase {
        OPEN, HELD, RELEASED
    }

    /**
     * A view that has no copies yet.
     *
     * @param heap gives each partition something that counts bytes, and throws if they are too many
     */
    public ReadView(long opening, RegisteredType<?> type, Cost cost, Supplier<LongConsumer> heap) {
        this.opening = opening;
        this.type = type;
        this.cost = cost;
        this.heap = heap;
        this.byPartition = new EarlierRows[type.mailboxes().size()];
    }

    /** Runs a brief action when it is closed, or at once if it is. */
    public void atClose(Runnable action) {
        var _ = closed.thenRun(action);
    }

    /** A reader is at work. */
    public void use() {
        if (!used) {
            used = true;
        }
    }

    /** Whether handlers wait for it, although no reader has come since the last call. */
    public boolean holdsInVain() {
        boolean idle = !used;
        used = false;
        return phase == Phase.HELD || (cost == Cost.WAITING && idle);
    }

    /** What differs in a partition. Its owner only. */
    public EarlierRows in(Mailbox partition) {
        EarlierRows rows = byPartition[partition.index()];
        if (rows == null) {
            rows = new EarlierRows(heap.get());
            byPartition[partition.index()] = rows;
        }
        return rows;
    }
}
