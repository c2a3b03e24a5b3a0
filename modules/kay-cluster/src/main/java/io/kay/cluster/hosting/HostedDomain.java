package io.kay.cluster.hosting;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMember;
import io.kay.cluster.ClusterSnapshots;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.transport.Links;
import io.kay.engine.Engine;
import io.kay.internal.lifecycle.LifeCycle.Phase;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.storage.save.Snapshots;

/** The real system of a domain, and its connection to the others. */
final class HostedDomain implements DomainEngine {

    private final Engine engine;
    private final Links links;
    private final ClusterMember member;
    private final Duration patience;
    private final Runnable wake;
    private final Runnable onStart;
    /** Completes when the directory is unlocked, with whether the last snapshot is complete. */
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    /** Whether it may no longer be connected. Guarded by this. */
    private boolean disconnected;
    /** The other domains that it can reach. */
    private final Set<Integer> reached;
    private long metVersion;
    private long reachedVersion;
    /** Volatile: set by the thread that follows the table, read by the one that stops the system. */
    private volatile boolean isolated;
    /** By number: the incarnations in which the others run or will resume, so that each failure is told once. */
    private final Map<Integer, Integer> incarnations = new HashMap<>();
    /** In the last snapshot of the cluster. */
    private @Nullable SnapshotParticipant participant;

    /**
     * A domain that is built.
     *
     * @param patience how long it waits at its end until the others have confirmed its messages
     * @param wake asks for a step of the host
     * @param onStart runs when it has started, before the others reach it
     */
    HostedDomain(Engine engine, Links links, ClusterMember member, Duration patience, Runnable wake, Runnable onStart) {
        this.engine = engine;
        this.links = links;
        this.member = member;
        this.patience = patience;
        this.wake = wake;
        this.onStart = onStart;
        this.reached = new HashSet<>(engine.endpoint().others()); // a restored one knows those of its snapshot
        engine.endpoint().onStop(this::disconnect);
        engine.snapshots().ifPresent(snapshots -> {
            var _ = snapshots.closed().thenAccept(stopped::complete);
        });
        var _ = stopped.thenRun(wake);
    }

    Engine engine() {
        return engine;
    }

    @Override
    public void start(ClusterTable table) {
        reach(table);
        engine.start();
        onStart.run();
        synchronized (this) {
            if (!disconnected) {
                links.add(engine.streams());
            }
        }
    }

    @Override
    public void follow(ClusterTable table) {
        reach(table);
        participate(table.snapshots());
    }

    /** Lets it reach the domains of a table, and tells it which ones have failed. */
    void meet(ClusterTable table) {
        if (table.version() <= metVersion || isStopping()) {
            return;
        }
        metVersion = table.version();
        for (ClusterDomain domain : table.living()) {
            if (domain.number() != engine.domain()) {
                if (reached.add(domain.number())) {
                    engine.endpoint().add(domain.number());
                }
                if (hasFailed(domain)) {
                    engine.endpoint().interrupted(domain.number());
                }
            }
        }
    }

    /** Also tells it who shares the keys, and which domains have ended. */
    private void reach(ClusterTable table) {
        if (table.version() <= reachedVersion) {
            return;
        }
        reachedVersion = table.version();
        meet(table);
        LocalEndpoint endpoint = engine.endpoint();
        List<Integer> lost = table.domains()
                .values()
                .stream()
                .filter(domain -> domain.state() == ClusterDomain.State.LOST)
                .map(ClusterDomain::number)
                .toList();
        endpoint.shareKeys(table.keyShares(), lost); // before a domain that ended cannot be reached any longer
        reached.removeIf(number -> {
            ClusterDomain domain = table.domains().get(number);
            boolean ended = domain == null || domain.state() == ClusterDomain.State.LOST;
            if (ended) {
                endpoint.remove(number);
            }
            return ended;
        });
    }

    /** Tables may be skipped, so a failure shows in the incarnation rather than in a state. */
    private boolean hasFailed(ClusterDomain domain) {
        int next = domain.runBy(domain.owner()).incarnation();
        Integer known = incarnations.put(domain.number(), next);
        return next > (known == null ? domain.incarnation() : known);
    }

    /** Does its part of the snapshot that is under way, once it is started. */
    private void participate(ClusterSnapshots agreed) {
        if (participant != null) {
            participant.follow(agreed);
        }
        if (agreed.isUnderWay() && (participant == null || !agreed.isUnderWay(participant.number()))) {
            participant = new SnapshotParticipant(engine, links, member, agreed);
            participant.start();
        }
    }

    @Override
    public CompletableFuture<?> prepareMove() {
        CompletableFuture<?> prepared = engine.snapshots()
                .map(Snapshots::prepareLast)
                .orElseGet(() -> CompletableFuture.failedFuture(new ClusterException(
                        "Its system takes no snapshots. Let the DomainFactory use the directory that it is given")));
        var _ = prepared.whenComplete((_, _) -> wake.run());
        return prepared;
    }

    @Override
    public void stop(boolean moves) {
        if (participant != null) {
            participant.cancel();
        }
        if (moves) {
            engine.snapshots().ifPresent(Snapshots::requireLast);
        }
        var _ = engine.stopInBackground(moves ? patience : Duration.ZERO)
                .whenComplete((_, _) -> stopped.complete(false));
    }

    @Override
    public void isolate() {
        isolated = true;
        engine.tickers().abandon();
        stop(false);
    }

    @Override
    public boolean isStopping() {
        return engine.phase().compareTo(Phase.STOPPING) >= 0;
    }

    @Override
    public boolean hasStopped() {
        return stopped.isDone();
    }

    /** Whether it has also closed its companions and failed its open questions. */
    boolean hasEnded() {
        return hasStopped() && engine.stopInBackground(Duration.ZERO).isDone();
    }

    @Override
    public boolean isSaved() {
        return stopped.getNow(false);
    }

    /**
     * Its inboxes are drained. Lets what it has sent arrive, then disconnects it. If it saves its state, that contains what
     * unreachable machines have not confirmed: the last machine of a cluster that ends would wait for the others in vain.
     * The thread that stops the system.
     */
    private void disconnect() {
        synchronized (this) {
            disconnected = true;
        }
        wake.run();
        boolean saved = engine.snapshots().filter(Snapshots::keepsUnconfirmedFrames).isPresent();
        try {
            var _ = links.drain(engine.domain(), isolated ? Duration.ZERO : patience, !saved);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        links.remove(engine.domain());
    }
}
