package io.kay.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.guard.UserCode;
import io.kay.link.DomainCalls;
import io.kay.query.Group;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource;
import io.kay.query.Row;
import io.kay.route.RegisteredType;
import io.kay.route.Registry;

/** Sends the plans of one actor type to all domains, and merges what they find. Any thread. */
final class TypeQueries implements QuerySource {

    private final QueryHost host;
    private final DomainCalls calls;
    private final RegisteredType<?> type;
    private final Filters filters;

    TypeQueries(QueryHost host, DomainCalls calls, RegisteredType<?> type) {
        this.host = host;
        this.calls = calls;
        this.type = type;
        this.filters = new Filters(new QuerySchema(type.definition()), type.definition().layout());
    }

    @Override
    public QuerySchema schema() {
        return filters.schema();
    }

    @Override
    public List<Integer> domains(int which) {
        Registry registry = host.registry;
        return switch (which) {
            case Id.HERE -> registry.fronts().isSelf() ? registry.fronts().local() : List.of(registry.domain());
            case Id.EVERYWHERE -> Stream.concat(Stream.of(registry.domain()), registry.others().all().stream())
                    .filter(domain -> !registry.fronts().contains(domain))
                    .sorted()
                    .toList();
            default -> List.of(which);
        };
    }

    @Override
    public CompletableFuture<Page> top(Scope scope, List<String> fields, List<Ordering<?>> order,
            List<@Nullable Object> after, int limit) {
        Plan plan = new Plan(Plan.Kind.TOP, scope, order, fields, after, limit);
        return run(plan).thenApply(parts -> {
            List<List<@Nullable Object>> first = new TopSink(filters, plan).merge(tuples(parts));
            return new Page(rows(plan, first), parts.stream().mapToLong(Partial::total).sum(),
                    first.isEmpty() || first.size() < limit ? List.of() : first.getLast().subList(0, order.size() + 1));
        });
    }

    @Override
    public CompletableFuture<Page> walk(Scope scope, List<String> fields, List<@Nullable Object> after) {
        Plan plan = new Plan(Plan.Kind.WALK, scope, List.of(), fields, after, Integer.MAX_VALUE);
        return run(plan).thenApply(List::getFirst)
                .thenApply(part -> new Page(rows(plan, part.tuples()), part.total(),
                        part.next() == AnswerPage.END ? List.of() : List.of(part.next())));
    }

    @Override
    public CompletableFuture<List<Group>> groups(Scope scope, List<String> by, List<String> of) {
        Plan plan = new Plan(Plan.Kind.GROUPS, scope,
                by.stream().<Ordering<?>>map(field -> new Ordering<>(field, false)).toList(), of, List.of(), 0);
        return run(plan).thenApply(parts -> new GroupSink(filters, plan).groups(tuples(parts)));
    }

    private static Stream<List<@Nullable Object>> tuples(List<Partial> parts) {
        return parts.stream().flatMap(part -> part.tuples().stream());
    }

    private static List<Row<?>> rows(Plan plan, List<List<@Nullable Object>> tuples) {
        int id = plan.keys().size();
        List<Row<?>> rows = new ArrayList<>(tuples.size());
        for (List<@Nullable Object> tuple : tuples) {
            rows.add(new Row<>((Id<?>) Objects.requireNonNull(tuple.get(id)), plan.fields(),
                    tuple.subList(id + 1, tuple.size())));
        }
        return rows;
    }

    CompletableFuture<Partial> runHere(Plan plan) {
        return new Pass(host, type, filters, plan).start();
    }

    /** The parts of all domains, or the first failure. */
    private CompletableFuture<List<Partial>> run(Plan plan) {
        Optional<List<Long>> ids = plan.ids(schema());
        List<CompletableFuture<Partial>> parts = domains(plan.scope().domain()).stream()
                .filter(domain -> ids.isEmpty() || ids.get().stream().anyMatch(id -> Id.domain(id) == domain))
                .map(domain -> domain == host.registry.domain() ? runHere(plan)
                        : new RemotePass(host, calls, type, domain, QueryProtocol.request(schema(), plan),
                                plan.scope().timeout()).start())
                .toList();
        if (parts.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        CompletableFuture<List<Partial>> all = parts.getFirst().newIncompleteFuture();
        parts.forEach(part -> UserCode.whenDone(part, (_, failure) -> {
            if (failure != null) {
                all.completeExceptionally(failure);
                parts.forEach(other -> other.completeExceptionally(failure));
            } else if (parts.stream().allMatch(other -> other.state() == Future.State.SUCCESS)) {
                all.complete(parts.stream().map(CompletableFuture::resultNow).toList());
            }
        }));
        return all;
    }
}
