package io.kay.cluster;

import java.lang.SuppressWarnings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

import io.kay.api.Internal;
import io.kay.cluster.hosting.CopyHost;
import io.kay.cluster.hosting.DeferredPodHost;
import io.kay.cluster.hosting.Host;
import io.kay.cluster.hosting.MachineHost;
import io.kay.cluster.hosting.PodHost;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.Incoming;
import io.kay.internal.link.stream.Location;
import io.kay.internal.route.GuestType;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.link.LinkView;

/**
 * An actor system that is part of a cluster. Each machine has a domain of its own, whose system the application uses. A
 * machine may also run domains of others, as after a failure. Any thread.
 *
 * <pre>{@code
 * ClusteredSystem clustered = ClusteredSystem.join(settings, List.of(Car.class), Optional.empty(), patience, factory, "");
 * clustered.start();
 * Actors<Car> cars = clustered.system().actors(Car.class);
 * cars.send(cars.all(), car -> car.tick(1)); // reaches the cars of all machines
 * }</pre>
 *
 * <p>{@code join} calls its factory for the machine's own domain, and for each one that the machine takes over. A
 * {@code join} or {@code start} that fails frees all ports and locks. One check belongs to the Spring integration, and
 * is not made here: a host that others can reach is accepted without TLS.
 *
 * <p>A domain counts as saved only if its last snapshot is complete and the cluster has heard so. If that snapshot
 * fails or is switched off, the domain counts as crashed, and with {@link Recovery#CLUSTER} all domains roll back.
 *
 * <h2>Calls on a pod</h2>
 *
 * <p>The {@code ActorSystem} of a pod is a front, which has no instances.
 *
 * <ul>
 * <li>{@code send}, {@code together}, and setting or cancelling a timer return when the recipient's domain has
 *     committed, even in {@code @PostConstruct}. After {@code kay.commits.timeout} they throw a
 *     {@code CommitException}, and may still take effect.
 * <li>{@code here}, {@code count()}, {@code inspect}, {@code timers()}, {@code pending()}, {@code panics()},
 *     {@code resume}, {@code snapshot()} and listeners cover this pod's domains. The numbers of a domain's panics begin
 *     at a million times the domain's number.
 * <li>{@code spawn} uses this pod's domains in turn. If the pod has none, it waits like {@code trySpawn}, and a refused
 *     birth gives {@code Id.none()}.
 * <li>A timer without a name outlives the pod, and follows the wall clock. So name the timers that each start sets. A
 *     timer to {@code here} is refused.
 * <li>{@code restored()} is empty only in the pod that finds all domains empty. Other pods may serve before that one
 *     has spawned the first instances.
 * <li>The bean {@code Inspector} counts nothing and reads no instances. Use the endpoint, or the inspectors of
 *     {@code ClusteredSystem.systems()}.
 * <li>While the database is away, a call that times out says so. After {@code kay.store.jdbc.timeout}, new calls and
 *     queries get a {@code CommitException} at once, open questions get one and may take effect, and messages from
 *     browsers are refused.
 * </ul>
 *
 * <h2>Without Spring</h2>
 *
 * <p>The factory builds a domain as {@code new ActorSystemBuilder().actorType(Car.class).domain(identity)} does, with
 * {@code snapshots(SnapshotSettings.in(directory))} to store it. For a failover, give all machines the same directory.
 * At the end, call {@code system().stop(timeout)} before {@code close()}, which does not drain the inboxes.
 */
public final class ClusteredSystem implements AutoCloseable {

    private final String machine;
    private final Host host;

    private ClusteredSystem(String machine, Host host) {
        this.machine = machine;
        this.host = host;
    }

    /**
     * Joins a cluster. Returns when this machine has its domain, whose handlers do not run before {@link #start}.
     *
     * @param settings how the machine takes part
     * @param types the classes of the application's actor types
     * @param directory where domains keep their state, empty if nowhere. If all machines reach it, they can resume each
     *     other's domains
     * @param drainTimeout how long a domain drains its inboxes before it moves
     * @param factory builds the systems of domains
     * @param acceptLoss the tokens that an earlier refusal names for {@code kay.cluster.accept-loss}, separated by
     *     commas; empty for none. Each accepts that one loss only
     * @return this machine's part of the cluster
     * @throws ClusterException if the cluster refuses the machine or cannot be reached
     */
    public static ClusteredSystem join(ClusterSettings settings, Collection<Class<?>> types, Optional<Path> directory,
            Duration drainTimeout, DomainFactory factory, String acceptLoss) {
        return join(settings, types.stream().<ActorTypeDefinition<?>>map(ActorTypeDefinitions::of).toList(), List.of(),
                directory, drainTimeout, factory, acceptLoss);
    }

    /**
     * Joins a cluster with the definitions of a builder, and with the types of pages.
     *
     * @param settings how the machine takes part
     * @param types the actor types of the application
     * @param guestTypes the actor types and traits whose instances live in pages of browsers
     * @param directory where domains keep their state, empty if nowhere. If all machines reach it, they can resume each
     *     other's domains
     * @param drainTimeout how long a domain drains its inboxes before it moves
     * @param factory builds the systems of domains
     * @return this machine's part of the cluster
     * @throws ClusterException if the cluster refuses the machine or cannot be reached
     */
    @Internal
    public static ClusteredSystem join(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Optional<Path> directory, Duration drainTimeout, DomainFactory factory) {
        return join(settings, types, guestTypes, directory, drainTimeout, factory, "");
    }

