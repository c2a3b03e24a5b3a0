package io.kay.internal.query.access;

import java.util.Arrays;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.RowTree;
import io.kay.internal.memory.RowsInOrder;
import io.kay.internal.memory.ValueOrder;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Filter;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.TopSink;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.query.Condition.AllOf;

/**
 * Follows an ordered index through one partition, until it has as many matches as a plan keeps. They must be read in the
 * same turn: if one changed meanwhile, the result would lack the row that comes next. Immutable.
 */
public record FirstRows(RangeLookup range, Plan plan) {

    /** No more are read in one turn. */
    public static final int HIGHEST_LIMIT = 2048;

    /** Without a condition, a partition knows the number of its matches without reading them. */
    static boolean canServe(Plan plan) {
        return plan.kind() == Plan.Kind.TOP && !plan.keys().isEmpty() && plan.limit() > 0
                && plan.limit() <= HIGHEST_LIMIT
                && (!plan.scope().counts() || (plan.scope().where() instanceof AllOf<?> all && all.parts().isEmpty()));
    }

    /**
     * The rows that may belong into a sink, in no order; null if finding them takes too many.
     *
     * @param paused the instances whose earlier values count, which no index has. They are always among the rows
     * @param budget the most rows that it may test
     */
    public int @Nullable [] find(InstanceStore store, Filter filter, Batch batch, TopSink sink, Set<Long> paused,
            int budget) {
        Search search = new Search(this, store, filter, batch, sink, paused, budget);
        for (int hash : range.hashes) {
            for (Interval interval : range.intervals) {
                search.follow(hash, interval);
            }
        }
        if (search.tested > budget) {
            sink.rowsRead += budget;
            return null;
        }
        sink.rowsRead += search.tested - search.count;
        for (long id : paused) {
            int row = store.find(id);
            if (row != InstanceStore.NONE) {
                search.add(row);
            }
        }
        int[] rows = Arrays.copyOf(search.rows, search.count);
        return range.intervals.size() > 1 ? Lookup.distinct(rows) : rows;
    }

    /** The matches that a reader of some found rows has not counted. */
    public long uncounted(InstanceStore store, int[] found) {
        return plan.scope().counts() ? store.count() - found.length : 0;
    }

    private static final class Search {

        private final InstanceStore store;
        private final RowsInOrder index;
        private final RowTree tree;
        private final StateField field;
        private final Filter filter;
        private final Batch batch;
        private final TopSink sink;
        private final Set<Long> paused;
        private final int budget;
        private final Plan plan;
        private final boolean descending;
        /** Whether ids decide among ties, as in the index. With another sort key, it needs all ties of the last row. */
        private final boolean tiesById;
        private final boolean idsDescend;
        private final int[] offset = new int[1];
        private int[] rows = {};
        private int count;
        private int tested;
        /** The matches that the present interval may still add. */
        private int wanted;

        Search(FirstRows first, InstanceStore store, Filter filter, Batch batch, TopSink sink, Set<Long> paused,
                int budget) {
            this.store = store;
            this.index = first.range.in(store).ordered();
            this.tree = index.tree();
            this.field = Objects.requireNonNull(first.range.index.order());
            this.filter = filter;
            this.batch = batch;
            this.sink = sink;
            this.paused = paused;
            this.budget = budget;
            this.plan = first.plan;
            this.descending = sink.order().descending().getFirst();
            this.tiesById = sink.order().fields().get(1).stored().offset() == StateLayout.ID_OFFSET;
            this.idsDescend = sink.order().descending().get(1);
        }

        void follow(int hash, Interval whole) {
            Interval interval = plan.after().isEmpty() ? whole : whole.within(field, afterLastPage());
            int from = interval.start(index, hash);
            int to = interval.end(index, hash);
            wanted = plan.limit();
            while (from < to && wanted > 0 && tested <= budget) {
                int place = descending ? tree.previous(to) : from;
                if (sink.refusesAllWith(index, place)) {
                    return;
                }
                // Ties may have another direction than the values, so both of their ends are needed.
                if (descending) {
                    int start = place > from && index.isTie(place, tree.previous(place))
                            ? index.after(hash, index.value(place), RowsInOrder.BEFORE_TIES)
                            : place;
                    followTies(hash, start, to);
                    to = start;
                } else {
                    int next = tree.next(place);
                    from = next < to && index.isTie(place, next)
                            ? index.after(hash, index.value(place), RowsInOrder.AFTER_TIES)
                            : next;
                    followTies(hash, place, from);
                }
            }
        }

        private @Nullable Object lastOfPage(int key) {
            return plan.after().get(key);
        }

        private Interval afterLastPage() {
            Interval.Bound last = new Interval.Bound(lastOfPage(0), true);
            return descending ? new Interval(null, last) : new Interval(last, null);
        }

        private void followTies(int hash, int start, int end) {
            boolean resumes = tiesById && !plan.after().isEmpty()
                    && ValueOrder.compare(field, index.value(start), lastOfPage(0)) == 0;
            int middle = resumes
                    ? index.after(hash, index.value(start), ((Id<?>) Objects.requireNonNull(lastOfPage(1))).bits())
                    : idsDescend ? end : start;
            for (int place = middle;
                    (idsDescend ? place > start : place < end) && (wanted > 0 || !tiesById) && tested <= budget;) {
                int next = idsDescend ? tree.previous(place) : tree.next(place);
                test(tree.row(Math.min(place, next)));
                place = next;
            }
        }

        private void test(int row) {
            tested++;
            batch.tails = store.tails();
            batch.externals = null;
            batch.chunk = store.chunk(row);
            offset[0] = Math.toIntExact(store.offset(row));
            if ((paused.isEmpty() || !paused.contains(store.id(row)))
                    && sink.afterLastPage().select(batch, offset, filter.select(batch, offset, 1)) > 0) {
                wanted--;
                add(row);
            }
        }

        void add(int row) {
            if (count == rows.length) {
                rows = Arrays.copyOf(rows, Math.max(plan.limit(), 2 * count));
            }
            rows[count++] = row;
        }
    }
}
