package io.kay.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.kay.cluster.network.Network;
import io.kay.cluster.rehearsal.MoveRehearsal;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.engine.Engine;
import io.kay.file.Disk;
import io.kay.inbox.BlockPool;
import io.kay.link.LinkSettings;
import io.kay.link.LinkView;
import io.kay.link.Links;
import io.kay.message.MessageTypes;
import io.kay.route.GuestType;
import io.kay.route.KeySchema;
import io.kay.store.ChunkStorage;

/**
 * An actor system that is part of a cluster. Each machine has a domain of its own, whose system the application uses. A
 * machine may also run domains of others, as after a failure. Any thread.
 *
 * <pre>{@code
 * ClusteredSystem clustered = ClusteredSystem.join(settings, types, List.of(), Optional.empty(), patience, factory);
 * clustered.start();
 * clustered.system().send(clustered.system().all(Car.class), new Tick(1)); // reaches the cars of all machines
 * }</pre>
 */
public final class ClusteredSystem implements AutoCloseable {

    /** Before the first cluster. */
    private static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");
    private static final int LINK_BLOCK_BYTES = 64 << 10;

    private final ClusterSettings settings;
    private final ClusterMember member;
    private final Network network;
    private final Links links;
    private final HostDriver driver;
    private final Engine system;
    /** How to end each part, the newest first. */
    private final Deque<Runnable> endings = new ArrayDeque<>();
    private boolean started;
    private boolean closed;

    private ClusteredSystem(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Optional<Path> directory, Duration drainTimeout, DomainFactory factory,
            String acceptLoss) {
        this.settings = settings;
        DomainDirectories directories = new DomainDirectories(directory.orElse(null));
        long incarnation = ThreadLocalRandom.current().nextLong();
        AgreedNumbers declared = names(types, guestTypes);
        Optional<SingleSystemState> single =
                directory.map(root -> new SingleSystemState(root.toAbsolutePath(), declared, Disk.REAL));
        Optional<SingleSystemImport> importing = single.map(state -> new SingleSystemImport(state, settings));
        AgreedNumbers names = single.map(SingleSystemState::namesToJoin).orElse(declared);
        Supplier<HostEntry.Arrive> arrival =
                () -> directories.arrival(settings, incarnation, names, acceptLoss, secondsSinceBeginning());
        var _ = arrival.get(); // refuses the state of a newer version before anything is written
        try {
            ChunkStorage memory = new ChunkStorage(ChunkStorage.CHUNK_BYTES);
            endings.push(memory::close);
            links = links(settings, messages(types, guestTypes), incarnation, memory);
            endings.push(links::close);
            NetworkConsensus consensus = new NetworkConsensus(settings, incarnation);
            network = consensus.network();
            member = new ClusterMember(settings, incarnation, consensus);
            endings.push(member::close); // a domain that is not released by then counts as crashed
            CompletableFuture<Void> rehearsal = // while this thread waits for the other machines
                    settings.failover() ? MoveRehearsal.begin() : CompletableFuture.completedFuture(null);
            endings.push(rehearsal::join);
            ClusterDomain home = member.join(() -> importing.flatMap(first -> first.step(table())).orElseGet(arrival));
            rehearsal.join();
            driver = new HostDriver(settings, incarnation, member, network, home,
                    wake -> new EngineRuntime(member, directories, links, factory, drainTimeout, wake));
            endings.push(driver::stop);
            system = driver.awaitHome();
        } catch (RuntimeException | Error e) {
            endAfter(e);
            throw e;
        }
    }

    /**
     * Joins a cluster. Returns when this machine has its domain, whose handlers do not run before {@link #start}.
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
    public static ClusteredSystem join(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Optional<Path> directory, Duration drainTimeout, DomainFactory factory,
            String acceptLoss) {
        return new ClusteredSystem(settings, types, guestTypes, directory, drainTimeout, factory, acceptLoss);
    }

    /** Those of the systems: their tags travel. */
    private static MessageTypes messages(Collection<ActorTypeDefinition<?>> types, Collection<GuestType> guestTypes) {
        return new MessageTypes(Stream.concat(types.stream().flatMap(type -> type.handled().stream()),
                guestTypes.stream().flatMap(type -> type.messages().stream())).toList(), KeySchema.entries(types));
    }

