package io.kay.internal.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.internal.door.outside.Asks;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.Registry;
import io.kay.internal.step.StepHost;
import io.kay.internal.turn.run.PanicResolver;
import io.kay.parking.ParkedMessages;

/** What another of kay's modules may use of one domain, or of a front. Any thread. */
public final class DomainParts {

    private final StepHost host;
    private final Registry registry;
    private final Asks asks;
    private final UnaryOperator<Object> limits;
    private final PanicResolver resolver;
    private final ParkedMessages parked;

    /** A system of the engine, or one of its actor types. */
    public interface Provider {

        DomainParts domainParts();
    }

    /** @param limits returns a message, or throws if it is too large */
    public DomainParts(StepHost host, Asks asks, UnaryOperator<Object> limits, PanicResolver resolver,
            ParkedMessages parked) {
        this.host = host;
        this.registry = host.ingress().routing().registry();
        this.asks = asks;
        this.limits = limits;
        this.resolver = resolver;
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

    /**
     * As {@link ActorSystem#trySpawn}, with a timeout of the caller's choice.
     *
     * @param domain where an instance without a key is born; a key decides that itself
     */
    public <A> CompletableFuture<Id<A>> trySpawn(Object birth, int domain, Duration timeout) {
        return birth instanceof KeyedSpawning ? asks.spawn(limits.apply(birth), Envelope.TRY_SPAWN, timeout)
                : asks.spawnIn(domain, limits.apply(birth), timeout);
    }

    /** Tells from now on whether all other domains have received all messages that this one has sent so far. */
    public BooleanSupplier arrival() {
        List<BooleanSupplier> each =
                domains().stream().filter(other -> other != domain()).map(host.arrival()::apply).toList();
        return () -> each.stream().allMatch(BooleanSupplier::getAsBoolean);
    }

    /** Resolves the panics of this domain. */
    public PanicResolver resolver() {
        return resolver;
    }

    /** The parked messages of all domains. */
    public ParkedMessages parked() {
        return parked;
    }
}
