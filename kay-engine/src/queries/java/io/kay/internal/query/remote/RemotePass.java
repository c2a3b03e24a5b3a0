package io.kay.internal.query.remote;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.jspecify.annotations.Nullable;

import io.kay.InspectionException;
import io.kay.commits.CommitException;
import io.kay.internal.guard.UserCode;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.heap.HeapSize;
import io.kay.internal.query.pass.Attempt;
import io.kay.internal.query.pass.QueryHost;
import io.kay.internal.query.pass.QueryProtocol;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Sink;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.RegisteredType;

/**
 * Has domains of another machine run a plan. A query only reads, so it is repeated while a domain moves or fails over. If
 * several cannot answer together, it fails with a {@link DomainCallException}.
 */
final class RemotePass {

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final QueryHost host;
    private final DomainCalls calls;
    /** The one that gets the call. */
    private final int domain;
    private final boolean several;
    private final RemotePlan plan;
    private final Duration timeout;
    private final Attempt attempt;
    private final Sink sink;
    private final CompletableFuture<Partial> result;
    /** Volatile: written by a link's thread, read by the clock's. */
    private volatile String lastFailure = "";

    RemotePass(QueryHost host, DomainCalls calls, RegisteredType<?> type, List<Integer> domains, RemotePlan plan,
            Duration timeout, Attempt attempt, Sink sink) {
        this.host = host;
        this.calls = calls;
        this.domain = domains.getFirst();
        this.several = domains.size() > 1;
        this.plan = plan;
        this.timeout = timeout;
        this.attempt = attempt;
        this.sink = sink;
        this.result = host.result(type, timeout,
                () -> host.ingress.gate()
                        .storeFailure()
                        .or(() -> host.registry.fronts().whyWaiting(domain))
                        .orElse("Domain " + domain + " has not answered"
                                + (several ? " for the domains " + domains + " of its machine" : "") + lastFailure));
    }

    CompletableFuture<Partial> start() {
        attempt.include(result);
        call();
        return result;
    }

    private void call() {
        Throwable refusal = host.whyNotOthers();
        if (refusal != null) {
            host.callbacks.fail(result, new CommitException("The query is refused, as commits cannot be written: "
                    + refusal.getMessage() + ". The system keeps trying; repeat it later", refusal));
        } else if (host.registry.others().place(domain) == OtherDomains.UNKNOWN) {
            host.callbacks.fail(result, new InspectionException("Domain " + domain + " is not part of this system, or"
                    + " has ended; query all domains, or one that runs"));
        } else if (!result.isDone()) {
            UserCode.whenDone(
                    calls.call(domain, several ? QueryProtocol.SERVICE_OF_MACHINE : QueryProtocol.SERVICE,
                            plan.request(),
                            timeout),
                    (response, failure) -> host.callbacks.run(() -> answered(response, failure)));
        }
    }

    private @Nullable Partial read(byte[] response) {
        HeapAccount bytes = attempt.account();
        bytes.take(HeapSize.array(response.length));
        try {
            return plan.read(domain, response, sink);
        } finally {
            bytes.clear();
        }
    }

    private void answered(byte @Nullable [] response, @Nullable Throwable failure) {
        UserCode.Outcome<Partial> outcome = response != null
                ? UserCode.call(() -> read(response))
                : new UserCode.Outcome<>(null, failure instanceof CompletionException ? failure.getCause() : failure);
        if (outcome.returned() && outcome.value() == null) {
            call();
        } else if (!(outcome.failure() instanceof DomainCallException unanswered)) {
            UserCode.complete(result, outcome);
        } else if (unanswered.reason() == DomainCallException.Reason.UNSUPPORTED) {
            result.completeExceptionally(several ? unanswered
                    : new InspectionException(
                            "Domain " + domain + " cannot run the query: " + unanswered.getMessage()));
        } else {
            lastFailure = ": " + unanswered.getMessage();
            host.timers.after(PAUSE, this::call);
        }
    }
}
