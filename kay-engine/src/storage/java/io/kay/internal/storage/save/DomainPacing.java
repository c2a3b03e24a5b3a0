package io.kay.internal.storage.save;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.save.SnapshotPace.Urgency;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/**
 * One domain's part in the {@link Pacer} of its process. It reports the domain's load, knows who waits for its snapshots,
 * and gives each piece of work on the snapshot thread its pace.
 */
final class DomainPacing {

    private final Pacer pacer;
    private final boolean neverRests;
    private final LifeCycle lifeCycle;
    private final Partitions partitions;
    private final Supplier<@Nullable Committer> committer;
    private final Pacer.Load load = new Pacer.Load(this::calls, () -> ofCommits(Committer::writtenBytes),
            () -> ofCommits(Committer::slowCommits));
    /** How many wait for all that the snapshot thread has been given so far, such as a move. */
    private final AtomicInteger waiters = new AtomicInteger();
    /** How long the work since the beginning of the last snapshot has rested, without the work that is under way. */
    private final AtomicLong restedNanos = new AtomicLong();
    /** Volatile: written by the snapshot thread, read by any. */
    private volatile @Nullable SnapshotPace current;
    /** Only for the snapshot thread. */
    private @Nullable SnapshotJob copying;

    /** @param pacer null if snapshots never rest */
    DomainPacing(@Nullable Pacer pacer, LifeCycle lifeCycle, Partitions partitions,
            Supplier<@Nullable Committer> committer) {
        this.pacer = Objects.requireNonNullElseGet(pacer, Pacer::new);
        this.neverRests = pacer == null;
        this.lifeCycle = lifeCycle;
        this.partitions = partitions;
        this.committer = committer;
    }

    // Any thread

    /** From now until {@link #close}, the snapshots of all domains leave time for the calls of this one. */
    void open() {
        pacer.add(load);
    }

    void close() {
        pacer.remove(load);
    }

    /** These reads race with the owners. A late value only changes the pace. */
    private long calls() {
        long sum = 0;
        for (Partition partition : partitions.all()) {
            sum += partition.turn().counters().handled;
        }
        return sum;
    }

    private long ofCommits(ToLongFunction<Committer> count) {
        Committer commits = committer.get();
        return commits == null ? 0 : count.applyAsLong(commits);
    }

    <T> CompletableFuture<T> hurryUntil(CompletableFuture<T> done) {
        waiters.incrementAndGet();
        var _ = done.whenComplete((_, _) -> waiters.decrementAndGet());
        return done;
    }

    /**
     * Whether a start, a stop, a move or the commits wait. Whoever has asked for a snapshot does not count: that may be a
     * schedule, and should not delay all other callers.
     */
    boolean isAwaited() {
        Committer commits = committer.get();
        return neverRests || lifeCycle.phase() != LifeCycle.Phase.RUNNING || waiters.get() > 0
                || (commits != null && commits.needsSnapshotSoon());
    }

    Optional<SnapshotProgress> progress() {
        return Optional.ofNullable(current).map(SnapshotPace::progress);
    }

    Duration rested() {
        SnapshotPace pace = current;
        return Duration.ofNanos(restedNanos.get() + (pace == null ? 0 : pace.restedNanos()));
    }

    // The snapshot thread

    <T> T paced(Function<SnapshotPace, T> work) {
        SnapshotPace pace = new SnapshotPace(pacer, this::urgency);
        current = pace;
        try (pace) {
            return work.apply(pace);
        } finally {
            restedNanos.addAndGet(pace.restedNanos());
            current = null;
        }
    }

    /** Runs a removal that is no part of a snapshot. */
    void remove(Consumer<Pace> removal) {
        var _ = paced(pace -> {
            pace.begin(SnapshotProgress.Phase.REMOVING);
            removal.accept(pace);
            return true;
        });
    }

    /** Lets the writes to the chunks of a job press the pace; null once it has no more to copy. */
    void follow(@Nullable SnapshotJob job) {
        copying = job;
    }

    /** The work under way has become the last snapshot, so earlier rests no longer add to its age. */
    void forgetEarlierRests() {
        restedNanos.set(0);
    }

    private Urgency urgency() {
        if (isAwaited()) {
            return Urgency.URGENT;
        }
        return copying == null ? Urgency.NONE : copying.urgency();
    }
}
