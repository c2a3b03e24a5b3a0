package io.kay.internal.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.index.Explanation;
import io.kay.internal.query.access.FirstRows;
import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.heap.HeapBudget;
import io.kay.internal.query.heap.HeapSize;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.query.pass.Attempt;
import io.kay.internal.query.pass.QueryRun;
import io.kay.internal.query.result.FoundRows;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.TopSink;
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

    /** The most rows of one pass that asks other processes, whose responses have a limit. Each worker keeps that many. */
    static final int WINDOW = 100_000;
    /** The same for a pass within this process, unless the heap turns out to be too small. */
    static final int LOCAL_WINDOW = 2_000_000;
    private static final int MOST_BY_ID = 1000;
    private static final int SHRINK_FACTOR = 4;
    /** Each pass reads all instances, so short ones must not go on without end. */
    private static final int MOST_SHORT_PASSES = 100;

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
    private int keysWindow;
    private int rowsWindow;
    private @Nullable Plan latest;
    private long keptBytes;
    private int passesSoFar;

    OrderedRead(Passes passes, HeapBudget budget, int window, Range range) {
        this.passes = passes;
        this.budget = budget;
        this.range = range;
        this.keysWindow = window;
        this.rowsWindow = window;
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
        int shorter = Math.min(failed.limit() / SHRINK_FACTOR, WINDOW);
        boolean resultIsTooLarge = failed.limit() <= WINDOW && keptBytes > budget.forOneQuery() / 2;
        if (failed.limit() <= 1 || resultIsTooLarge || hasTooManyPasses()) {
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
        /** Counts the table of the latest pass, until the next one begins. */
        private final HeapAccount table;
        private final List<Row<?>> rows = new ArrayList<>();
        private List<@Nullable Object> after = range.after;
        private long skip = range.limit == 0 ? 0 : range.skip;
        private Explanation read = new Explanation(true, 0, 0);

        Progress(Attempt attempt) {
            this.attempt = attempt;
            this.kept = attempt.account();
            this.table = attempt.account();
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
                FoundRows found = rowsOf(part);
                return keep(found, 0, count == 0 || found.size() < count);
            });
        }

        private CompletableFuture<Partial> pass(Scope scope, List<String> fields, int count) {
            table.clear();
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

        /** Their objects count again once they are kept. */
        private FoundRows rowsOf(Partial part) {
            FoundRows found = ((TopSink) part.found()).rows();
            table.takeOver(part.found().heap);
            return found;
        }

        private CompletableFuture<Page> skipped(Partial part, int asked) {
            note(part);
            FoundRows found = rowsOf(part);
            boolean last = found.size() < asked;
            if (((range.scope.counts() || asked > FirstRows.HIGHEST_LIMIT) && range.skip >= read.matches())
                    || (last && found.size() <= skip)) {
                return end(rows, List.of());
            }
            int skipped = (int) Math.min(skip, found.size());
            skip -= skipped;
            after = found.keys(skipped - 1);
            if (skipped == found.size()) {
                return next();
            }
            return range.fields.isEmpty() ? keep(found, skipped, last) : fetch(keysOf(found, skipped), last);
        }

        /** If one of the rows has changed its place meanwhile, a whole pass finds the page. */
        private CompletableFuture<Page> fetch(List<List<@Nullable Object>> keys, boolean last) {
            kept.take(HeapSize.of(keys));
            List<Object> ids = keys.stream().<Object>map(key -> Objects.requireNonNull(key.getLast())).toList();
            Scope listed = range.scope.matching(among(ids, range.scope.where()));
            return pass(listed, range.fields, keys.size()).thenCompose(part -> {
                kept.clear();
                FoundRows found = rowsOf(part);
                return keysOf(found, 0).equals(keys) ? keep(found, 0, last) : next();
            });
        }

        private static <A> Condition<A> among(List<Object> ids, Condition<A> where) {
            return new Comparison<A>(QuerySchema.INSTANCE_ID, Operator.IN, ids).and(where);
        }

        private static List<List<@Nullable Object>> keysOf(FoundRows found, int from) {
            return IntStream.range(from, found.size()).mapToObj(found::keys).toList();
        }

        private CompletableFuture<Page> keep(FoundRows found, int from, boolean last) {
            if (range.whole && rows.isEmpty() && from == 0 && (last || found.size() == range.limit)) {
                kept.take(found.bytesAsRows()); // the caller may make all of them
                return end(found, last ? List.of() : found.keys(found.size() - 1));
            }
            long most = range.whole ? Long.MAX_VALUE : budget.pageBytes();
            int end = from;
            for (; end < found.size() && kept.used() < most; end++) {
                Row<?> row = found.get(end);
                kept.take(FoundRows.ROW_BYTES + HeapSize.of(row.values()));
                keptBytes = kept.used();
                rows.add(row);
            }
            if (last && end == found.size()) {
                return end(rows, List.of());
            }
            after = found.keys(end - 1);
            return range.whole && rows.size() < range.limit ? next() : end(rows, after);
        }

        private CompletableFuture<Page> end(List<Row<?>> page, List<@Nullable Object> next) {
            return CompletableFuture.completedFuture(new Page(page, read, next));
        }
    }
}
