package io.kay.internal.query;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.query.pass.Attempt;
import io.kay.internal.query.pass.QueryProtocol;
import io.kay.internal.query.pass.QueryRun;
import io.kay.internal.query.pass.Sight;
import io.kay.internal.query.remote.RemotePlan;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.Sink;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.transaction.lambda.TransactionReads;
import io.kay.internal.transaction.lambda.TransactionReads.NotLocked;
import io.kay.query.Condition;
import io.kay.query.QuerySource.InTransaction;
import io.kay.query.QuerySource.Scope;
import io.kay.stale.StaleReads;

/**
 * One query within the transaction of a lambda. If its condition lists ids, keys or unique values, it locks each of them
 * and reads it as the transaction sees it. Any other is read committed. Either is complete when it is returned, so that
 * what follows from it, such as the query for its references, is part of the transaction too. The lambda's thread only.
 */
final class JoinedQuery {

    private final TypeQueries queries;
    private final RegisteredType<?> type;
    private final TransactionReads reads;
    private final Scope scope;

    JoinedQuery(TypeQueries queries, TransactionReads reads, Scope scope) {
        this.queries = queries;
        this.type = queries.rows().type();
        this.reads = reads;
        this.scope = scope;
    }

    /** Runs it with the locks of some names, or with null as read committed. */
    <T> CompletableFuture<T> run(@Nullable List<? extends Lockable> names, TypeQueries.Reading<T> reading,
            String advice) {
        String whyNotLocked = null;
        if (names != null) {
            try {
                return locking(names, reading, advice);
            } catch (NotLocked reason) {
                whyNotLocked = reason.getMessage();
            }
        }
        guard(whyNotLocked);
        return committed(scope, reading, advice);
    }

    /** Precedes a query that is read committed, and throws if that would miss a change of its own transaction. */
    private void guard(@Nullable String whyNotLocked) {
        TransactionReads.Guard guard;
        try {
            guard = reads.guard(type);
        } catch (NotLocked reason) {
            QueryWarning.NOT_LOCKED.log(queries.rows(), scope, reason.getMessage());
            return;
        }
        if (guard.changes() && StaleReads.allowed(scope.staleness()).isZero()) {
            throw new IllegalStateException(QueryWarning.nameOf(queries.rows(), scope)
                    + " reads only what is committed,"
                    + " and would miss what its own transaction has changed, spawned or sent to " + type.name() + ". "
                    + (whyNotLocked == null ? "Query before that change, or by key, id or unique value"
                            : "It cannot lock, because " + whyNotLocked)
                    + ". If the change does not matter to it, say so by mayBeStale or @MayBeStale");
        } else if (whyNotLocked != null) {
            QueryWarning.NOT_LOCKED.log(queries.rows(), scope, whyNotLocked);
        } else if (!guard.locks() && !guard.changes()) {
            OpenTransaction open = OpenTransaction.current();
            QueryWarning warning =
                    open != null && open.isReadOnly() ? QueryWarning.UNGUARDED_READ : QueryWarning.UNGUARDED;
            warning.log(queries.rows(), scope, "");
        }
    }

    private <T> CompletableFuture<T> committed(Scope which, TypeQueries.Reading<T> reading, String advice) {
        Scope marked =
                which.within(reads.endsHere() ? new InTransaction(queries.rows().number()) : InTransaction.ELSEWHERE);
        // The test kit runs the system on this thread meanwhile, whose code is no part of the transaction.
        return OpenTransaction.within(null, () -> {
            try {
                return CompletableFuture.completedFuture(queries.startAlone(marked, reading, advice).join());
            } catch (CompletionException e) {
                return CompletableFuture.failedFuture(QueryRun.unwrapped(e));
            }
        });
    }

