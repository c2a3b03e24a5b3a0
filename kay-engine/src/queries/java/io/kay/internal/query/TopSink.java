package io.kay.internal.query;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.RowsInOrder;
import io.kay.query.FieldPath;

/**
 * Keeps the first rows in an order, each as its keys, its id and its selected fields. Once it is full, its last row
 * becomes a filter, so that only a row that beats it becomes an object.
 *
 * <p>Rows of later partitions displace most rows of earlier ones. So it can <em>defer</em> the selected fields of large
 * rows, and keep only their keys until the first rows of all partitions are known.
 */
final class TopSink extends Sink {

    /** Fields that take less heap cost less than a second visit to their partition. */
    private static final int LARGE_ROW_BYTES = 1024;

    private final Filters filters;
    private final SortKeys order;
    private final List<FieldPath> selected;
    private final int limit;
    private final boolean defers;
    /** See {@link Cutoffs}. */
    private final long cutoff;
    private final Filter afterLastPage;
    /** The last in the order is at its head. */
    private final PriorityQueue<Tuple> best;
    /** What other sinks have found. */
    private final ArrayList<List<@Nullable Object>> merged = new ArrayList<>();
    private Filter beforeLast = Filter.allOf(List.of());
    /** Rows that have passed that filter since it was compiled. */
    private int passed;

    /** A row whose tuple lacks the selected fields. */
    record Deferred(long id, Tuple tuple) {}

    TopSink(Filters filters, Plan plan, HeapAccount heap, boolean defers, long cutoff) {
        super(heap);
        this.defers = defers;
        this.cutoff = cutoff;
        this.filters = filters;
        this.order = SortKeys.of(filters.schema(), plan.keys()).thenById();
        this.selected = plan.fields().stream().map(filters.schema()::path).toList();
        this.limit = plan.limit();
        this.best = new PriorityQueue<>(Collections.reverseOrder(this::compare));
        this.afterLastPage = plan.after().isEmpty() || plan.kind() == Plan.Kind.WALK ? Filter.allOf(List.of())
                : filters.beyond(order, plan.after(), true);
    }

    @Override
    void accept(Batch batch, int[] rows, int count) {
        int candidates = limit == 0 ? 0 : afterLastPage.select(batch, rows, beforeLast.select(batch, rows, count));
        for (int i = 0; i < candidates; i++) {
            offer(batch, rows[i]);
        }
        passed += candidates;
        // Compiling costs as much as a few rows, and an index brings few, one at a time.
        if (best.size() == limit && passed > (count == 1 ? Batch.ROWS : Math.min(limit, Batch.ROWS)) / 2) {
            beforeLast = filters.beyond(order, best.element(), false);
            passed = 0;
        }
    }

    SortKeys order() {
        return order;
    }

    Filter afterLastPage() {
        return afterLastPage;
    }

    /**
     * Whether it needs no row with the value at a place in the index of the first sort key. That value lies beyond the
     * cutoff, or the sink is full of rows that come before it.
     */
    boolean refusesAllWith(RowsInOrder index, int place) {
        if (best.size() < limit) {
            return cutoff != Cutoffs.NONE && order.rank(index.abbreviation(place)) > cutoff;
        }
        Tuple last = best.element();
        long rank = order.rank(index.abbreviation(place));
        if (rank != last.rank) {
            return rank > last.rank;
        }
        int sign = Values.compare(order.fields().getFirst(), index.value(place), last.getFirst());
        return order.descending().getFirst() ? sign < 0 : sign > 0;
    }

    private int compare(List<@Nullable Object> one, List<@Nullable Object> other) {
        return one instanceof Tuple first && other instanceof Tuple second && first.rank != second.rank
                ? Long.compare(first.rank, second.rank)
                : order.compare(one, other);
    }

    private void offer(Batch batch, int row) {
        Tuple tuple = keysOf(batch, row);
        if (best.size() == limit) {
            if (compare(tuple, best.element()) > 0) {
                return;
            }
            heap.free(best.remove().bytes());
        }
        heap.take(tuple.bytes());
        if (!defers || batch.bytesToBuild(selected, row) < LARGE_ROW_BYTES) {
            addSelected(tuple, batch, row);
        }
        best.add(tuple);
    }

    private Tuple keysOf(Batch batch, int row) {
        Object firstKey = batch.stored(order.fields().getFirst(), row);
        Tuple tuple = new Tuple(order.rank(order.abbreviation(firstKey)), order.size() + selected.size());
        tuple.append(firstKey);
        for (int i = 1; i < order.size(); i++) {
            tuple.append(batch.stored(order.fields().get(i), row));
        }
        return tuple;
    }

    private void addSelected(Tuple tuple, Batch batch, int row) {
        for (FieldPath field : selected) {
            heap.take(tuple.append(batch.value(field, row)));
        }
    }

    /** The rank of its last row, or {@link Cutoffs#NONE} if it is not full. Call it after all partitions were read. */
    long lastRank() {
        stopReading();
        sort();
        return merged.size() < limit ? Cutoffs.NONE : ((Tuple) merged.getLast()).rank;
    }

    /** Those of the first rows that have only their keys. Call it after all partitions were read. */
    List<Deferred> deferred() {
        stopReading();
        sort();
        List<Deferred> found = new ArrayList<>();
        for (List<@Nullable Object> tuple : merged) {
            if (tuple.size() < order.size() + selected.size()) {
                found.add(new Deferred(((Id<?>) Objects.requireNonNull(tuple.getLast())).bits(), (Tuple) tuple));
            }
        }
        return found;
    }

    /**
     * Adds the selected fields to a deferred row, which may be in another sink of the same pass.
     *
     * @return false if the keys of the row have changed
     */
    boolean complete(Deferred deferred, Batch batch, int row) {
        if (order.compare(keysOf(batch, row), deferred.tuple) != 0) {
            return false;
        }
        addSelected(deferred.tuple, batch, row);
        return true;
    }

    @Override
    void add(List<@Nullable Object> tuple) {
        heap.take(HeapSize.of(tuple));
        merged.add(tuple);
    }

    @Override
    void absorbTuples(Sink other) {
        TopSink top = (TopSink) other;
        top.stopReading();
        merged.addAll(top.merged);
        top.forget();
        heap.takeOver(top.heap);
        if (merged.size() > limit) {
            sort();
        }
    }

    private void stopReading() {
        merged.addAll(best);
        best.clear();
    }

    private void forget() {
        merged.clear();
        merged.trimToSize();
    }

    private void sort() {
        merged.sort(this::compare);
        while (merged.size() > limit) {
            heap.free(HeapSize.of(merged.removeLast()));
        }
    }

    @Override
    int size() {
        return Math.min(limit, best.size() + merged.size());
    }

    /** In their order. */
    @Override
    void drain(Target target) {
        stopReading();
        sort();
        for (int i = 0; i < merged.size(); i++) {
            target.add(merged.set(i, List.of()));
        }
        forget();
        heap.clear();
    }
}
