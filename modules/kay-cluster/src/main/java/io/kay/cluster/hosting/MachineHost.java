package io.kay.cluster.hosting;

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

import io.kay.cluster.AgreedNumbers;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.ClusterMember;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.DomainFactory;
import io.kay.cluster.DomainListener;
import io.kay.cluster.HostEntry;
import io.kay.cluster.consensus.NetworkConsensus;
import io.kay.cluster.rehearsal.MoveRehearsal;
import io.kay.cluster.transport.LinkSettings;
import io.kay.cluster.transport.Links;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.guard.Interrupts;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.lifecycle.LifeCycle.Phase;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.MemoryBudget;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.route.GuestType;
import io.kay.internal.route.HandlerLists;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.worker.SharedThreads;
import io.kay.link.LinkView;

/** Puts together the links, the membership and the domains of one machine, and ends them. Any thread. */
public final class MachineHost implements Host {

    /** Before the first cluster. */
    private static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");
    private static final int LINK_BLOCK_BYTES = 64 << 10;

    private final ClusterMember member;
    private final Links links;
    private final HostDriver driver;
    private final Engine system;
    /** How to end each part, the newest first. */
    private final Deque<Runnable> endings = new ArrayDeque<>();
    private boolean started;
    private boolean closed;

    public MachineHost(ClusterSettings settings, Collection<ActorTypeDefinition<?>> types,
            Collection<GuestType> guestTypes, Optional<Path> directory, Duration drainTimeout, DomainFactory factory,
            String acceptLoss) {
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
            SharedThreads threads = new SharedThreads();
            links = links(settings, messages(types, guestTypes), incarnation, memory, threads);
            threads.start("kay-link-here", Thread::new, 1);
            endings.push(links::close);
            NetworkConsensus consensus = new NetworkConsensus(settings, incarnation);
            member = new ClusterMember(settings, incarnation, consensus);
            endings.push(member::close); // a domain that is not released by then counts as crashed
            CompletableFuture<Void> rehearsal = // while this thread waits for the other machines
                    settings.failover() ? MoveRehearsal.begin() : CompletableFuture.completedFuture(null);
            endings.push(rehearsal::join);
            ClusterDomain home =
                    member.join(() -> importing.flatMap(first -> first.step(member.table())).orElseGet(arrival));
            rehearsal.join();
            DomainFactory budgeted = withinBudget(factory, memory);
            driver = new HostDriver(settings, incarnation, member, consensus.network(), home,
                    wake -> new EngineRuntime(settings, member, directories, links, budgeted, drainTimeout, wake));
            endings.push(driver::stop);
            system = driver.awaitHome();
        } catch (RuntimeException | Error e) {
            endAfter(e);
            throw e;
        }
    }

    /** A limit that is set was chosen for the machine's own domain, and a failover must still fit. */
    private static DomainFactory withinBudget(DomainFactory factory, ChunkStorage buffers) {
        MemoryBudget budget = new MemoryBudget(1);
        budget.count(buffers);
        budget.countSettingPerDomain();
        return (identity, state) -> budget.share().build(() -> factory.build(identity, state));
    }

    /** Those of the systems: their tags travel. */
    static MessageTypes messages(Collection<ActorTypeDefinition<?>> types, Collection<GuestType> guestTypes) {
        return new MessageTypes(Stream.concat(types.stream().flatMap(type -> type.handled().stream()),
                guestTypes.stream().flatMap(type -> type.messages().stream())).toList(), HandlerLists.withKeys(types));
    }

    static Links links(ClusterSettings settings, MessageTypes messages, long incarnation,
            ChunkStorage memory, SharedThreads threads) {
        InetSocketAddress address = new InetSocketAddress(settings.host(), settings.port());
        try {
            return new Links(new LinkSettings(settings.cluster(), settings.machine(), incarnation, address, messages,
                    new BlockPool(memory, LINK_BLOCK_BYTES), settings.tls()), threads);
        } catch (IOException e) {
            throw new ClusterException(ClusterException.Reason.ADDRESS, "No links can be accepted at " + address + ": "
                    + e.getMessage()
                    + ". Set kay.cluster.host to an address of this machine, and kay.cluster.port to a free port", e);
        }
    }

    static AgreedNumbers names(Collection<ActorTypeDefinition<?>> types, Collection<GuestType> guestTypes) {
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
    static int secondsSinceBeginning() {
        return Math.toIntExact(Instant.now().getEpochSecond() - BEGINNING.getEpochSecond());
    }

    @Override
    public synchronized void start() {
        if (started || closed) {
            return;
        }
        started = true;
        try {
            system.tickers().startWith(driver::start);
        } catch (RuntimeException | Error e) {
            endAfter(e);
            throw e;
        }
    }

    @Override
    public Optional<String> whyNotServing() {
        return driver.host()
                .whyNotServing()
                .or(system::whyNotServing)
                .or(() -> member.leader().isPresent() ? Optional.empty()
                        : whyCutOff(member.table(), member.voters(), links()));
    }

    /** Voters that it does not reach may be a majority, which removes it and goes on. Those that have left are none. */
    static Optional<String> whyCutOff(ClusterTable table, List<String> voters, List<LinkView> links) {
        List<String> unreached = links.stream()
                .filter(link -> !link.connected())
                .map(LinkView::machine)
                .filter(voters::contains)
                .filter(name -> Optional.ofNullable(table.machines().get(name))
                        .filter(other -> other.state() != ClusterMachine.State.LEAVING)
                        .isPresent())
                .toList();
        return 2 * unreached.size() <= voters.size() ? Optional.empty()
                : Optional.of("This machine does not reach the voters " + String.join(", ", unreached)
                        + ", which may go on without it. Check that they run, and the network");
    }

    /** After a move or a drain, a restart would give the machine a domain again, against the operator's order. */
    @Override
    public Optional<String> whyEnded() {
        return system.whyEnded().filter(_ -> system.phase() != Phase.STOPPED || driver.host().isAbandoned());
    }

    @Override
    public void addDomainListener(DomainListener listener) {
        driver.runtime().running().addListener(listener);
    }

    @Override
    public ClusterMember member() {
        return member;
    }

    @Override
    public Engine system() {
        return system;
    }

    @Override
    public List<LinkView> links() {
        return links.views();
    }

    @Override
    public List<Engine> systems() {
        return driver.runtime().running().all();
    }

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
        try {
            var _ = Interrupts.setAside(() -> {
                ending.run();
                return true;
            });
        } finally {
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
