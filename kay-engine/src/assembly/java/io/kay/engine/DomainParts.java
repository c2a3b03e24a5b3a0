package io.kay.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.kay.ActorSystem;
import io.kay.api.Internal;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.route.Registry;
import io.kay.internal.step.StepHost;
import io.kay.parking.ParkedMessages;

/** What another of kay's modules may use of one domain, or of a front. Any thread. */
@SuppressWarnings("doclint:missing")
@Internal
public final class DomainParts {

    private final StepHost host;
    private final Registry registry;
    private final ParkedMessages parked;

    /** A system of the engine, or one of its actor types. */
    public interface Provider {

        DomainParts domainParts();
    }

    DomainParts(StepHost host, ParkedMessages parked) {
        this.host = host;
        this.registry = host.ingress().routing().registry();
        this.parked = parked;
    }

    /** The parts behind a system, also if that is wrapped. A system that has not claimed its state yet does so. */
    public static DomainParts of(ActorSystem system) {
        return Stream.concat(Stream.of(system), system.types().stream())
                .filter(Provider.class::isInstance)
                .map(provider -> ((Provider) provider).domainParts())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        system.getClass().getName() + " has no actor types of kay's engine; use a system that has"));
    }

    public int domain() {
        return registry.domain();
    }

    /** All domains of the cluster that hold instances, in ascending order. */
    public List<Integer> domains() {
        return Stream.concat(Stream.of(domain()), registry.others().all().stream())
                .filter(domain -> !registry.fronts().contains(domain))
                .sorted()
                .toList();
    }

    public DomainCalls calls() {
        return host.calls();
    }

    /** As {@link DomainCalls#call}. A service of this domain runs on the caller's thread, and has no timeout. */
    public CompletableFuture<byte[]> call(int domain, String service, byte[] request, Duration timeout) {
        return domain == domain() ? calls().answer("This machine", service, request)
                : calls().call(domain, service, request, timeout);
    }

    /** The door, the partitions and the other parts that steps use too. */
    public StepHost host() {
        return host;
    }

    /** The parked messages of all domains. */
    public ParkedMessages parked() {
        return parked;
    }
}
