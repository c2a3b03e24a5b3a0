package io.kay.cluster.hosting;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.kay.SnapshotException;
import io.kay.cluster.ClusterEntry;
import io.kay.cluster.ClusterEntry.SnapshotFailed;
import io.kay.cluster.ClusterEntry.SnapshotStep;
import io.kay.cluster.ClusterMember;
import io.kay.cluster.ClusterSnapshot;
import io.kay.cluster.ClusterSnapshot.Part;
import io.kay.cluster.ClusterSnapshot.Step;
import io.kay.cluster.ClusterSnapshots;
import io.kay.cluster.transport.Links;
import io.kay.engine.Engine;
import io.kay.internal.storage.image.AtCut;

/**
 * What one domain does for one {@link ClusterSnapshot}. It holds its streams from before its cut until all domains have made
 * theirs: blocking coordinated checkpointing (Koo and Toueg, 1987). If it stops waiting, it never reports its snapshot as saved,
 * so the attempt cannot complete. That snapshot is then an ordinary one.
 */
final class SnapshotParticipant implements AtCut {

    /** How long it waits for the earlier snapshots of others. It takes none of its own meanwhile. */
    private static final long READY_SECONDS = 20;
    /** How long it holds its streams. */
    private static final long CUT_SECONDS = 5;

    private final Engine engine;
    private final Links links;
    private final ClusterMember member;
    private final long number;
    /** Its own snapshot in the newest complete one of the cluster. */
    private final long previous;

    private final CompletableFuture<Step> allReady = new CompletableFuture<>();
    private final CompletableFuture<Long> cut = new CompletableFuture<>();
    private final CompletableFuture<Step> allCut = new CompletableFuture<>();
    private final CompletableFuture<Long> saved = new CompletableFuture<>();

    SnapshotParticipant(Engine engine, Links links, ClusterMember member, ClusterSnapshots begun) {
        this.engine = engine;
        this.links = links;
        this.member = member;
        this.number = begun.attempt().number();
        this.previous = begun.complete().snapshotOf(engine.domain());
    }

    // The thread that follows the table

    long number() {
        return number;
    }

    void start() {
        // All workers wait for the thread that cuts, and the application may occupy the common pool and all
        // carriers of virtual threads.
        var _ = cut.thenRunAsync(() -> report(Step.CUT, 0),
                Thread.ofPlatform().daemon().name("kay-cluster-cut")::start);
        var _ = saved.thenAcceptBoth(allCut, (snapshot, _) -> report(Step.SAVED, snapshot));
        CompletableFuture<?> taken = engine.snapshots()
                .map(snapshots -> snapshots.take(this))
                .orElseGet(() -> CompletableFuture.failedFuture(new SnapshotException("it has no snapshot directory")));
        for (CompletableFuture<?> stage : List.of(allReady, allCut, saved, taken)) {
            var _ = stage.whenComplete((_, failure) -> {
                if (failure != null && !stage.isCancelled()) {
                    fail(failure instanceof TimeoutException ? "it waited too long for the others"
                            : String.valueOf(failure.getMessage()));
                }
            });
        }
    }

    void follow(ClusterSnapshots agreed) {
        if (!agreed.isUnderWay(number)) {
            cancel();
        } else if (agreed.attempt().hasReached(Step.CUT)) {
            allCut.complete(Step.CUT);
        } else if (agreed.attempt().hasReached(Step.READY)) {
            allReady.complete(Step.READY);
        }
    }

    /** Stops waiting for the others, which would delay the domain's next snapshot. */
    void cancel() {
        allReady.cancel(false);
        allCut.cancel(false);
    }

    // The thread that takes the snapshot

    @Override
    public void prepare() {
        report(Step.READY, 0);
        if (allReady.orTimeout(READY_SECONDS, TimeUnit.SECONDS).handle((_, failure) -> failure == null).join()) {
            Runnable release = links.hold(engine.streams());
            var _ = allCut.orTimeout(CUT_SECONDS, TimeUnit.SECONDS).whenComplete((_, _) -> release.run());
        } else {
            allCut.cancel(false);
        }
    }

    @Override
    public void cut(long snapshot) {
        cut.complete(snapshot);
    }

    @Override
    public void complete(long snapshot) {
        try {
            engine.snapshots().orElseThrow().pin(Set.copyOf(List.of(previous, snapshot)));
            saved.complete(snapshot);
        } catch (SnapshotException e) {
            saved.completeExceptionally(e);
        }
    }

    // Any thread

    private void report(Step step, long snapshot) {
        propose(new SnapshotStep(number, engine.domain(), new Part(step, snapshot)));
    }

    private void fail(String reason) {
        propose(new SnapshotFailed(number, "Domain " + engine.domain() + " gave up: " + reason));
    }

    private void propose(ClusterEntry entry) {
        if (member.snapshots().isUnderWay(number)) {
            var _ = member.propose(entry);
        }
    }
}
