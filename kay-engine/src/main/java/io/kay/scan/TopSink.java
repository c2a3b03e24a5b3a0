package io.kay.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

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
    private Filter beforeLast = Filter.allOf(List.of());
    /** Rows that have passed that filter since it was compiled. */
    private int passed;

    TopSink(Filters filters, Plan plan) {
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
        if (best.size() == limit && passed > Math.min(limit, Batch.ROWS) / 2) { // compiling costs as much as a few rows
            beforeLast = filters.beyond(order, best.element(), false);
            passed = 0;
        }
    }

    private void offer(Batch batch, int row) {
        List<@Nullable Object> tuple = new ArrayList<>(order.size() + selected.size());
        order.fields().forEach(key -> tuple.add(batch.value(key, row)));
        if (best.size() == limit) {
            if (order.compare(tuple, best.element()) > 0) {
                return;
            }
            best.remove();
        }
        selected.forEach(field -> tuple.add(batch.value(field, row)));
        best.add(tuple);
    }

    @Override
    Stream<List<@Nullable Object>> tuples() {
        return best.stream();
    }

    @Override
    List<List<@Nullable Object>> merge(Stream<List<@Nullable Object>> tuples) {
        return tuples.sorted(order).limit(limit).toList();
    }
}
