package io.kay.cluster;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.engine.Engine;
import io.kay.ingress.DomainGate;
import io.kay.link.Links;

/** A domain that this machine runs. Only the thread that follows the table uses it, unless a method says otherwise. */
final class HostedDomain {

    private final Engine engine;
    private final Links links;
    private final Duration patience;
    /** The other domains that it can reach. */
    private final Set<Integer> reached;
    /** Volatile: set by the thread that follows the table, read by the one that stops the system. */
    private volatile boolean isolated;
    /** The epochs at which others failed, so that each failure is told once. */
    private final Set<ClusterDomain> crashed = new HashSet<>();
    /** In the last snapshot of the cluster. */
    private @Nullable SnapshotParticipant participant;

    /**
     * A domain that is built.
     *
     * @param patience how long it waits at its end until the others have confirmed its messages
     */
    HostedDomain(Engine engine, Links links, Duration patience) {
        this.engine = engine;
        this.links = links;
        this.patience = patience;
        this.reached = new HashSet<>(engine.gate().others()); // a restored one knows those of its snapshot
        engine.gate().onStop(this::disconnect);
    }

    Engine engine() {
        return engine;
    }

    /** Lets it reach the domains of a table, and tells it which ones failed or ended. */
    void follow(ClusterTable table) {
        DomainGate gate = engine.gate();
        Set<Integer> living = new HashSet<>();
        for (ClusterDomain domain : table.domains().values()) {
            if (domain.state() != ClusterDomain.State.LOST && domain.number() != engine.domain()) {
                living.add(domain.number());
                if (reached.add(domain.number())) {
                    gate.add(domain.number());
                }
                if (domain.state() == ClusterDomain.State.CRASHED && crashed.add(domain)) {
                    gate.interrupted(domain.number());
                }
            }
        }
        gate.shareKeys(KeyShares.of(table)); // before a domain that ended cannot be reached any longer
        reached.removeIf(number -> {
            boolean ended = !living.contains(number);
            if (ended) {
                gate.remove(number);
            }
            return ended;
        });
    }

    /** Does its part of the snapshot that is under way, once it is started. */
    void participate(ClusterSnapshots agreed, ClusterMember member) {
        if (participant != null) {
            participant.follow(agreed);
        }
        if (agreed.isUnderWay() && !isolated && (participant == null || !agreed.isUnderWay(participant.number()))) {
            participant = new SnapshotParticipant(engine, links, member, agreed);
            participant.start();
        }
    }

    /** Starts it and connects it to the others. */
    void start() {
        engine.start();
        links.add(engine.streams());
    }

    /** Stops it at once, as the others no longer hear this machine. It keeps what they have not confirmed. */
    void isolate() {
        isolated = true;
        engine.stop(Duration.ZERO);
    }

    /**
     * Its inboxes are drained. Lets what it has sent arrive, then disconnects it. If it saves its state, that contains what
     * unreachable machines have not confirmed: the last machine of a cluster that ends would wait for the others in vain.
     * The thread that stops the system.
     */
    private void disconnect() {
        boolean saved = engine.snapshots().filter(snapshots -> snapshots.savesAtEnd()).isPresent();
        try {
            var _ = links.drain(engine.domain(), isolated ? Duration.ZERO : patience, !saved);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        links.remove(engine.domain());
    }
}