    private <T> CompletableFuture<T> locking(List<? extends Lockable> names, TypeQueries.Reading<T> reading,
            String advice) {
        reads.admit(names.stream()
                .<Object>map(name -> name instanceof Lockable.ByValue value ? value.digest() : name)
                .collect(Collectors.toSet()));
        try {
            Set<Lockable> instances = withOwners(names);
            return CompletableFuture.completedFuture(reading
                    .of(scope, (attempt, plan) -> CompletableFuture.completedFuture(read(instances, attempt, plan)))
                    .run(new Attempt(queries.host().budget.openApart(), true))
                    .join());
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(switch (QueryRun.unwrapped(e)) {
                case NotLocked reason -> throw reason;
                case Error signal -> throw signal;
                case Shortage shortage -> queries.host()
                        .refusal("The query of " + type.name() + " is too large: " + shortage.getMessage() + "; "
                                + advice);
                case Throwable other -> other;
            });
        }
    }

    /**
     * Locks the unique values, and replaces each by its owners. Under a new rule, a stored value may lack its entry.
     * Nobody can take the value while that is locked, so a scan finds all other owners.
     */
    private Set<Lockable> withOwners(List<? extends Lockable> names) {
        Set<Lockable> instances = new LinkedHashSet<>();
        Set<Condition<?>> unclaimed = new LinkedHashSet<>();
        for (Lockable name : names) {
            if (name instanceof Lockable.ByValue value) {
                if (!queries.passes().isInForce(value.rule())) {
                    unclaimed.add(value.owners());
                }
                Arrays.stream(reads.owners(value.digest())).forEach(id -> instances.add(new Lockable.ById(id)));
            } else {
                instances.add(name);
            }
        }
        for (Condition<?> owners : unclaimed) {
            committed(scope.matching(owners),
                    (which, passes) -> new OrderedRead(passes, queries.host().budget, OrderedRead.WINDOW,
                            new OrderedRead.Range(which, List.of(), List.of(), List.of(), 0, Long.MAX_VALUE, true)),
                    "list fewer values").join()
                    .rows()
                    .forEach(row -> instances.add(new Lockable.ById(row.id().bits())));
        }
        return instances;
    }

    private Partial read(Set<Lockable> instances, Attempt attempt, Plan plan) {
        Filters filters = queries.rows().filters();
        var _ = filters.of(plan.scope().where()); // a wrong condition fails also without candidates
        RemotePlan remote = new RemotePlan(queries.rows(), plan, Sight.ANY,
                new QueryProtocol.Terms(0, true, DomainCalls.MAX_BYTES), List.of());
        List<Integer> domains = queries.domains(scope.domain());
        Sink all = Sink.of(filters, plan, attempt.account());
        Set<Long> seen = new HashSet<>();
        long matches = 0;
        for (Lockable name : instances) {
            TransactionReads.Found found = read(name, remote.request(), domains).orElse(null);
            while (found != null && !seen.contains(found.id())
                    && (scope.domain() == Id.EVERYWHERE || domains.contains(Id.domain(found.id())))) {
                Partial part = remote.read(Id.domain(found.id()), found.response(),
                        Sink.of(filters, plan, attempt.account()));
                if (part == null) {
                    found = read(name, remote.request(), domains).orElse(null);
                } else {
                    seen.add(found.id());
                    matches += part.total();
                    all.absorb(part.found());
                }
            }
        }
        return new Partial(matches, all, AnswerPage.END);
    }

    /** An unordered cursor reads domain after domain, so a name that cannot be in these is left out. */
    private Optional<TransactionReads.Found> read(Lockable name, byte[] request, List<Integer> domains) {
        if (name instanceof Lockable.ByKey key) {
            return domains.stream().anyMatch(domain -> queries.host().registry.homes().mayHave(domain, key.shardHash()))
                    ? reads.byKey(type, key.key().array(), request)
                    : Optional.empty();
        }
        long id = ((Lockable.ById) name).id();
        return domains.contains(Id.domain(id)) ? reads.byId(type, id, request) : Optional.empty();
    }
}
