package io.kay.internal.query;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.query.access.AccessPath;
import io.kay.internal.query.access.IndexAdvice;
import io.kay.internal.query.access.Lookups;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.pass.Attempt;
import io.kay.internal.query.pass.DomainRows;
import io.kay.internal.query.pass.QueryHost;
import io.kay.internal.query.pass.QueryProtocol;
import io.kay.internal.query.pass.Sight;
import io.kay.internal.query.remote.FanOut;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.route.Registry;
import io.kay.internal.transaction.rule.UniqueRule;

/** Sends one plan of an actor type to its domains, and merges what they find. Any thread. */
final class TypePasses {

    private final QueryHost host;
    private final DomainRows rows;
    private final DomainCalls calls;
    /** Null if claims cannot be asked, as the system is read-only. */
    private final @Nullable ClaimLookup claims;
    private final Filters filters;
    private final Lookups lookups;
    private final IndexAdvice advisor;
    /** Whether the type has changed during its last query. Volatile: a hint from one query to the next. */
    volatile boolean meetsChanges;

    TypePasses(DomainRows rows, DomainCalls calls, @Nullable ClaimLookup claims) {
        this.host = rows.host();
        this.rows = rows;
        this.calls = calls;
        this.claims = claims;
        this.filters = rows.filters();
        this.lookups = new Lookups(rows.type(), filters, host.registry.homes());
        this.advisor = new IndexAdvice(filters, lookups);
    }

    DomainRows rows() {
        return rows;
    }

    List<Integer> domains(int which) {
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

    /** Whether all domains of a scope run in this process. */
    boolean areHere(int which) {
        for (int domain : domains(which)) {
            if (domain != rows.number() && calls.serviceHere(domain, QueryProtocol.SERVICE) == null) {
                return false;
            }
        }
        return true;
    }

    boolean isInForce(UniqueRule rule) {
        return claims != null && claims.isInForce(rule);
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
}
