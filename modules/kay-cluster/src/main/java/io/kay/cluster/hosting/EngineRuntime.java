package io.kay.cluster.hosting;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

import org.jspecify.annotations.Nullable;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMember;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.DomainFactory;
import io.kay.cluster.HostEntry;
import io.kay.cluster.Recovery;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.transport.Links;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.Fence;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.save.Snapshots;
import io.kay.link.DomainIdentity;

/** Real directories, systems and links. */
final class EngineRuntime implements DomainRuntime {

    private final ClusterSettings settings;
    private final ClusterMember member;
    private final DomainDirectories directories;
    private final Links links;
    private final DomainFactory factory;
    private final Duration drainTimeout;
    private final Runnable wake;
    private final RunningSystems running = new RunningSystems();
    /** By number, also those that have not started. */
    private final Map<Integer, HostedDomain> built = new ConcurrentHashMap<>();

    /**
     * Builds nothing yet.
     *
     * @param wake asks for a step of the host
     */
    EngineRuntime(ClusterSettings settings, ClusterMember member, DomainDirectories directories, Links links,
            DomainFactory factory, Duration drainTimeout, Runnable wake) {
        this.settings = settings;
        this.member = member;
        this.directories = directories;
        this.links = links;
        this.factory = factory;
        this.drainTimeout = drainTimeout;
        this.wake = wake;
    }

    /** Any thread. */
    RunningSystems running() {
        return running;
    }

    /** The systems that have not ended. Any thread. */
    List<Engine> built() {
        return built.values().stream().map(HostedDomain::engine).toList();
    }

    Engine built(int domain) {
        return Objects.requireNonNull(built.get(domain)).engine();
    }

    /** Lets go of the systems that have stopped, and tells the listeners. */
    void sweep() {
        running.removeStopped();
        built.values().removeIf(HostedDomain::hasEnded);
    }

    @Override
    public void follow(ClusterTable table) {
        built.values().forEach(domain -> domain.meet(table)); // first, so that they can answer all that arrives
        links.update(table.topology());
    }

    @Override
    public void verify(ClusterDomain domain, ClusterTable table) {
        directories.check(domain, table);
    }

    @Override
    public Optional<String> lockHolder(int domain) {
        return directories.of(domain)
                .filter(_ -> directories.readAhead(domain))
                .map(Path::toAbsolutePath)
                .map(path -> path + " is locked by another system" + SnapshotDirectory.lockOwner(path));
    }

    @Override
    public void depose(int domain, int epoch) {
        directories.of(domain).ifPresent(directory -> Fence.depose(Disk.REAL, directory, epoch));
    }

    @Override
    public void forget(int domain) {
        directories.forget(domain);
    }

    @Override
    public DomainEngine build(ClusterDomain domain, int incarnation, ClusterTable table) {
        int number = domain.number();
        Map<String, Integer> numbers = new TreeMap<>(table.numbers().types());
        numbers.putAll(table.numbers().traits());
        directories.label(number, table);
        directories.rollBackIfAgreed(number, member);
        Engine engine = factory.build(new DomainIdentity(number, incarnation,
                ThreadLocalRandom.current().nextLong(), numbers, directories.read(number)), directories.of(number));
        try {
            requireRecoverable(engine, domain);
            directories.fenced(number, fence(engine, domain));
            HostedDomain hosted =
                    new HostedDomain(engine, links, member, drainTimeout, wake, () -> running.add(engine));
            built.put(number, hosted);
            return hosted;
        } catch (RuntimeException e) { // the factory has ignored the identity or the recovery
            engine.stop(Duration.ZERO);
            throw e;
        }
    }

    private void requireRecoverable(Engine engine, ClusterDomain domain) {
        if (settings.recovery() == Recovery.CLUSTER) {
            engine.endpoint().obstacleToClusterRecovery().ifPresent(obstacle -> {
                throw new ClusterException("Domain " + domain.number() + " cannot start. " + obstacle);
            });
        }
    }

    /** Returns the path through the system's fence, null if it gets none. */
    private @Nullable Path fence(Engine engine, ClusterDomain domain) {
        Snapshots snapshots = engine.snapshots().orElse(null);
        if (snapshots == null || !settings.failover()) {
            return null;
        }
        return engine.endpoint()
                .fence(() -> snapshots
                        .fence(domain.isRunning() ? domain.epoch() : domain.runBy(settings.machine()).epoch()));
    }

    @Override
    public Optional<HostEntry.Stored> record(int domain, ClusterTable table) {
        built(domain).snapshots().ifPresent(Snapshots::requireLock);
        return directories.record(domain, table);
    }

    @Override
    public StateMark mark(int domain) {
        return directories.mark(domain);
    }

    @Override
    public String notShared(ClusterDomain domain) {
        return directories.notShared(domain);
    }
}
