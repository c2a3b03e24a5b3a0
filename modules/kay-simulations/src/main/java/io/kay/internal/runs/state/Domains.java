package io.kay.internal.runs.state;

import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

import io.kay.AskTimeoutException;
import io.kay.DomainLostException;
import io.kay.InspectionException;
import io.kay.internal.engine.DomainParts;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.parking.ParkedMessages;

/** The domains as the driver sees them. No wait is longer than a limit. For one thread at a time, which may block. */
final class Domains {

    private static final long WATCH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final DomainParts own;
    private final Registry registry;
    private final Duration limit;
    private final Runnable watch;
    /** The last calls. One that has not reached its domain is tried again until it is cancelled. */
    private final List<CompletableFuture<?>> calls = new ArrayList<>();
    private long watchedAt = System.nanoTime();

    /** @param watch runs about once a second during waits, and ends them by throwing */
    Domains(DomainParts own, Duration limit, Runnable watch) {
        this.own = own;
        this.registry = own.host().ingress().routing().registry();
        this.limit = limit;
        this.watch = watch;
    }

    Duration limit() {
        return limit;
    }

    /** Those that hold instances; at least one. */
    List<Integer> all() {
        List<Integer> all = own.domains();
        if (all.isEmpty()) {
            throw new DomainLostException("This machine knows no domain yet. Try again when it has joined");
        }
        return all;
    }

    /** The domain or the front through which the driver sends. */
    int own() {
        return own.domain();
    }

    RegisteredType<?> type(Class<?> type) {
        RegisteredType<?> found = registry.typeAnywhere(registry.all(type).bits());
        if (found == null) {
            throw new IllegalArgumentException(type.getName() + " is a trait; name its actor types instead");
        }
        return found;
    }

    /** A domain that has not heard of a key's new home would create a second instance with that key. */
    void requireSameHomes() {
        long here = registry.homes().all().hashCode();
        if (callEach(all(), new Request(Request.Kind.HOMES, List.of())).stream()
                .anyMatch(there -> Response.number(there) != here)) {
            throw new DomainLostException("A machine has joined, and not all have heard of it yet. Try again");
        }
    }

    /** The domain in which a new instance with a key belongs. */
    int home(RegisteredType<?> type, byte[] key) {
        byte[] suffix = KeySuffix.of(key);
        return registry.homes().last(type.shardHash(MemorySegment.ofArray(suffix), suffix.length));
    }

    <T> T awaitParked(Function<ParkedMessages, CompletableFuture<T>> request) {
        try {
            return await(request.apply(own.parked()));
        } catch (InspectionException noResponse) {
            throw new DomainLostException("Parked messages cannot be reached: " + noResponse.getMessage());
        }
    }

    CompletableFuture<?> trySpawn(Object birth, int domain) {
        return own.trySpawn(birth, domain, limit);
    }

    /** Sends a request to several domains at once. */
    List<byte[]> callEach(List<Integer> domains, Request request) {
        return awaitAll(domains.stream().map(domain -> call(domain, request)).toList());
    }

    /** The result is the system's own, so a handler cannot wait for it, and a simulated system goes on meanwhile. */
    CompletableFuture<byte[]> call(int domain, Request request) {
        own.host().lifeCycle().requireBefore(LifeCycle.Phase.STOPPED);
        CompletableFuture<byte[]> result = own.host().results().of("the instances of domain " + domain, List.of());
        CompletableFuture<byte[]> call = own.call(domain, InstanceService.NAME, request.toBytes(), limit);
        calls.removeIf(CompletableFuture::isDone);
        calls.add(call);
        UserCode.whenDone(call,
                (response, failure) -> UserCode.complete(result, failure == null
                        ? UserCode.call(() -> Response.content(domain, response))
                        : new UserCode.Outcome<>(null, whyNoResponse(domain, failure))));
        return result;
    }

    private static RuntimeException whyNoResponse(int domain, Throwable failure) {
        Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause()
                : failure;
        if (cause instanceof DomainCallException call && call.reason() == DomainCallException.Reason.UNSUPPORTED) {
            return new IllegalStateException("The machine of domain " + domain
                    + " lacks kay-simulations; start the same program on all machines", cause);
        }
        return new DomainLostException("Domain " + domain + " does not respond: " + cause.getMessage());
    }

    <T> List<T> awaitAll(List<CompletableFuture<T>> results) {
        return results.stream().map(this::await).toList();
    }

    /** Throws the failure of a result itself. No call is tried again then, as it could remove what is made later. */
    <T> T await(CompletableFuture<T> result) {
        try {
            return watching(result);
        } catch (RuntimeException e) {
            calls.forEach(call -> call.cancel(false));
            throw e;
        }
    }

    private <T> T watching(CompletableFuture<T> result) {
        long left = Durations.nanos(limit);
        for (;; left -= WATCH_NANOS) {
            if (!result.isDone() && System.nanoTime() - watchedAt >= WATCH_NANOS) {
                watch.run();
                watchedAt = System.nanoTime();
            }
            try {
                return result.get(Math.min(left, WATCH_NANOS), TimeUnit.NANOSECONDS);
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException failure ? failure
                        : new CompletionException(e.getCause());
            } catch (TimeoutException e) {
                if (left <= WATCH_NANOS) {
                    throw new AskTimeoutException("No result has come within " + limit + ". " + e.getMessage());
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new CancellationException("The thread that drives the run was interrupted");
            }
        }
    }
}
