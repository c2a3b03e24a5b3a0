package io.kay.internal.memory;

import java.util.function.IntSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.row.Rows;
import io.kay.internal.row.StateField;
import io.kay.internal.row.Tails;

/**
 * Finds the rows of one partition by the values of a field. It is derived from the rows, and in no snapshot.
 * Whoever changes the field only marks its row, as a handler writes to a copy and may be rolled back. The index catches
 * up between handlers. Owner only, unless a method says otherwise.
 */
public final class FieldIndex {

    private static final Logger LOG = LoggerFactory.getLogger(FieldIndex.class);

    /** Fewer rows are left to the next lookup, so a few instances that change often cost nothing. */
    private static final int FEW_ROWS = 64;
    /** What a lookup indexes in one turn. It must be more than the end of a turn leaves. */
    private static final int LOOKUP_ROWS = 256;
    /** With more rows to index, a query scans instead of waiting. */
    private static final int MANY_ROWS = 16_384;

    /** Without memory, at most so many queries scan between two attempts. An attempt costs about as much as these. */
    private static final int MOST_SCANS = 64;

    private final String type;
    private final StateField field;

    private final IntSupplier rowCount;

    private final IndexedRows table;
    /** Rows of the table whose values may be wrong. Those beyond the table need no mark. */
    private final MarkedRows marked = new MarkedRows();

    /** Above 0 while it has no memory: the queries that scan before it tries again. */
    private int scansLeft;
    /** What that began with; 0 if it has been complete since. */
    private int scans;

    // Volatile: written at the end of a turn, read by any thread.
    private volatile long shownBytes;
    private volatile boolean shownReady = true;

    FieldIndex(String type, IndexDefinition index, Rows rows, IntSupplier rowCount, Tails tails, ChunkStorage storage) {
        this.type = type;
        this.field = index.field();
        this.rowCount = rowCount;
        IndexedField values = new IndexedField(field, rows, tails);
        StateField order = index.order();
        if (order != null) {
            table = new RowsInOrder(index.isHashed() ? values : null, new IndexedField(order, rows, tails), storage);
        } else {
            table = index.isOfList() ? new RowsByElement(values, storage)
                    : new RowsByValue(values, new IndexTable(storage));
        }
    }

    /** Whether it indexes the list at an offset of a row, and knows any rows. */
    boolean hasListAt(int offset) {
        return field.offset() == offset && table instanceof RowsByElement && table.size() > 0;
    }

    void mark(int row) {
        if (row < table.size()) {
            marked.add(row);
        }
    }

    /** Marks a row, and if its list has pages, one of their leaves or the {@link Tails#WHOLE}. */
    void markLeaf(int row, int leaf) {
        mark(row);
        if (table instanceof RowsByElement lists) {
            lists.markLeaf(row, leaf);
        }
    }

    /** The rows and leaves that have to be indexed or removed. */
    private int backlog() {
        return marked.count() + table.unfinished() + Math.abs(rowCount.getAsInt() - table.size());
    }

    private boolean isReady() {
        return scansLeft == 0 && backlog() <= MANY_ROWS;
    }

    private boolean isDue() {
        return scansLeft == 0 && (backlog() >= FEW_ROWS || (rowCount.getAsInt() == 0 && table.size() > 0));
    }

    /** Indexes up to a number of rows, if many wait. Returns whether it wants another turn. */
    boolean tidy(int most) {
        if (most > 0 && isDue()) {
            update(most);
        }
        if (shownBytes != bytes() || shownReady != isReady()) {
            shownBytes = bytes();
            shownReady = isReady();
        }
        return isDue();
    }

    /** Indexes some rows for a query. Returns whether that should wait for a later turn, instead of scanning. */
    public boolean catchUp() {
        if (scansLeft > 0) {
            scansLeft--;
        } else if (isReady() && !isCurrent()) {
            update(LOOKUP_ROWS);
        }
        return isReady() && !isCurrent();
    }

    /** Whether it has the values that the rows have. {@link #hashed} and {@link #ordered} require that. */
    public boolean isCurrent() {
        return backlog() == 0;
    }

    /** The rows of an index without an order. */
    public HashedRows hashed() {
        return (HashedRows) table;
    }

    /** The rows of an index with one. */
    public RowsInOrder ordered() {
        return (RowsInOrder) table;
    }

    private void update(int most) {
        try {
            index(rowCount.getAsInt(), most);
            scans = isCurrent() ? 0 : scans;
        } catch (OutOfMemoryError e) {
            giveUp(e);
        }
    }

    private void index(int count, int most) {
        if (table.isFasterAnew(count)) {
            clear();
        }
        int work = 0;
        while (work < most && table.size() > count) {
            work += 1 + table.shed(table.size() - 1, count, most - work);
            if (work <= most) { // otherwise the row may have more to shed
                table.removeLast();
            }
        }
        while (work < most && marked.count() > 0) {
            int row = marked.take();
            work += row < table.size() ? table.shed(row, count, most - work) : 0;
            if (work >= most) {
                marked.add(row);
            } else {
                work += row < table.size() ? table.update(row) : 1;
            }
        }
        while (work < most && table.unfinished() > 0) {
            work += table.finishOne();
        }
        while (work < most && table.size() < count) {
            work += table.append();
        }
        marked.fit(table.size());
    }

    private void clear() {
        marked.clear();
        table.clear();
    }

    /** A part of an index is of no use, and the instances may need its memory. */
    private void giveUp(OutOfMemoryError reason) {
        boolean first = scans == 0;
        scans = Math.clamp(2L * scans, 1, MOST_SCANS);
        scansLeft = scans;
        try {
            clear();
            if (first) {
                LOG.warn("A partition of {} has no memory for its index of {}, so queries scan it until there is some."
                        + " {}", type, field.name(), reason.getMessage());
            }
        } catch (OutOfMemoryError _) {
            // The heap is full too. The table is empty all the same.
        }
    }

    long bytes() {
        return table.bytes();
    }

    /** Its bytes outside the heap, at the end of the last turn. Any thread. */
    public long shownBytes() {
        return shownBytes;
    }

    /** Whether a query would have used it at the end of the last turn. Any thread. */
    public boolean shownReady() {
        return shownReady;
    }
}