    /**
     * Joins a cluster although state is missing or older, for which an earlier attempt was refused.
     *
     * @param settings how the machine takes part
     * @param types the actor types of the application
     * @param guestTypes the actor types and traits whose instances live in pages of browsers
     * @param directory where domains keep their state, empty if nowhere
     * @param drainTimeout how long a domain drains its inboxes before it moves
     * @param factory builds the systems of domains
     * @param acceptLoss the tokens that the refusal names for {@code kay.cluster.accept-loss}, separated by commas; empty
     *     for none. Each accepts that one loss only
     * @return this machine's part of the cluster
     * @throws ClusterException if the cluster refuses the machine or cannot be reached
     */
    @Internal
    public static ClusteredSystem join(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Optional<Path> directory, Duration drainTimeout, DomainFactory factory,
            String acceptLoss) {
        return new ClusteredSystem(settings.machine(),
                new MachineHost(settings, types, guestTypes, directory, drainTimeout, factory, acceptLoss));
    }

    /**
     * Joins a cluster whose domains lie in a store. The {@link #system() system} is then a front: it has no instances,
     * and stays while domains come and go. It accepts messages when this returns.
     *
     * @param settings its voters, discovery, directory, failover and snapshots are not used
     * @param types those of the builders
     * @param guestTypes the types whose instances live in pages
     * @param drainTimeout how long a machine that leaves waits for others to take its domains
     * @param domains their number, store and builders
     * @return this machine
     * @throws ClusterException if the cluster refuses the machine or cannot be reached
     */
    @Internal
    public static ClusteredSystem join(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Duration drainTimeout, FixedDomains domains) {
        return new ClusteredSystem(settings.machine(),
                new PodHost(settings, types, guestTypes, drainTimeout, domains));
    }

    /**
     * As {@link #join(ClusterSettings, Collection, Collection, Duration, FixedDomains)}, but the machine joins only at
     * {@link #start}, or at the first call that needs the cluster. Until then the others do not know of it.
     *
     * @param settings its voters, discovery, directory, failover and snapshots are not used
     * @param types those of the builders
     * @param guestTypes the types whose instances live in pages
     * @param drainTimeout how long a machine that leaves waits for others to take its domains
     * @param domains their number, store and builders
     * @return this machine
     */
    @Internal
    public static ClusteredSystem joinLater(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Duration drainTimeout, FixedDomains domains) {
        return new ClusteredSystem(settings.machine(), new DeferredPodHost(settings.machine(), domains,
                () -> new PodHost(settings, types, guestTypes, drainTimeout, domains)));
    }

    /**
     * Runs an action once this machine has joined, without making it join.
     *
     * @param action runs at once if it has, else on the thread that joins
     */
    @Internal
    public void whenJoined(Runnable action) {
        host.whenJoined(action);
    }

    /** {@return whether the cluster has {@link FixedDomains}} */
    @Internal
    public boolean isPod() {
        return !(host instanceof MachineHost);
    }

    /**
     * Starts the system and lets the others reach it. Does nothing if it was started before. If it fails, this machine
     * has left the cluster, as by {@link #close}.
     *
     * @throws ClusterException if the cluster has removed the machine or cannot be reached
     */
    public void start() {
        host.start();
    }

    /**
     * Tells whether the application can use its {@link #system() system}. Never blocks.
     *
     * @return empty if it can, else the reason and the way out: the machine has not started, is drained, was removed or
     *     leaves, its consensus has failed, its own domain has moved or cannot save, the system was stopped, or the
     *     others may go on without it, as it is cut off from the database or the voters
     */
    public Optional<String> whyNotServing() {
        return host.whyNotServing();
    }

    /** {@return why this machine needs a restart to serve again; empty if it does not, or an operator has emptied it} */
    @Internal
    public Optional<String> whyEnded() {
        return host.whyEnded();
    }

    /** {@return the streams to this machine's domains that wait behind a message which its version cannot read} */
    @Internal
    public List<StreamId> streamsHeldUp() {
        Map<Integer, Location> senders = table().topology().domains();
        return systems().stream()
                .flatMap(system -> system.streams().incoming().stream())
                .filter(Incoming::awaitsOtherBuild)
                .map(Incoming::id)
                // A front that has ended never opens its stream again.
                .filter(id -> senders.containsKey(id.from()) && !senders.get(id.from()).machine().isEmpty())
                .toList();
    }

    /**
     * Adds a listener for the domains of this machine.
     *
     * @param listener is first told of those that run already
     */
    public void addDomainListener(DomainListener listener) {
        host.addDomainListener(listener);
    }

    /** {@return the newest table that this machine knows} */
    public ClusterTable table() {
        return host.member().table();
    }

    /** {@return the system of this machine's own domain, or its front} */
    public Engine system() {
        return host.system();
    }

    /** {@return the name of this machine} */
    public String machine() {
        return machine;
    }

    /** {@return the machines and domains} */
    public Cluster cluster() {
        return host.cluster();
    }

    /** {@return the links to the other machines} */
    public List<LinkView> links() {
        return host.links();
    }

    /** {@return the systems of all domains that run on this machine} */
    public List<Engine> systems() {
        return host.systems();
    }

    /**
     * Stops all domains of this machine and leaves the cluster. The others resume them if they reach their state. Stop the
     * {@link #system() system} first to choose how long its inboxes are drained. If a handler calls this, another thread
     * does it after the handler has returned. A domain without a complete last snapshot resumes as after a crash.
     */
    @Override
    public void close() {
        host.close();
    }

    /** Opens all domains of a copy read-only, without joining anybody. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public static ClusteredSystem ofCopy(StateCopy copy, Collection<GuestType> guestTypes,
            IntFunction<ActorSystemBuilder> builders) {
        return new ClusteredSystem(CopyHost.MACHINE, new CopyHost(copy, guestTypes, builders));
    }
}
