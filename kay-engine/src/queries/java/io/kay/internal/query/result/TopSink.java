package io.kay.internal.query.result;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.RowsInOrder;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Filter;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.filter.SortKeys;
import io.kay.internal.query.filter.Values;
import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.heap.HeapSize;
import io.kay.query.FieldPath;

/**
 * Keeps the first rows in an order, in a {@link ResultTable}. It appends rows until it is full, and sorts them once at the
 * end, which is not on a worker. While it is full, its last row is a filter, and a row that beats it takes its place.
 *
 * <p>Rows of later partitions displace most rows of earlier ones. So it can <em>defer</em> the selected fields of large
 * rows, and keep only their keys until the first rows of all partitions are known.
 *
 * <p>It takes no further batches or tuples once it has been merged, or asked for its rows.
 */
public final class TopSink extends Sink {

    /** Fields that take less heap cost less than a second visit to their partition. */
    private static final int LARGE_ROW_BYTES = 1024;
    private static final int NO_ROW = -1;
    private static final int[] NO_ROWS = {};
    private static final Filter ANY = Filter.constant(true);

    private final Filters filters;
    private final SortKeys order;
    private final List<String> names;
    private final List<FieldPath> selected;
    private final int limit;
    private final boolean defers;
    /** See {@link Cutoffs}. */
    private final long cutoff;
    private final Filter afterLastPage;
    /** A walk ends its page by the heap that is counted, so it counts for each row what the user will hold. */
    private final long reservedForRow;
    private ResultTable table;
    /** The rows that have only their keys. */
    private final Set<Integer> incomplete = new HashSet<>();

    // While it reads.
    /** Null until it is half full. */
    private @Nullable RowHeap best;
    /** The row of the table that takes the keys of a candidate when the sink is full. */
    private int spare = NO_ROW;
    private final int[] oneOffset = new int[1];
    private Filter beforeLast = ANY;
    /** Rows that have passed that filter since it was compiled. */
    private int passed;

    /** The rows of the table that count; null while it reads. */
    private int @Nullable [] kept;
    private boolean isSorted;
    /** Whether the table has the places of rows that lay beyond the limit. */
    private boolean hasGaps;

    /** A row that lacks the selected fields. */
    public record Deferred(long id, ResultTable table, int row) {}

    public TopSink(Filters filters, Plan plan, HeapAccount heap, boolean defers, long cutoff) {
        super(heap);
        this.defers = defers;
        this.cutoff = cutoff;
        this.filters = filters;
        this.order = SortKeys.of(filters.schema(), plan.keys()).thenById();
        this.names = plan.fields();
        this.selected = names.stream().map(filters.schema()::path).toList();
        this.limit = plan.limit();
        this.table = new ResultTable(filters, order, selected, plan.scope().inspecting());
        boolean walks = plan.kind() == Plan.Kind.WALK;
        this.reservedForRow = walks ? FoundRows.bytesOfRow(table) : 0;
        this.afterLastPage = plan.after().isEmpty() || walks ? ANY : filters.beyond(order, plan.after(), true);
    }

    @Override
    public void accept(Batch batch, int[] rows, int count) {
        assert kept == null;
        int candidates = limit == 0 ? 0 : afterLastPage.select(batch, rows, beforeLast.select(batch, rows, count));
        int fitting = Math.min(candidates, limit - size());
        if (fitting > 0) {
            append(batch, rows, fitting);
        }
        for (int i = fitting; i < candidates; i++) {
            offer(batch, rows[i]);
        }
        passed += candidates;
        // Compiling costs as much as a few rows, and an index brings few, one at a time.
        if (size() == limit && passed > (count == 1 ? Batch.ROWS : Math.min(limit, Batch.ROWS)) / 2) {
            beforeLast = filters.beyond(order, table.tuple(best().last(), order.size()), false);
            passed = 0;
        }
    }

    private void append(Batch batch, int[] offsets, int count) {
        heap.take(reservedForRow * count);
        int first = table.append(count, heap);
        table.readKeys(batch, offsets, count, first, heap);
        if (defers) {
            for (int i = 0; i < count; i++) {
                readOrDefer(batch, offsets[i], first + i);
            }
        } else {
            table.readFields(batch, offsets, count, first, heap);
        }
        // Each row of the second half enters two. So a list far below its limit needs no binary heap, and no turn of a
        // worker builds a large one at once.
        for (long due = 2L * table.end() - limit; due > 0 && best().size() < due;) {
            best().add(best().size());
        }
    }

    private RowHeap best() {
        if (best == null) {
            heap.take(RowHeap.bytes(limit));
            best = new RowHeap(table, limit);
        }
        return best;
    }

    private void offer(Batch batch, int offset) {
        oneOffset[0] = offset;
        if (table.firstRankIn(batch, oneOffset) > best().lastRank()) {
            return;
        }
        int row = spare == NO_ROW ? table.append(1, heap) : spare;
        table.readKeys(batch, oneOffset, 1, row, heap);
        spare = best().offer(row);
        if (spare == row) {
            table.clear(row, order.size(), heap);
        } else {
            drop(spare);
            readOrDefer(batch, offset, row);
        }
    }

    private void readOrDefer(Batch batch, int offset, int row) {
        if (defers && batch.bytesToBuild(selected, offset) >= LARGE_ROW_BYTES) {
            incomplete.add(row);
        } else {
            oneOffset[0] = offset;
            table.readFields(batch, oneOffset, 1, row, heap);
        }
    }

    private void drop(int row) {
        table.clear(row, !incomplete.isEmpty() && incomplete.remove(row) ? order.size() : table.width(), heap);
    }

