package io.kay.internal.query;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.index.Explanation;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.dispatch.plain.OutsideCalls;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.query.access.AccessPath;
import io.kay.internal.query.access.KeyConditions;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.heap.HeapBudget;
import io.kay.internal.query.heap.HeapSize;
import io.kay.internal.query.pass.BackgroundScan;
import io.kay.internal.query.pass.DomainRows;
import io.kay.internal.query.pass.QueryHost;
import io.kay.internal.query.pass.QueryRun;
import io.kay.internal.query.pass.Sight;
import io.kay.internal.query.result.GroupSink;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.TopSink;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.transaction.lambda.TransactionReads;
import io.kay.internal.worker.WorkerMarks;
import io.kay.query.Group;
import io.kay.query.InvalidQueryException;
import io.kay.query.Ordering;
import io.kay.query.QueryCursor;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource;
import io.kay.query.Row;
import io.kay.stale.StaleReads;

/** Turns the queries of one actor type into plans, and begins them, within a transaction or alone. Any thread. */
public final class TypeQueries implements QuerySource {

    private final QueryHost host;
    private final RegisteredType<?> type;
    private final Filters filters;
    private final Queries ofDomain;
    private final DomainRows rows;
    private final TypePasses passes;
    private final Lockable.Finder lockables;
    /** Null unless it reads the pages of one cursor. */
    private final @Nullable CursorRead cursor;

    /** Makes the result of a query from passes over its instances. */
    interface Reading<T> {

        QueryRun.Work<T> of(Scope scope, OrderedRead.Passes passes);
    }

    TypeQueries(Queries ofDomain, DomainCalls calls, @Nullable ClaimLookup claims, RegisteredType<?> type) {
        this.cursor = null;
        this.ofDomain = ofDomain;
        this.host = ofDomain.host();
        this.type = type;
        this.rows = new DomainRows(host, type);
        this.filters = rows.filters();
        this.passes = new TypePasses(rows, calls, claims);
        this.lockables = new Lockable.Finder(type.number(), filters, new KeyConditions(type, host.registry.homes()));
    }

    private TypeQueries(TypeQueries all, CursorRead cursor) {
        this.ofDomain = all.ofDomain;
        this.host = all.host;
        this.type = all.type;
        this.rows = all.rows;
        this.filters = all.filters;
        this.passes = all.passes;
        this.lockables = all.lockables;
        this.cursor = cursor;
    }

    @Override
    public QuerySource forPagesOf(QueryCursor<?> pages, int domains) {
        return new TypeQueries(this, new CursorRead(passes, domains, pages));
    }

    @Override
    public void endPages() {
        Objects.requireNonNull(cursor).close();
    }

    DomainRows rows() {
        return rows;
    }

    @Override
    public QuerySource sourceOf(String name) {
        QuerySource other = ofDomain.named(name);
        if (other == null) {
            throw new InvalidQueryException(
                    type.name() + " refers to " + name + ", which is no actor type of this system; register it", null);
        }
        return other;
    }

    @Override
    public QuerySchema schema() {
        return filters.schema();
    }

    @Override
    public Instant now() {
        return host.time.now();
    }

    TypePasses passes() {
        return passes;
    }

    public QueryHost host() {
        return host;
    }

    @Override
    public List<Integer> domains(int which) {
        return passes.domains(which);
    }

    @Override
    public CompletableFuture<Page> top(Scope scope, List<String> fields, List<Ordering<?>> order,
            List<@Nullable Object> after, int limit) {
        return range(scope, fields, order, after, 0, limit, true);
    }

    @Override
    public CompletableFuture<Page> range(Scope scope, List<String> fields, List<Ordering<?>> order,
            List<@Nullable Object> after, long skip, long limit, boolean whole) {
        int window = Math.max(skip, limit) > OrderedRead.WINDOW / 2 && passes.areHere(scope.domain())
                ? OrderedRead.LOCAL_WINDOW
                : OrderedRead.WINDOW;
        Reading<Page> read = (which, passes) -> new OrderedRead(passes, host.budget, window,
                new OrderedRead.Range(which, fields, order, after, skip, limit, whole));
        return start(scope, true, read, whole ? "select fewer fields or rows, or read them by a cursor, Stream or Flux"
                : "select fewer fields, or leave out the order");
    }

