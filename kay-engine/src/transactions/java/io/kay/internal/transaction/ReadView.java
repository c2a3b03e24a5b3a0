package io.kay.internal.transaction;

import java.util.function.LongConsumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;

/**
 * The instances of one type in one domain, as one query sees them: without the transactions that are decided after the
 * view was {@linkplain ReadViews#fix fixed}. Any thread, but only the owner of a partition uses its rows.
 */
public final class ReadView {

    /** Differs if the view of a query is opened again, as by a call that arrives late. That one lacks the earlier copies. */
    public final long opening;
    final RegisteredType<?> type;
    final boolean copiesLargeValues;
    private final Supplier<LongConsumer> heap;
    private final @Nullable EarlierRows[] byPartition;

    /**
     * A view that has no copies yet.
     *
     * @param heap gives each partition something that counts bytes, and throws if they are too many
     */
    public ReadView(long opening, RegisteredType<?> type, boolean copiesLargeValues, Supplier<LongConsumer> heap) {
        this.opening = opening;
        this.type = type;
        this.copiesLargeValues = copiesLargeValues;
        this.heap = heap;
        this.byPartition = new EarlierRows[type.mailboxes().size()];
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
