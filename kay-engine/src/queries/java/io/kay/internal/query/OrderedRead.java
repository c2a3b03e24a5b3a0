package io.kay.internal.query;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.index.Explanation;
import io.kay.query.Condition;
import io.kay.query.Condition.Comparison;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource.Page;
import io.kay.query.QuerySource.Scope;
import io.kay.query.Row;

/**
 * Reads a range of the matches in an order. Each pass goes on after the keys of the last row of the pass before it.
 *
 * <p>Passes that skip rows read only keys. The last of them also finds the ids of a short page, whose rows are then
 * fetched by id, without another pass over all instances. If the heap is too small, the passes get shorter.
 */
final class OrderedRead implements QueryRun.Work<Page> {

    /** The most rows of one pass. Each worker keeps that many. */
    private static final int WINDOW = 100_000;
    private static final int MOST_BY_ID = 1000;
    private static final int SHRINK_FACTOR = 4;
    /** Each pass reads all instances, so short ones must not go on without end. */
    private static final int MOST_SHORT_PASSES = 100;
    /** A row and the view of its values. */
    private static final int ROW_BYTES = 72;

    /** Runs a plan on all its domains. */
    interface Passes {

        CompletableFuture<Partial> run(Attempt attempt, Plan plan);
    }

    /**
     * What is read.
     *
     * @param after as in {@link Plan}
     * @param whole false if it may end early, at the size of a cursor's page
     */
    record Range(Scope scope, List<String> fields, List<Ordering<?>> order, List<@Nullable Object> after, long skip,
            long limit, boolean whole) {}

    private final Passes passes;
    private final HeapBudget budget;
    private final Range range;

    // Each pass begins after the one before it has ended, which orders the accesses.
    private int keysWindow = WINDOW;
    private int rowsWindow = WINDOW;
    private @Nullable Plan latest;
    private long keptBytes;
    private int passesSoFar;

    OrderedRead(Passes passes, HeapBudget budget, Range range) {
        this.passes = passes;
        this.budget = budget;
        this.range = range;
    }

    static Row<?> row(List<String> fields, int keys, List<@Nullable Object> tuple) {
        return new Row<>((Id<?>) Objects.requireNonNull(tuple.get(keys)), fields,
                tuple.subList(keys + 1, tuple.size()));
    }

    @Override
    public CompletableFuture<Page> run(Attempt attempt) {
        keptBytes = 0;
        passesSoFar = 0;
        return new Progress(attempt).next();
    }

    @Override
    public boolean shrink() {
        Plan failed = Objects.requireNonNull(latest);
        int shorter = failed.limit() / SHRINK_FACTOR;
        if (failed.limit() <= 1 || keptBytes > budget.forOneQuery() / 2 || hasTooManyPasses()) {
            return false;
        }
        if (failed.fields().isEmpty()) {
            keysWindow = Math.max(1, shorter);
        }
        rowsWindow = Math.clamp(shorter, 1, rowsWindow);
        return true;
    }

    private boolean hasTooManyPasses() {
        return rowsWindow < WINDOW && passesSoFar > MOST_SHORT_PASSES;
    }

    /** How far one attempt has come. */
    private final class Progress {

        private final Attempt attempt;
        private final HeapAccount kept;
        private final List<Row<?>> rows = new ArrayList<>();
        private List<@Nullable Object> after = range.after;
        private long skip = range.limit == 0 ? 0 : range.skip;
        private Explanation read = new Explanation(true, 0, 0);

        Progress(Attempt attempt) {
            this.attempt = attempt;
            this.kept = attempt.account();
        }

        CompletableFuture<Page> next() {
            if (skip > 0) {
                long page = range.limit <= Math.min(MOST_BY_ID, rowsWindow) ? range.limit : 0;
                int count = (int) Math.min(keysWindow, Math.min(skip, keysWindow) + page);
                return pass(range.scope, List.of(), count).thenCompose(part -> skipped(part, count));
            }
            int count = (int) Math.min(rowsWindow, range.limit - rows.size());
            return pass(range.scope, range.fields, count).thenCompose(part -> {
                note(part);
                List<List<@Nullable Object>> tuples = tuples(part);
                return keep(tuples, count == 0 || tuples.size() < count);
            });
        }

