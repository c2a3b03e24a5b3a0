package io.kay.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

import org.jspecify.annotations.Nullable;

import io.kay.query.FieldPath;

/**
 * Keeps the first rows in an order, each as its keys, its id and its selected fields. Once it is full, its last row
 * becomes a filter, so that only a row that beats it becomes an object.
 */
final class TopSink extends Sink {

    private final Filters filters;
    private final SortKeys order;
    private final List<FieldPath> selected;
    private final int limit;
    private final Filter afterLastPage;
    /** The last in the order is at its head. */
    private final PriorityQueue<List<@Nullable Object>> best;
    /** What other sinks have found. */
    private final ArrayList<List<@Nullable Object>> merged = new ArrayList<>();
    private Filter beforeLast = Filter.allOf(List.of());
    /** Rows that have passed that filter since it was compiled. */
    private int passed;

    TopSink(Filters filters, Plan plan, HeapAccount heap) {
        super(heap);
        this.filters = filters;
        this.order = SortKeys.of(filters.schema(), plan.keys()).thenById();
        this.selected = plan.fields().stream().map(filters.schema()::path).toList();
        this.limit = plan.limit();
        this.best = new PriorityQueue<>(order.reversed());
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

    /** Whether it is full of rows whose first sort key comes before a value. */
    boolean refusesAllWith(@Nullable Object firstKey) {
        int sign = best.size() < limit ? 0
                : Values.compare(order.fields().getFirst(), firstKey, best.element().getFirst());
        return order.descending().getFirst() ? sign < 0 : sign > 0;
    }

    private void offer(Batch batch, int row) {
        List<@Nullable Object> tuple = new ArrayList<>(order.size() + selected.size());
        order.fields().forEach(key -> tuple.add(batch.stored(key, row)));
        if (best.size() == limit) {
            if (order.compare(tuple, best.element()) > 0) {
                return;
            }
            heap.free(HeapSize.of(best.remove()));
        }
        heap.take(HeapSize.of(tuple));
        for (FieldPath field : selected) {
            Object value = batch.value(field, row);
            heap.take(HeapSize.of(value));
            tuple.add(value);
        }
        best.add(tuple);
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
        merged.sort(order);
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
