package io.kay.scan;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.index.Explanation;
import io.kay.link.DomainCalls;
import io.kay.query.Group;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource;
import io.kay.query.Row;
import io.kay.route.Mailbox;
import io.kay.route.RegisteredType;
import io.kay.route.Registry;
import io.kay.stale.StaleReads;

/** Sends the plans of one actor type to all domains, and merges what they find. Any thread. */
final class TypeQueries implements QuerySource {

    private final QueryHost host;
    private final DomainCalls calls;
    private final ClaimLookup claims;
    private final RegisteredType<?> type;
    private final Filters filters;
    /** One for each partition, in their order. */
    private final List<ShortPassQueue> queues;

    TypeQueries(QueryHost host, DomainCalls calls, ClaimLookup claims, RegisteredType<?> type) {
        this.claims = claims;
        this.host = host;
        this.calls = calls;
        this.type = type;
        this.filters = new Filters(new QuerySchema(type.definition()), type.definition());
        this.queues = host.partitions.of(type).stream().map(partition -> new ShortPassQueue(host, partition)).toList();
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
        OrderedRead read = new OrderedRead(this::run, host.budget,
                new OrderedRead.Range(ofCaller(scope), fields, order, after, skip, limit, whole));
        return start(scope, read, whole ? "select fewer fields or rows, or read them by a cursor, Stream or Flux"
                : "select fewer fields, or leave out the order");
    }

    @Override
    public CompletableFuture<Page> walk(Scope scope, List<String> fields, List<@Nullable Object> after) {
        Plan plan = new Plan(Plan.Kind.WALK, ofCaller(scope), List.of(), fields, after, Integer.MAX_VALUE);
        return start(scope, attempt -> run(attempt, plan).thenApply(part -> {
            List<Row<?>> rows = new ArrayList<>(part.found().size());
            part.found().drain(tuple -> rows.add(OrderedRead.row(fields, 0, tuple)));
            return new Page(rows, part.total(), part.next() == AnswerPage.END ? List.of() : List.of(part.next()));
        }), "select fewer fields");
    }

    @Override
    public CompletableFuture<List<Group>> groups(Scope scope, List<String> by, List<String> of) {
        Plan plan = new Plan(Plan.Kind.GROUPS, ofCaller(scope),
                by.stream().<Ordering<?>>map(field -> new Ordering<>(field, false)).toList(), of, List.of(), 0);
        return start(scope, attempt -> run(attempt, plan).thenApply(all -> ((GroupSink) all.found()).groups()),
                "add a condition, or group by a field with fewer or shorter values");
    }

    @Override
    public CompletableFuture<Explanation> explain(Scope scope) {
        Plan plan = new Plan(Plan.Kind.GROUPS, ofCaller(scope), List.of(), List.of(), List.of(), 0);
        return start(scope, attempt -> run(attempt, plan).thenApply(Partial::explanation), "give queries more heap");
    }

    private static Scope ofCaller(Scope scope) {
        return scope.allowing(StaleReads.allowed(scope.staleness()));
    }

    private <T> CompletableFuture<T> start(Scope scope, QueryRun.Work<T> work, String advice) {
        return new QueryRun<>(host, type, scope.timeout(), work, advice).start();
    }

    /** Tries a {@link ShortPass} first if the plan may read few rows. */
    CompletableFuture<Partial> runHere(Attempt attempt, Plan plan) {
        if (plan.kind() == Plan.Kind.WALK || plan.scope().inspecting() || attempt.serial || host.isStarting()) {
            return pass(attempt, plan);
        }
        List<Long> ids = plan.ids(schema()).orElse(null);
        Lookup lookup = ids == null ? Lookups.of(type, schema(), plan.scope().where())
                : ids.size() <= ShortPass.MOST_ROWS ? new IdLookup(ids) : null;
        List<ShortPassQueue> read = lookup == null ? List.of() : ids == null ? queues : queuesOf(ids);
        if (lookup == null || read.isEmpty()) {
            return pass(attempt, plan);
        }
        return new ShortPass(host, type, filters, plan, attempt, lookup).start(read)
                .thenCompose(
                        found -> found.map(CompletableFuture::completedFuture).orElseGet(() -> pass(attempt, plan)));
    }

    @SuppressWarnings("ReferenceEquality") // a system has each type once
    private List<ShortPassQueue> queuesOf(List<Long> ids) {
        List<ShortPassQueue> homes = new ArrayList<>();
        for (long id : ids) {
            Mailbox home = host.registry.mailboxOf(id);
            if (home != null && home.type() == type && !homes.contains(queues.get(home.index()))) {
                homes.add(queues.get(home.index()));
            }
        }
        return homes;
    }

    private CompletableFuture<Partial> pass(Attempt attempt, Plan plan) {
        return new Pass<>(host, type, filters, plan, attempt, new QueryJob(host, type, filters, plan, attempt)).start();
    }

    BackgroundScan newScan() {
        return new BackgroundScan(host, type, filters);
    }

    private CompletableFuture<Partial> run(Attempt attempt, Plan plan) {
        return filters.rules().isEmpty() || host.isStarting() ? gather(attempt, plan)
                : claims.narrow(plan, filters).thenCompose(narrowed -> gather(attempt, narrowed));
    }

    private CompletableFuture<Partial> gather(Attempt attempt, Plan plan) {
        Optional<List<Long>> ids = plan.ids(schema());
        List<Integer> domains = new ArrayList<>(domains(plan.scope().domain()));
        ids.ifPresent(listed -> domains.removeIf(domain -> listed.stream().noneMatch(id -> Id.domain(id) == domain)));
        if (domains.size() == 1 && domains.getFirst() == host.registry.domain()) {
            return runHere(attempt, plan);
        }
        // A response is on the heap before it can be counted, so those that come at once must be small together.
        long responseBytes = host.budget.forOneQuery() / 3 / (attempt.serial ? 1 : Math.max(1, domains.size()));
        QueryProtocol.Terms terms = new QueryProtocol.Terms(attempt.lease.number, attempt.serial,
                (int) Math.min(responseBytes, DomainCalls.MAX_BYTES));
        byte[] request = domains.isEmpty() ? new byte[0] : QueryProtocol.request(schema(), plan, terms);
        return new Gathering(domains, domain -> domain == host.registry.domain() ? runHere(attempt, plan)
                : new RemotePass(host, calls, type, domain, request, plan.scope().timeout(), attempt,
                        Sink.of(filters, plan, attempt.account())).start(),
                attempt.serial, Sink.of(filters, plan, attempt.account())).start();
    }
}
