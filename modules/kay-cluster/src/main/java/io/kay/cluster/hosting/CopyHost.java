package io.kay.cluster.hosting;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;

import org.jspecify.annotations.Nullable;

import io.kay.cluster.AgreedNumbers;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterMember;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.Consensus;
import io.kay.cluster.Discovery;
import io.kay.cluster.DomainListener;
import io.kay.cluster.FixedDomains;
import io.kay.cluster.LocalConsensus;
import io.kay.cluster.PodEntry;
import io.kay.cluster.Recovery;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Copies;
import io.kay.engine.Engine;
import io.kay.engine.Front;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.memory.MemoryBudget;
import io.kay.internal.route.Fronts;
import io.kay.internal.route.GuestType;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.link.DomainIdentity;
import io.kay.link.LinkView;

/**
 * Opens all domains of a {@link StateCopy} in one process, read-only. To the application it looks like the only pod of a cluster, but
 * it agrees only with itself, and has no port.
 */
public final class CopyHost implements Host {

    /** The name of its machine. */
    public static final String MACHINE = "read-only";

    private static final long INCARNATION = 1;

    private final ClusterMember member;
    private final FixedDomains domains;
    private final Front front;
    /** The domains and the front, by number. */
    private final Map<Integer, Engine> systems = new ConcurrentHashMap<>();
    private final RunningSystems running = new RunningSystems();

    /** Restores all domains. */
    public CopyHost(StateCopy copy, Collection<GuestType> guestTypes, IntFunction<ActorSystemBuilder> builders) {
        ClusterSettings settings = new ClusterSettings(ClusterSettings.CLUSTER, MACHINE, List.of(MACHINE), "127.0.0.1",
                1, Discovery.seeds(List.of("127.0.0.1:2")),
                Optional.empty(), Path.of(""), ClusterSettings.JOIN_TIMEOUT, ClusterSettings.DETECTION,
                ClusterSettings.PATIENCE, true, Duration.ZERO, Recovery.DOMAIN);
        Consensus alone = new LocalConsensus(new LocalConsensus.Group(false), MACHINE, INCARNATION);
        domains = new FixedDomains(copy.domains().size(), copy, _ -> alone, builders);
        member = new ClusterMember(settings, INCARNATION, alone);
        try {
            AgreedNumbers names = MachineHost.names(builders.apply(0).actorTypes(), guestTypes);
            PodEntry.Enter entry = StoredLayout.entry(settings, INCARNATION, names, domains, ClusterTable.EMPTY);
            member.enter(() -> entry);
            member.up();
            takeAllDomains();
            MemoryBudget budget = new MemoryBudget(domains.count());
            copy.domains().forEach(number -> systems.put(number, budget.share().build(builder(number)::build)));
            Copies.settle(List.copyOf(systems.values()));
            int ofFront = member.table().pods().frontOf(MACHINE, INCARNATION).orElseThrow().number();
            front = budget.share().build(builder(ofFront).launcher()::buildFront);
            systems.values().forEach(front::add);
            front.joined(domains.count());
            systems.put(front.domain(), front);
            for (Engine system : systems.values()) {
                new Neighbours(system).follow(member.table());
                system.endpoint().calls().connect(new LocalCalls());
            }
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** The member is its own leader, whose thread assigns the domains. */
    private void takeAllDomains() {
        long begin = System.nanoTime();
        while (!member.domains().stream().allMatch(ClusterDomain::isRunning)) {
            if (System.nanoTime() - begin > ClusterSettings.JOIN_TIMEOUT.toNanos()) {
                throw new IllegalStateException("Not all domains of the copy were assigned: " + member.domains());
            }
            member.domains().stream().filter(domain -> domain.target().equals(MACHINE)).forEach(member::taken);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    private ActorSystemBuilder builder(int number) {
        Map<String, Integer> numbers = new TreeMap<>(member.table().numbers().types());
        numbers.putAll(member.table().numbers().traits());
        return domains.builders()
                .apply(number)
                .store(domains.store())
                .launcher(it -> it.defaultWorkers(1))
                .domain(new DomainIdentity(number, Fronts.isReserved(number) ? 1 : Integer.MAX_VALUE, 0, numbers));
    }

    @Override
    public void start() {
        systems.values().forEach(Engine::start);
        systems.values().stream().filter(system -> !system.equals(front)).forEach(running::add);
    }

    @Override
    public Optional<String> whyNotServing() {
        return front.whyNotServing();
    }

    @Override
    public void addDomainListener(DomainListener listener) {
        running.addListener(listener);
    }

    @Override
    public ClusterMember member() {
        return member;
    }

    @Override
    public Engine system() {
        return front;
    }

    @Override
    public List<LinkView> links() {
        return List.of();
    }

    @Override
    public List<Engine> systems() {
        return running.all();
    }

    @Override
    public void close() {
        systems.values().forEach(system -> system.stop(Duration.ZERO));
        member.close();
    }

    private final class LocalCalls implements DomainCalls.Carrier, DomainCalls.Locator {

        @Override
        public CompletableFuture<byte[]> call(int domain, String name, byte[] request, Duration timeout) {
            DomainCalls.Service service = front.endpoint().calls().serviceHere(domain, name);
            return service == null
                    ? CompletableFuture.failedFuture(new DomainCallException(DomainCallException.Reason.UNSUPPORTED,
                            "Domain " + domain + " does not offer " + name))
                    : CompletableFuture.completedFuture(request)
                            .thenComposeAsync(service::answer, Thread::startVirtualThread);
        }

        @Override
        public DomainCalls.Locator domains() {
            return this;
        }

        @Override
        public String machineOf(int domain) {
            return MACHINE;
        }

        @Override
        public @Nullable DomainCalls callsHere(int domain) {
            Engine system = systems.get(domain);
            return system == null ? null : system.endpoint().calls();
        }
    }
}
