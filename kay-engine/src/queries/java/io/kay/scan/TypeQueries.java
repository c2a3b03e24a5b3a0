package io.kay.scan;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.index.Explanation;
import io.kay.link.DomainCalls;
import io.kay.plain.OpenTransaction;
import io.kay.query.Group;
import io.kay.query.InvalidQueryException;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource;
import io.kay.query.Row;
import io.kay.route.RegisteredType;
import io.kay.route.Registry;
import io.kay.stale.StaleReads;
import io.kay.turn.transaction.lambda.TransactionReads;
import io.kay.turn.transaction.rule.UniqueRule;
import io.kay.worker.WorkerMarks;

/** Sends the plans of one actor type to all domains, and merges what they find. Any thread. */
final class TypeQueries implements QuerySource {

    private final QueryHost host;
    private final DomainCalls calls;
    /** Null if claims cannot be asked, as the system is read-only. */
    private final @Nullable ClaimLookup claims;
    private final RegisteredType<?> type;
    private final Filters filters;
    private final Queries ofDomain;
    private final DomainRows rows;
    private final Lookups lookups;
    private final IndexAdvice advisor;
    private final Lockable.Finder lockables;
    /** Whether transactions have changed the type during its last query. Volatile: a hint from one query to the next. */
    volatile boolean meetsTransactions;

    /** Makes the result of a query from passes over its instances. */
    interface Reading<T> {

        QueryRun.Work<T> of(Scope scope, OrderedRead.Passes passes);
    }

    TypeQueries(Queries ofDomain, DomainCalls calls, @Nullable ClaimLookup claims, RegisteredType<?> type) {
        this.ofDomain = ofDomain;
        this.claims = claims;
        this.host = ofDomain.host();
        this.calls = calls;
        this.type = type;
        this.rows = new DomainRows(host, type);
        this.filters = rows.filters();
        this.lookups = new Lookups(type, filters, host.registry.homes());
        this.advisor = new IndexAdvice(filters, lookups);
        this.lockables = new Lockable.Finder(type.number(), filters, new KeyConditions(type, host.registry.homes()));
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

    QueryHost host() {
        return host;
    }

    @Override
    public List<Integer> domains(int which) {
        Registry registry = host.registry;
        return switch (which) {
            case Id.HERE -> registry.fronts().here();
            case Id.EVERYWHERE -> everywhere(registry);
            default -> List.of(which);
        };
    }

    private static List<Integer> everywhere(Registry registry) {
        List<Integer> domains = new ArrayList<>(registry.others().all());
        domains.add(registry.domain());
        domains.removeIf(registry.fronts()::contains);
        Collections.sort(domains);
        return Collections.unmodifiableList(domains);
    }

    @Override
    public CompletableFuture<Page> top(Scope scope, List<String> fields, List<Ordering<?>> order,
            List<@Nullable Object> after, int limit) {
        return range(scope, fields, order, after, 0, limit, true);
    }

    @Override
    public CompletableFuture<Page> range(Scope scope, List<String> fields, List<Ordering<?>> order,
            List<@Nullable Object> after, long skip, long limit, boolean whole) {
        Reading<Page> read = (which, passes) -> new OrderedRead(passes, host.budget,
                new OrderedRead.Range(which, fields, order, after, skip, limit, whole));
        return start(scope, true, read, whole ? "select fewer fields or rows, or read them by a cursor, Stream or Flux"
                : "select fewer fields, or leave out the order");
    }

    @Override
    public CompletableFuture<Page> walk(Scope scope, List<String> fields, List<@Nullable Object> after) {
        // A walk that has begun without locks goes on so, as a locking one would repeat its rows.
        return start(scope, after.isEmpty(), inOnePass(
                which -> new Plan(Plan.Kind.WALK, which, List.of(), fields, after, Integer.MAX_VALUE), part -> {
                    List<Row<?>> found = new ArrayList<>(part.found().size());
                    part.found().drain(tuple -> found.add(OrderedRead.row(fields, 0, tuple)));
                    return new Page(found, part.explanation(),
                            part.next() == AnswerPage.END ? List.of() : List.of(part.next()));
                }), "select fewer fields");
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
        return start(scope, true,
                inOnePass(which -> new Plan(Plan.Kind.GROUPS, which, List.of(), List.of(), List.of(), 0),
                        Partial::explanation),
                "give queries more heap");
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
        }
        return startAlone(scope.allowing(StaleReads.allowed(scope.staleness())), reading, advice);
    }

    <T> CompletableFuture<T> startAlone(Scope scope, Reading<T> reading, String advice) {
        return new QueryRun<>(host, type, scope.timeout(), reading.of(scope, new WholeRead(this)), advice).start();
    }

    boolean isInForce(UniqueRule rule) {
        return claims != null && claims.isInForce(rule);
    }

    BackgroundScan newScan() {
        return new BackgroundScan(host, type, filters);
    }

    /** The claims of which each match of a plan has one; empty if none can serve it. */
    List<UUID> claimsOf(Plan plan) {
        // A transaction may have locked the claims, whose answers would then wait for it.
        return claims == null || filters.rules().isEmpty() || host.isStarting() || plan.scope().transaction() != null
                ? List.of()
                : claims.of(plan, filters);
    }

    CompletableFuture<List<Long>> ownersOf(List<UUID> digests, Plan plan) {
        return Objects.requireNonNull(claims).owners(digests, plan.scope());
    }

    AccessPath accessOf(Plan plan) {
        return lookups.of(plan);
    }

    CompletableFuture<Partial> gather(Attempt attempt, Plan plan, AccessPath access, Sight sight) {
        return compile(attempt, plan, access, sight).run(domains(plan.scope().domain())).thenApply(all -> {
            advisor.observe(plan, all);
            return all;
        });
    }

    FanOut compile(Attempt attempt, Plan plan, AccessPath access, Sight sight) {
        return new FanOut(rows, calls, attempt, plan, sight.access(access), sight);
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