    public SortKeys order() {
        return order;
    }

    public Filter afterLastPage() {
        return afterLastPage;
    }

    /**
     * Whether it needs no row with the value at a place in the index of the first sort key. That value lies beyond the
     * cutoff, or the sink is full of rows that come before it.
     */
    public boolean refusesAllWith(RowsInOrder index, int place) {
        if (size() < limit) {
            return cutoff != Cutoffs.NONE && order.rank(index.abbreviation(place)) > cutoff;
        }
        long rank = order.rank(index.abbreviation(place));
        if (rank != best().lastRank()) {
            return rank > best().lastRank();
        }
        int sign = Values.compare(order.fields().getFirst(), index.value(place), table.value(best().last(), 0));
        return order.descending().getFirst() ? sign < 0 : sign > 0;
    }

    /** The rank of its last row, or {@link Cutoffs#NONE} if it is not full. Call it after all partitions were read. */
    public long lastRank() {
        int[] rows = sorted();
        return rows.length < limit ? Cutoffs.NONE : table.rank(rows[limit - 1], 0);
    }

    /** Those of the first rows that have only their keys. Call it once, after all partitions were read. */
    public List<Deferred> deferred() {
        List<Deferred> found = new ArrayList<>();
        for (int row : sorted()) {
            if (incomplete.remove(row)) {
                Id<?> id = (Id<?>) Objects.requireNonNull(table.value(row, order.size() - 1));
                found.add(new Deferred(id.bits(), table, row));
            }
        }
        return found;
    }

    /**
     * Adds the selected fields to a deferred row, which may be in another sink of the same pass.
     *
     * @return false if the keys of the row have changed
     */
    public boolean complete(Deferred deferred, Batch batch, int offset) {
        for (int key = 0; key < order.size(); key++) {
            FieldPath field = order.fields().get(key);
            if (Values.compare(field, batch.stored(field, offset), deferred.table.value(deferred.row, key)) != 0) {
                return false;
            }
        }
        oneOffset[0] = offset;
        deferred.table.readFields(batch, oneOffset, 1, deferred.row, heap);
        return true;
    }

    @Override
    public void add(List<@Nullable Object> tuple) {
        assert kept == null && best == null;
        table.add(tuple, heap);
    }

    @Override
    void absorbTuples(Sink other) {
        TopSink top = (TopSink) other;
        compact();
        int[] own = kept();
        int[] more = top.kept();
        heap.takeOver(top.heap);
        if (more.length > 0) {
            int shift = table.takeOver(top.table);
            top.incomplete.forEach(row -> incomplete.add(row + shift));
            heap.take(bytesOfRows(own.length + more.length));
            int[] both = Arrays.copyOf(own, own.length + more.length);
            for (int i = 0; i < more.length; i++) {
                both[own.length + i] = more[i] + shift;
            }
            heap.free(bytesOfRows(own.length) + bytesOfRows(more.length));
            kept = both;
            isSorted = false;
            hasGaps |= top.hasGaps;
        }
        top.forget();
        if (kept().length - limit > limit / 2) { // a sort for each of many short parts would cost more than it frees
            var _ = sorted();
        }
    }

    private static long bytesOfRows(int count) {
        return count == 0 ? 0 : HeapSize.ints(count);
    }

    /** Ends the reading. */
    private int[] kept() {
        if (kept == null) {
            int count = spare == NO_ROW ? table.end() : limit;
            heap.take(bytesOfRows(count));
            kept = spare == NO_ROW ? firstNumbers(count) : best().rows();
            heap.free(best == null ? 0 : RowHeap.bytes(limit));
            best = null;
        }
        return kept;
    }

    private static int[] firstNumbers(int count) {
        int[] numbers = new int[count];
        for (int i = 0; i < count; i++) {
            numbers[i] = i;
        }
        return numbers;
    }

    /** Drops the rows beyond the limit, and returns the others in their order. */
    private int[] sorted() {
        int[] rows = kept();
        if (!isSorted) {
            RowSort.sort(table, rows, heap);
            isSorted = true;
        }
        if (rows.length > limit) {
            for (int i = limit; i < rows.length; i++) {
                drop(rows[i]);
            }
            heap.take(bytesOfRows(limit));
            kept = Arrays.copyOf(rows, limit);
            heap.free(bytesOfRows(rows.length));
            hasGaps = true;
        }
        return kept();
    }

    /** Frees the places of dropped rows, which would add up over many domains. Deferred rows are few, and stay. */
    private void compact() {
        if (hasGaps && incomplete.isEmpty()) {
            hasGaps = false;
            int[] rows = kept();
            long before = table.arrayBytes();
            table = table.copyOf(rows, heap);
            heap.free(before);
            Arrays.setAll(rows, i -> i);
        }
    }

    private void forget() {
        table = table.emptyCopy();
        kept = NO_ROWS;
    }

    @Override
    public int size() {
        return Math.min(limit, kept == null ? table.end() : kept.length);
    }

    /** Gives all rows away. Its account goes on counting their table, but not the objects in that. */
    public FoundRows rows() {
        int[] rows = sorted();
        long objectBytes = heap.used() - table.arrayBytes() - bytesOfRows(rows.length);
        FoundRows found = new FoundRows(table, rows, names, objectBytes);
        heap.free(objectBytes);
        forget();
        return found;
    }

    /** In their order. */
    @Override
    public void drain(Target target) {
        for (int row : sorted()) {
            target.add(table.tuple(row, table.width()));
        }
        forget();
        heap.clear();
    }
}
