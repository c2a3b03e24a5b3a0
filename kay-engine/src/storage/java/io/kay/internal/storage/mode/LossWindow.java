package io.kay.internal.storage.mode;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystem;
import io.kay.internal.commit.Commits;
import io.kay.internal.door.OutputGate;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.TimeSource;

/**
 * Bounds what a crash loses when callers are acknowledged before their commit. The window is open while the durable state
 * is at most two intervals behind: one until a commit begins, and one for that commit. Each caller reads the time itself,
 * so the window also closes if the thread that commits hangs, or the process stood still. Any thread.
 *
 * <p>The durable state is behind since the oldest change that it lacks. Where another process may have taken the domain
 * over, it is behind since the cut of the last durable commit, whose fence was the last proof of ownership.
 */
public final class LossWindow implements Commits.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(ActorSystem.class);

    private final Commits commits;
    private final OutputGate gate;
    private final TimeSource time;
    private final Duration interval;
    private final long limitNanos;
    private final BooleanSupplier safe;

    /** When the commits that are not durable got their first changes, in order. Guarded by this. */
    private final Deque<Moment> changes = new ArrayDeque<>();
    /** Volatile, as are the next two: written under this, read by callers without a lock. */
    private volatile @Nullable Moment oldestChange;
    private volatile @Nullable Moment durableCut;
    /** The last commit for which a caller was acknowledged early. */
    private volatile long acknowledged;
    /** Guarded by this. */
    private @Nullable Moment lastCut;

    private record Moment(long commit, long nanos) {}

    private LossWindow(Commits commits, OutputGate gate, TimeSource time, Duration interval, BooleanSupplier safe) {
        this.commits = commits;
        this.gate = gate;
        this.time = time;
        this.interval = interval;
        this.limitNanos = 2 * Durations.nanos(interval);
        this.safe = safe;
    }

    /**
     * Has a commit begin within an interval of each change, and returns the window that follows these commits.
     *
     * @param safe whether the system runs, so that another commit will be tried, and the ids that it gives out are
     *     reserved on disk
     */
    public static LossWindow of(Commits commits, OutputGate gate, TimeSource time, Duration interval,
            BooleanSupplier safe) {
        LossWindow window = new LossWindow(commits, gate, time, interval, safe);
        commits.beginWithin(interval);
        commits.listen(window);
        return window;
    }

    Duration interval() {
        return interval;
    }

    /** Whether a caller may be acknowledged although this commit is not durable. If so, that commit follows in time. */
    boolean admits(long commit) {
        if (commit <= commits.durable() || !isOpen()) {
            return false;
        }
        if (commit > acknowledged) {
            acknowledge(commit);
        }
        return true;
    }

    /** Asks for a commit. A read would not, as it only confirms the claim, and the window would stay closed. */
    void reopenBy(long commit) {
        commits.want(commit);
    }

    private boolean isOpen() {
        Moment owned = durableCut;
        // The first commit of a run is a snapshot, which may take much longer than an interval.
        if (owned == null || commits.isRefusing() || commits.end() != null || !safe.getAsBoolean()) {
            return false;
        }
        Moment since = gate.fencesReads() ? owned : oldestChange;
        return since == null || time.nanoTime() - since.nanos <= limitNanos;
    }

    private synchronized void acknowledge(long commit) {
        if (commit == commits.open()) {
            commits.changed(); // a fenced read changes nothing, and still needs the next proof of ownership
        }
        changed(commit); // the commits do not report a change whose flag was set during the cut before
        acknowledged = Math.max(acknowledged, commit);
    }

    @Override
    public synchronized void changed(long commit) {
        if (commit > commits.durable()) {
            changes.add(new Moment(commit, time.nanoTime()));
            oldestChange = changes.peek();
        }
    }

    @Override
    public synchronized void cut(long commit) {
        lastCut = new Moment(commit, time.nanoTime());
    }

    @Override
    public synchronized void durable(long commit) {
        changes.removeIf(change -> change.commit <= commit);
        oldestChange = changes.peek();
        if (lastCut != null && lastCut.commit == commit) { // else a later cut is about to be published
            durableCut = lastCut;
        }
    }

    @Override
    public void ended(RuntimeException reason) {
        if (acknowledged > commits.durable()) {
            LOG.error("Commits have ended before the last acknowledged calls were durable, so the next start may lack"
                    + " them, as after a crash (kay.commits.sync=interval): {}", reason.getMessage());
        }
    }
}
