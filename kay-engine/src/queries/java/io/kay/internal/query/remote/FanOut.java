package io.kay.internal.query.remote;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.query.access.AccessPath;
import io.kay.internal.query.pass.Attempt;
import io.kay.internal.query.pass.DomainRows;
import io.kay.internal.query.pass.QueryProtocol;
import io.kay.internal.query.pass.QueryRun;
import io.kay.internal.query.pass.ShortPass;
import io.kay.internal.query.pass.Sight;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.Sink;

/**
 * Brings one plan to its domains. Those of this process share its compiled form, and each other machine gets one call. A
 * domain that has moved meanwhile gets a call of its own. Any thread.
 */
public record FanOut(DomainRows asker, DomainCalls calls, Attempt attempt, Plan plan, AccessPath access, Sight sight) {

    /** A domain of the same process, whose rows are read without a call. */
    public interface Neighbour {

        /** Null if it has no such type. */
        @Nullable
        DomainRows rowsOf(String name);
    }

    /** Runs the plan in those of some domains that can have matches. */
    public CompletableFuture<Partial> run(List<Integer> domains) {
        List<DomainRows> near = new ArrayList<>();
        Map<Object, List<Integer>> byMachine = new LinkedHashMap<>();
        for (int domain : domains) {
            if (!access.route().reaches(domain)) {
                continue;
            }
            DomainRows rows = near(domain);
            if (rows != null) {
                near.add(rows);
            } else {
                String machine = calls.machineOf(domain);
                byMachine
                        .computeIfAbsent(attempt.serial || machine.isEmpty() ? (Object) domain : machine,
                                _ -> new ArrayList<>())
                        .add(domain);
            }
        }
        List<Gathering.Part> parts = new ArrayList<>();
        byMachine.values().forEach(together -> parts.add(() -> call(together, domains.size())));
        if (!near.isEmpty()) {
            parts.addFirst(() -> runHere(near, domains.size()));
        }
        return gather(parts);
    }

    /** Null unless the domain runs in this process, with the same class for the type. */
    public @Nullable
            DomainRows near(int domain) {
        if (domain == asker.number()) {
            return asker;
        }
        DomainRows rows = calls.serviceHere(domain, QueryProtocol.SERVICE) instanceof Neighbour other
                ? other.rowsOf(asker.type().name())
                : null;
        return rows != null && rows.type().type() == asker.type().type() && rows.host().isRunning()
                && asker.host().isRunning() && asker.host().whyNotOthers() == null ? rows : null;
    }

    private CompletableFuture<Partial> runHere(List<DomainRows> near, int all) {
        if (sight.changesPhase()) {
            near.forEach(rows -> rows.advanceView(sight));
            return CompletableFuture.completedFuture(new Partial(0, newSink(), AnswerPage.END));
        }
        if (sight.step() == Sight.Step.OPEN) {
            near.forEach(rows -> rows.openView(sight, attempt));
        } else { // not earlier, as they must show that no domain had another owner when the view was fixed
            attempt.confirmations.request(near.stream().map(DomainRows::host).toList(), plan.scope());
        }
        if (attempt.serial || asker.host().isStarting()
                || !ShortPass.suits(plan, access, near.size() * asker.queues().size())) {
            return passes(near, all);
        }
        return shortPass(near, all, true);
    }

    /** If the first rows have changed, they may do so again. So the next pass takes one step, and has no cutoff. */
    private CompletableFuture<Partial> shortPass(List<DomainRows> near, int all, boolean hopeful) {
        ShortPass pass = new ShortPass(asker, near, plan, access, sight, attempt, hopeful);
        return pass.start()
                .thenCompose(found -> found.map(CompletableFuture::completedFuture)
                        .orElseGet(() -> pass.wasTooHopeful() ? shortPass(near, all, false) : passes(near, all)));
    }

    private CompletableFuture<Partial> passes(List<DomainRows> near, int all) {
        return gather(near.stream().<Gathering.Part>map(rows -> () -> pass(rows, all)).toList());
    }

    private CompletableFuture<Partial> pass(DomainRows rows, int all) {
        return rows.pass(attempt, plan, access, sight).exceptionallyCompose(failure -> {
            Throwable told = rows.failureFor(asker, QueryRun.unwrapped(failure));
            return told instanceof DomainCallException ? call(List.of(rows.number()), all)
                    : CompletableFuture.failedFuture(told);
        });
    }

    private CompletableFuture<Partial> call(List<Integer> domains, int all) {
        // A response is on the heap before it can be counted, so those that come at once must be small together.
        long responseBytes = asker.host().budget.forOneQuery() / 3 * domains.size() / (attempt.serial ? 1 : all);
        if (sight.step() == Sight.Step.OPEN) {
            attempt.atEnd(() -> GuestViews.close(calls, domains.getFirst(), sight.view()));
        }
        RemotePlan request = new RemotePlan(asker, plan, sight,
                new QueryProtocol.Terms(attempt.lease.number, attempt.serial,
                        (int) Math.min(responseBytes, DomainCalls.MAX_BYTES)),
                domains);
        return new RemotePass(asker.host(), calls, asker.type(), domains, request, plan.scope().timeout(), attempt,
                newSink()).start()
                .exceptionallyCompose(failure -> QueryRun.unwrapped(failure) instanceof DomainCallException
                        ? gather(domains.stream().<Gathering.Part>map(one -> () -> call(List.of(one), all)).toList())
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Partial> gather(List<Gathering.Part> parts) {
        return parts.size() == 1 ? parts.getFirst().start() : new Gathering(parts, attempt.serial, newSink()).start();
    }

    private Sink newSink() {
        return Sink.of(asker.filters(), plan, attempt.account());
    }
}