    @Override
    public CompletableFuture<Page> walk(Scope scope, List<String> fields, List<@Nullable Object> after) {
        // A walk that has begun without locks goes on so, as a locking one would repeat its rows.
        return start(scope, after.isEmpty(), inOnePass(
                which -> new Plan(Plan.Kind.WALK, which, List.of(), fields, after, Integer.MAX_VALUE),
                part -> new Page(((TopSink) part.found()).rows(), part.explanation(),
                        part.next() == AnswerPage.END ? List.of() : List.of(part.next()))),
                "select fewer fields");
    }

    @Override
    public CompletableFuture<List<Group>> groups(Scope scope, List<String> by, List<String> of) {
        List<Ordering<?>> keys = by.stream().<Ordering<?>>map(field -> new Ordering<>(field, false)).toList();
        return start(scope, true, inOnePass(which -> new Plan(Plan.Kind.GROUPS, which, keys, of, List.of(), 0),
                all -> ((GroupSink) all.found()).groups()),
                "add a condition, or group by a field with fewer or shorter values");
    }

    @Override
    public CompletableFuture<Explanation> explain(Scope scope) {
        return start(scope, true, inOnePass(TypeQueries::counting, Partial::explanation), "give queries more heap");
    }

    private static <T> Reading<T> inOnePass(Function<Scope, Plan> plan, Function<Partial, T> result) {
        return (scope, passes) -> attempt -> passes.run(attempt, plan.apply(scope)).thenApply(result);
    }

    /** Each query begins here, and joins the open transaction or says that it does not. */
    private <T> CompletableFuture<T> start(Scope scope, boolean mayLock, Reading<T> reading, String advice) {
        if (OpenTransaction.current() instanceof TransactionReads.Source open) {
            if (open.reads().belongsTo(host.registry)) {
                return new JoinedQuery(this, open.reads(), scope)
                        .run(mayLock && !scope.inspecting() ? lockables.in(scope.where()) : null, reading, advice);
            }
            QueryWarning.NOT_LOCKED.log(rows, scope, "the transaction is one of another ActorSystem. Query before it");
        } else if (WorkerMarks.isInUndoableHandler()) {
            QueryWarning.IN_HANDLER.log(rows, scope, "");
        } else if (mayLock && !scope.inspecting() && OutsideCalls.whyOnlyReads(null) != null
                && lockables.in(scope.where()) != null) {
            OutsideCalls.beforeRead();
        }
        return startAlone(scope.allowing(StaleReads.allowed(scope.staleness())), reading, advice);
    }

    <T> CompletableFuture<T> startAlone(Scope scope, Reading<T> reading, String advice) {
        return new QueryRun<>(host, type, scope.timeout(),
                reading.of(scope, cursor != null ? cursor : new WholeRead(passes)), advice).start();
    }

    /** The {@link WriteCounts} of the domains that can have matches. */
    public CompletableFuture<Object> writes(Scope scope) {
        return ofDomain.writes.of(type.name(), reachedBy(scope));
    }

    /** Waits for all that a query waits for, such as earlier messages and their commit, and reads no row. */
    public CompletableFuture<?> catchUp(Scope scope) {
        return new QueryRun<>(host, type, scope.timeout(),
                attempt -> passes.compile(attempt, counting(scope), AccessPath.SCAN, Sight.ANY.among(List.of()))
                        .run(reachedBy(scope)),
                "give queries more heap").start();
    }

    private List<Integer> reachedBy(Scope scope) {
        return domains(scope.domain()).stream().filter(passes.accessOf(counting(scope)).route()::reaches).toList();
    }

    private static Plan counting(Scope scope) {
        return new Plan(Plan.Kind.GROUPS, scope, List.of(), List.of(), List.of(), 0);
    }

    BackgroundScan newScan() {
        return new BackgroundScan(host, type, filters);
    }

    @Override
    public Consumer<List<? extends Row<?>>> newSizeCheck() {
        AtomicLong bytes = new AtomicLong();
        return batch -> {
            if (bytes.addAndGet(batch.stream().mapToLong(row -> HeapSize.of(row.values())).sum())
                    > host.budget.forOneQuery()) {
                throw host.refusal("The instances that a result of " + type.name()
                        + " refers to need more heap than one query has (-D"
                        + HeapBudget.PROPERTY + "); select fewer of their fields, or fewer rows");
            }
        };
    }
}