    private static Links links(ClusterSettings settings, MessageTypes messages, long incarnation,
            ChunkStorage memory) {
        InetSocketAddress address = new InetSocketAddress(settings.host(), settings.port());
        try {
            return new Links(new LinkSettings(settings.cluster(), settings.machine(), incarnation, address, messages,
                    new BlockPool(memory, LINK_BLOCK_BYTES), settings.tls()));
        } catch (IOException e) {
            throw new ClusterException(ClusterException.Reason.ADDRESS, "No links can be accepted at " + address + ": "
                    + e.getMessage()
                    + ". Set kay.cluster.host to an address of this machine, and kay.cluster.port to a free port", e);
        }
    }

    private static AgreedNumbers names(Collection<ActorTypeDefinition<?>> types, Collection<GuestType> guestTypes) {
        Map<String, Integer> typeNumbers = new TreeMap<>();
        Map<String, Integer> traitNumbers = new TreeMap<>();
        types.forEach(type -> {
            typeNumbers.put(type.name(), AgreedNumbers.ANY);
            type.traits().forEach(trait -> traitNumbers.put(trait.getName(), AgreedNumbers.ANY));
        });
        guestTypes.forEach(type -> traitNumbers.put(type.type().getName(), AgreedNumbers.ANY));
        return new AgreedNumbers(typeNumbers, traitNumbers);
    }

    /**
     * Higher than any incarnation since it last began here: if the cluster has forgotten the domain, nobody else knows how
     * often it has crashed.
     */
    private static int secondsSinceBeginning() {
        return Math.toIntExact(Instant.now().getEpochSecond() - BEGINNING.getEpochSecond());
    }

    /**
     * Starts the system and lets the others reach it. Does nothing if it was started before. If it fails, this machine
     * has left the cluster, as by {@link #close}.
     *
     * @throws ClusterException if the cluster has removed the machine or cannot be reached
     */
    public synchronized void start() {
        if (started || closed) {
            return;
        }
        started = true;
        try {
            driver.start();
        } catch (RuntimeException | Error e) {
            endAfter(e);
            throw e;
        }
    }

    /**
     * Tells whether the application can use its {@link #system() system}. Never blocks.
     *
     * @return empty if it can, else the reason and the way out: the machine has not started, is drained, was removed or
     *     leaves, its consensus has failed, its own domain has moved, or the system was stopped
     */
    public Optional<String> whyNotServing() {
        return driver.host().whyNotServing();
    }

    /**
     * Adds a listener for the domains of this machine.
     *
     * @param listener is first told of those that run already
     */
    public void addDomainListener(DomainListener listener) {
        driver.runtime().running().addListener(listener);
    }

    /** {@return the newest table that this machine knows} */
    public ClusterTable table() {
        return member.table();
    }

    /** {@return what carries kay's own messages between machines; not for applications} */
    public Network network() {
        return network;
    }

    /** {@return the system of this machine's own domain} */
    public Engine system() {
        return system;
    }

    /** {@return the name of this machine} */
    public String machine() {
        return settings.machine();
    }

    /** {@return the machines and domains} */
    public Cluster cluster() {
        return member;
    }

    /** {@return the links to the other machines} */
    public List<LinkView> links() {
        return links.views();
    }

    /** {@return the systems of all domains that run on this machine} */
    public List<Engine> systems() {
        return driver.runtime().running().all();
    }

    /**
     * Stops all domains of this machine and leaves the cluster. The others resume them if they reach their state. Stop the
     * {@link #system() system} first to choose how long its inboxes are drained. If a handler calls this, another thread
     * does it after the handler has returned. A domain without a complete last snapshot resumes as after a crash.
     */
    @Override
    public void close() {
        driver.runtime()
                .built()
                .stream()
                .filter(Engine::isInHandler)
                .findFirst()
                .ifPresentOrElse(caller -> {
                    var _ = caller.stopInBackground(Duration.ZERO).whenComplete((_, _) -> end());
                }, this::end);
    }

    private synchronized void end() {
        if (closed) {
            return;
        }
        closed = true;
        endParts();
    }

    /** Ends all of them, even if one throws or the thread was interrupted. */
    private void endParts() {
        Runnable ending = endings.poll();
        if (ending == null) {
            return;
        }
        boolean interrupted = Thread.interrupted();
        try {
            ending.run();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
            endParts();
        }
    }

    private void endAfter(Throwable failure) {
        try {
            end();
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
    }
}