        private CompletableFuture<Partial> pass(Scope scope, List<String> fields, int count) {
            passesSoFar++;
            if (hasTooManyPasses()) {
                throw Shortage.tooLarge("within the heap that it may use (-D" + HeapBudget.PROPERTY
                        + "), it takes more than " + MOST_SHORT_PASSES + " passes");
            }
            Plan plan = new Plan(Plan.Kind.TOP, scope, range.order, fields, after, count);
            latest = plan;
            return passes.run(attempt, plan);
        }

        private void note(Partial part) {
            read = new Explanation(read.usedIndex() && !part.found().scanned, read.rowsRead() + part.found().rowsRead,
                    part.total());
        }

        /** They count again once they are kept. */
        private List<List<@Nullable Object>> tuples(Partial part) {
            List<List<@Nullable Object>> tuples = new ArrayList<>(part.found().size());
            part.found().drain(tuples::add);
            return tuples;
        }

        private CompletableFuture<Page> skipped(Partial part, int asked) {
            note(part);
            List<List<@Nullable Object>> keys = tuples(part);
            boolean last = keys.size() < asked;
            if (((range.scope.counts() || asked > FirstRows.HIGHEST_LIMIT) && range.skip >= read.matches())
                    || (last && keys.size() <= skip)) {
                return end(List.of());
            }
            int skipped = (int) Math.min(skip, keys.size());
            skip -= skipped;
            after = keys.get(skipped - 1);
            List<List<@Nullable Object>> page = List.copyOf(keys.subList(skipped, keys.size()));
            if (page.isEmpty()) {
                return next();
            }
            return range.fields.isEmpty() ? keep(page, last) : fetch(page, last);
        }

        /** If one of the rows has changed its place meanwhile, a whole pass finds the page. */
        private CompletableFuture<Page> fetch(List<List<@Nullable Object>> keys, boolean last) {
            kept.take(HeapSize.of(keys));

            List<Object> ids = keys.stream().<Object>map(key -> Objects.requireNonNull(key.getLast())).toList();
            Scope listed =
                    range.scope.matching(among(ids, range.scope.where()));
            return pass(listed, range.fields, keys.size()).thenCompose(part -> {
                kept.clear();
                List<List<@Nullable Object>> tuples = tuples(part);
                return tuples.stream().map(this::keysOf).toList().equals(keys) ? keep(tuples, last) : next();
            });
        }

        private static <A> Condition<A> among(List<Object> ids, Condition<A> where) {
            return new Comparison<A>(QuerySchema.INSTANCE_ID, Operator.IN, ids).and(where);
        }

        private List<@Nullable Object> keysOf(List<@Nullable Object> tuple) {
            return tuple.subList(0, range.order.size() + 1);
        }

        private CompletableFuture<Page> keep(List<List<@Nullable Object>> tuples, boolean last) {
            long most = range.whole ? Long.MAX_VALUE : budget.pageBytes();
            int count = 0;
            for (; count < tuples.size() && kept.used() < most; count++) {
                kept.take(ROW_BYTES + HeapSize.of(tuples.get(count)));
                keptBytes = kept.used();
                rows.add(row(range.fields, range.order.size(), tuples.get(count)));
            }
            if (last && count == tuples.size()) {
                return end(List.of());
            }
            after = new ArrayList<>(keysOf(tuples.get(count - 1)));
            return range.whole && rows.size() < range.limit ? next() : end(after);
        }

        private CompletableFuture<Page> end(List<@Nullable Object> next) {
            return CompletableFuture.completedFuture(new Page(Collections.unmodifiableList(rows), read, next));
        }
    }
}
