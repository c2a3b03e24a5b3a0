package io.kay.cluster.transport;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.Durations;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCallException.Reason;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.link.stream.Domains;

/**
 * Brings calls to the machine that runs their domain. A call that reached no service is tried again until its timeout,
 * or until it is cancelled. Any thread.
 *
 * @param links by name of the other machine
 */
record CallRouter(Domains domains, Map<String, Link> links) implements DomainCalls.Carrier {

    static final Executor THREADS = task -> Thread.ofVirtual().name("kay-call").start(task);

    private static final Logger LOG = LoggerFactory.getLogger(CallRouter.class);
    private static final long PAUSE_NANOS = 50_000_000;

    @Override
    public CompletableFuture<byte[]> call(int domain, String service, byte[] request, Duration timeout) {
        if (request.length > DomainCalls.MAX_BYTES) {
            return CompletableFuture.failedFuture(tooLarge("A request to " + service, request));
        }
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        attempt(domain, service, request, timeout, System.nanoTime(), result);
        return result;
    }

    private void attempt(int domain, String service, byte[] request, Duration timeout, long start,
            CompletableFuture<byte[]> result) {
        if (result.isDone()) {
            return;
        }
        String machine = domains.location(domain).machine();
        long left = Durations.nanos(timeout) - (System.nanoTime() - start);
        var _ = send(machine, domain, service, request).orTimeout(left, TimeUnit.NANOSECONDS)
                .whenComplete((response, failure) -> {
                    switch (failure) {
                        case null -> result.complete(response);
                        case DomainCallException known when known.reason() == Reason.UNREACHABLE
                                && left > 2 * PAUSE_NANOS ->
                            CompletableFuture.delayedExecutor(PAUSE_NANOS, TimeUnit.NANOSECONDS, THREADS)
                                    .execute(() -> attempt(domain, service, request, timeout, start, result));
                        case TimeoutException _ -> THREADS.execute(() -> result.completeExceptionally(
                                new DomainCallException(Reason.FAILED, machine + " did not answer within "
                                        + Durations.millis(timeout) + " ms. Check that it runs, and its load")));
                        default -> result.completeExceptionally(failure);
                    }
                });
    }

    private CompletableFuture<byte[]> send(String machine, int domain, String service, byte[] request) {
        if (machine.isEmpty()) {
            return CompletableFuture.failedFuture(DomainCallException.notRunning(domain));
        }
        if (machine.equals(domains.machine())) {
            return serve(domains, domain, service, request);
        }
        Link link = links.get(machine);
        PeerCalls calls = link == null ? null : link.calls();
        return calls != null ? calls.call(domain, service, request)
                : CompletableFuture.failedFuture(new DomainCallException(Reason.UNREACHABLE, machine
                        + " is not connected with " + domains.machine() + ". Check that it runs, and the network"));
    }

    /** Runs a service of this machine. The result fails with nothing but a {@link DomainCallException}. */
    static CompletableFuture<byte[]> serve(Domains domains, int domain, String service, byte[] request) {
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        THREADS.execute(() -> {
            var _ = domains.answer(domain, service, request).whenComplete((response, failure) -> {
                if (failure != null) {
                    result.completeExceptionally(forCaller(domains.machine(), service, failure));
                } else if (response.length > DomainCalls.MAX_BYTES) {
                    result.completeExceptionally(tooLarge("The answer of " + domains.machine(), response));
                } else {
                    result.complete(response);
                }
            });
        });
        return result;
    }

    private static DomainCallException forCaller(String machine, String service, Throwable failure) {
        if (failure instanceof DomainCallException beforeTheService) { // those of a service come wrapped
            return beforeTheService;
        }
        Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause()
                : failure;
        LOG.warn("A request to {} failed", service, cause); // its text may quote values, so it stays here
        return new DomainCallException(Reason.FAILED,
                machine + " failed with a " + cause.getClass().getName() + "; see its log");
    }

    private static DomainCallException tooLarge(String what, byte[] bytes) {
        return new DomainCallException(Reason.FAILED, what + " has " + bytes.length + " bytes, and at most "
                + DomainCalls.MAX_BYTES + " pass between domains. Ask for less, as by a limit");
    }

    @Override
    public CompletableFuture<byte[]> callBriefly(int domain, String service, byte[] request, Duration timeout) {
        boolean here = domains.location(domain).machine().equals(domains.machine()) && domains.streams(domain) != null;
        return here ? domains.answer(domain, service, request) : call(domain, service, request, timeout);
    }
}
