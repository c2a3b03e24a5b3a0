package io.kay.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.rehearsal.MoveRehearsal;
import io.kay.dispatch.ActorTypeDefinition;
import io.kay.engine.Engine;
import io.kay.inbox.BlockPool;
import io.kay.link.DomainIdentity;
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

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    /** Before the first cluster. */
    private static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");
    private static final int LINK_BLOCK_BYTES = 64 << 10;
    private static final long RETRY_MILLIS = 10;

    private final ClusterSettings settings;
    private final ClusterMember member;
    private final ChunkStorage memory;
    private final Links links;
    private final DomainHost host;
    private final Engine system;
    /** Follows the table. */
    private final ExecutorService follower = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("kay-cluster-domains").factory());
    private final boolean keepsState;
    private volatile ClusterTable newest; // written by the cluster's thread, read by the one that follows it
    private boolean started;
    private boolean closed;

    private ClusteredSystem(ClusterSettings settings, ClusterMember member, ChunkStorage memory, Links links,
            DomainHost host, Engine system, boolean keepsState) {
        this.settings = settings;
        this.member = member;
        this.memory = memory;
        this.links = links;
        this.host = host;
        this.system = system;
        this.keepsState = keepsState;
        this.newest = member.table();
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
        DomainDirectories directories = new DomainDirectories(directory.orElse(null));
        long incarnation = ThreadLocalRandom.current().nextLong();
        ChunkStorage memory = new ChunkStorage(ChunkStorage.CHUNK_BYTES);
        Links links = links(settings, messages(types, guestTypes), incarnation, memory);
        ClusterMember member = new ClusterMember(settings, incarnation);
        CompletableFuture<Void> rehearsal = // while this thread waits for the other machines
                settings.failover() ? MoveRehearsal.begin() : CompletableFuture.completedFuture(null);
        boolean joined = false;
        try {
            ClusterDomain home =
                    member.join(
                            luggage(types, guestTypes, directories.find(settings.machine()), directory.isPresent()));
            rehearsal.join();
            DomainHost host = new DomainHost(settings.machine(),
                    domain -> build(domain, member, directories, factory), directories, member, links, drainTimeout);
            Engine system = home.owner().equals(settings.machine()) && home.isRunning()
                    ? build(home, member, directories, factory)
                    : awaitHome(home.number(), settings, member, host);
            joined = true;
            return new ClusteredSystem(settings, member, memory, links, host, system, directory.isPresent());
        } finally {
            if (!joined) {
                member.close();
                links.close();
                memory.close();
            }
        }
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
            memory.close();
            throw new ClusterException(ClusterException.Reason.ADDRESS, "No links can be accepted at " + address + ": "
                    + e.getMessage()
                    + ". Set kay.cluster.host to an address of this machine, and kay.cluster.port to a free port", e);
        }
    }

    private static ClusterMember.Luggage luggage(Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Optional<StoredDomain> stored, boolean keepsState) {
        Map<String, Integer> typeNumbers = new TreeMap<>();
        Map<String, Integer> traitNumbers = new TreeMap<>();
        types.forEach(type -> {
            typeNumbers.put(type.name(), AgreedNumbers.ANY);
            type.traits().forEach(trait -> traitNumbers.put(trait.getName(), AgreedNumbers.ANY));
        });
        guestTypes.forEach(type -> traitNumbers.put(type.type().getName(), AgreedNumbers.ANY));
        stored.ifPresent(domain -> {
            typeNumbers.putAll(domain.numbers().types());
            traitNumbers.putAll(domain.numbers().traits());
        });
        return new ClusterMember.Luggage(new AgreedNumbers(typeNumbers, traitNumbers),
                stored.map(StoredDomain::number).orElse(keepsState ? ClusterEntry.NO_DOMAIN : ClusterEntry.NO_STATE),
                stored.map(domain -> Math.max(domain.incarnation(), secondsSinceBeginning())).orElse(0));
    }

    /**
     * Higher than any incarnation since it last began here: if the cluster has forgotten the domain, nobody else knows how
     * often it has crashed.
     */
    private static int secondsSinceBeginning() {
        return Math.toIntExact(Instant.now().getEpochSecond() - BEGINNING.getEpochSecond());
    }

    private static Engine build(ClusterDomain domain, ClusterMember member, DomainDirectories directories,
            DomainFactory factory) {
        AgreedNumbers agreed = member.table().numbers();
        Map<String, Integer> numbers = new TreeMap<>(agreed.types());
        numbers.putAll(agreed.traits());
        if (domain.isRunning()) {
            directories.begin(new StoredDomain(domain.number(), domain.home(), domain.incarnation(), agreed));
        }
        directories.rollBackIfAgreed(domain.number(), member);
        int incarnation = domain.incarnation() + (domain.state() == ClusterDomain.State.RECOVERING ? 1 : 0);
        return factory.build(
                new DomainIdentity(domain.number(), incarnation, ThreadLocalRandom.current().nextLong(), numbers,
                        directories.read(domain.number())),
                directories.of(domain.number()));
    }

    /** Another machine has run the domain meanwhile. The leader gives it back. */
    private static Engine awaitHome(int domain, ClusterSettings settings, ClusterMember member, DomainHost host) {
        long deadline = System.nanoTime() + settings.joinTimeout().toNanos();
        member.up();
        LOG.info("{} waits for its domain {}, which another machine runs", settings.machine(), domain);
        while (System.nanoTime() - deadline < 0) {
            ClusterDomain now = member.table().domains().get(domain);
            Optional<Engine> resumed = now != null && host.isOurs(now) ? host.resume(now) : Optional.empty();
            if (resumed.isPresent()) {
                return resumed.get();
            }
            if (member.self().unfit().contains(domain)) {
                throw new ClusterException("Domain " + domain + " cannot resume on " + settings.machine()
                        + "; the error before this one tells why. It stays where it runs");
            }
            pause(settings);
        }
        throw new ClusterException("Domain " + domain + " did not come back to " + settings.machine() + " within "
                + settings.joinTimeout() + "; it is " + member.table().domains().get(domain)
                + ". Set a longer kay.cluster.join-timeout");
    }

    /** Starts the system and lets the others reach it. Does nothing if it was started before. */
    public synchronized void start() {
        if (started || closed) {
            return;
        }
        started = true;
        awaitOthers();
        member.up();
        newest = member.table();
        host.start(system, newest);
        member.addListener(new Cluster.Listener() {

            @Override
            public void changed(ClusterTable table) {
                newest = table;
                execute(ClusteredSystem.this::follow);
            }

            @Override
            public void removed(String reason) {
                LOG.error("{}. Its actors stop now", reason);
                execute(() -> host.running().values().forEach(HostedDomain::isolate));
            }
        });
    }

    /**
     * When a cluster begins, lets all voters join before the first handler runs, so that they share the keys of instances
     * evenly. They are about to do so, as none of them could join alone.
     */
    private void awaitOthers() {
        long deadline = System.nanoTime() + settings.detection().toNanos();
        while (KeyShares.of(member.table()).isEmpty()
                && !member.table().machines().keySet().containsAll(settings.voters())
                && System.nanoTime() - deadline < 0) {
            pause(settings);
        }
    }

    private static void pause(ClusterSettings settings) {
        try {
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("Interrupted while " + settings.machine() + " waited for the cluster", e);
        }
    }

    private void execute(Runnable task) {
        try {
            follower.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("{} has left the cluster", settings.machine(), e);
        }
    }

    private void follow() {
        ClusterTable table = newest;
        try {
            if (host.follow(table)) {
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
                execute(this::follow);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("{} could not follow version {} of the cluster's table", settings.machine(), table.version(), e);
        }
    }

    private void stopAll() {
        host.running().values().forEach(domain -> domain.engine().stop(Duration.ZERO));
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
        return host.running().values().stream().map(HostedDomain::engine).toList();
    }

    /**
     * Stops all domains of this machine and leaves the cluster. The others resume them if they reach their state. Stop the
     * {@link #system() system} first to choose how long its inboxes are drained. If a handler calls this, another thread
     * does it after the handler has returned.
     */
    @Override
    public void close() {
        Stream.concat(Stream.of(system), systems().stream())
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
        follower.shutdown();
        stopAll();
        system.close();
        member.close(keepsState);
        awaitFollower();
        stopAll();
        links.close();
        memory.close();
    }

    /** It may have been resuming a domain that another machine left. Without the cluster's answer it soon ends. */
    private void awaitFollower() {
        try {
            if (!follower.awaitTermination(settings.detection().toNanos(), TimeUnit.NANOSECONDS)) {
                LOG.warn("{} has left the cluster, but still resumes or stops a domain", settings.machine());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
