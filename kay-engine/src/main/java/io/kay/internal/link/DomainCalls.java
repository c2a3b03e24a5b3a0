package io.kay.internal.link;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/**
 * Requests and responses between kay's own services in different domains, as for queries. They share the links with
 * messages, but no stream: they are in no commit or snapshot, and in no order with messages. A service gets a
 * request at most once. Pages of browsers have no link, so they reach no service. Any thread.
 */
public final class DomainCalls {

    /** Maximum size of a request and of a response. */
    public static final int MAX_BYTES = 64 << 20;

    /** Answers requests. What a caller should know of a failure belongs into the response; all else is only logged. */
    public interface Service {

        /** Over real links each request has a virtual thread. In a simulation it has the caller's. */
        CompletableFuture<byte[]> answer(byte[] request);
    }

    /** Knows where domains run. */
    public interface Locator {

        /** As {@link DomainCalls#machineOf}. */
        String machineOf(int domain);

        /** Null unless the domain runs on this machine. */
        @Nullable
        DomainCalls callsHere(int domain);

        /** As {@link DomainCalls#translations}. */
        default List<Translation> translations() {
            return List.of();
        }
    }

    /** Brings a call to the machine that runs its domain. */
    public interface Carrier {

        /** As {@link DomainCalls#call}. */
        CompletableFuture<byte[]> call(int domain, String service, byte[] request, Duration timeout);

        /** As {@link DomainCalls#callBriefly}. */
        default CompletableFuture<byte[]> callBriefly(int domain, String service, byte[] request, Duration timeout) {
            return call(domain, service, request, timeout);
        }

        /** Where the domains run; null if the carrier does not know. */
        default @Nullable Locator domains() {
            return null;
        }
    }

    private final Map<String, Service> services = new ConcurrentHashMap<>();
    /** Volatile: set by the thread that connects the domain, read by callers. */
    private volatile @Nullable Carrier carrier;

    /** Offers a service. All machines have one release of kay, but may differ in the services that they offer. */
    public void serve(String name, Service service) {
        services.put(name, service);
    }

    /** Lets calls leave. */
    public void connect(Carrier links) {
        carrier = links;
    }

    /**
     * Calls a service of any domain of the cluster. Never blocks.
     *
     * @param timeout includes the wait for a domain that moves, and for a link
     * @return the response, or a {@link DomainCallException}. Continuations must not block
     */
    public CompletableFuture<byte[]> call(int domain, String service, byte[] request, Duration timeout) {
        Carrier links = carrier;
        return links != null ? links.call(domain, service, request, timeout)
                : CompletableFuture.failedFuture(new DomainCallException(DomainCallException.Reason.UNREACHABLE,
                        "This system is not connected with domain " + domain + ". Try again when it has started"));
    }

    /**
     * As {@link #call}, for a service that returns at once. In this process it runs on the caller's thread, and its
     * response has no timeout.
     */
    public CompletableFuture<byte[]> callBriefly(int domain, String service, byte[] request, Duration timeout) {
        Carrier links = carrier;
        return links == null ? call(domain, service, request, timeout)
                : links.callBriefly(domain, service, request, timeout);
    }

    /** The name of the machine that runs a domain; empty if none is known. */
    public String machineOf(int domain) {
        Locator domains = domains();
        return domains == null ? "" : domains.machineOf(domain);
    }

    /** Those for all other builds in the cluster. */
    public List<Translation> translations() {
        Locator domains = domains();
        return domains == null ? List.of() : domains.translations();
    }

    /** The service of a domain of this machine, which a caller may use without bytes. Null for any other domain. */
    public @Nullable Service serviceHere(int domain, String name) {
        DomainCalls other = here(domain);
        return other == null ? null : other.services.get(name);
    }

    /** The calls of a domain of this machine, which are new at each start of that domain. Null for any other domain. */
    public @Nullable DomainCalls here(int domain) {
        Locator domains = domains();
        return domains == null ? null : domains.callsHere(domain);
    }

    private @Nullable Locator domains() {
        Carrier links = carrier;
        return links == null ? null : links.domains();
    }

    public CompletableFuture<byte[]> answer(String machine, String name, byte[] request) {
        Service service = services.get(name);
        if (service == null) {
            return CompletableFuture.failedFuture(new DomainCallException(DomainCallException.Reason.UNSUPPORTED,
                    machine + " does not offer " + name + ". Give all machines one version and configuration"));
        }
        return CompletableFuture.completedFuture(request).thenCompose(service::answer);
    }
}
