package io.kay.commit.run;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.CommitStatistics;
import io.kay.KayException;
import io.kay.SnapshotException;
import io.kay.commit.CommitOutput;
import io.kay.commit.CommitPart;
import io.kay.commit.Commits;
import io.kay.commit.log.CommitLog;
import io.kay.commit.log.CommitSink;
import io.kay.commit.log.RemoteLog;
import io.kay.directory.Persistence;
import io.kay.file.FileProblems;
import io.kay.file.SnapshotDirectory;
import io.kay.guard.Interrupts;
import io.kay.image.Cut;
import io.kay.image.LogPosition;
import io.kay.image.SnapshotCommit;
import io.kay.lifecycle.TimeSource;
import io.kay.remote.ClaimedDomain;
import io.kay.snapshot.SnapshotWriter;

/**
 * Makes the commits of one system, one at a time, in four steps: cut, write, flush, publish. Any thread.
 *
 * <p>Each commit builds on the one before, so none can be skipped. Where the log cannot take one, a snapshot stands for
 * it, and the log begins anew after that. The first commit of a run is such a snapshot, too. So a log always has the
 * layouts and message classes of its snapshot.
 */
public final class Committer {

    /** The delay while there is nothing to do. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(Committer.class);
    private static final long UNAWAITED_NANOS = 1_000_000_000;
    private static final long FIRST_RETRY_NANOS = 50_000_000;
    private static final long LONGEST_RETRY_NANOS = 2_000_000_000;
    private static final int MAX_BYTES =
            (int) Math.min(CommitLog.MAX_COMMIT_BYTES, Runtime.getRuntime().maxMemory() / 8);

    private final Commits commits;
    private final List<CommitPart> parts;
    private final Cut cut;
    private final TimeSource time;
    private final SnapshotDirectory directory;
    private final Duration patience;
    private final LogPosition position;
    private final Fallback snapshots;
    private final CommitSink log;
    /** Null if the state lies in the directory. */
    private final @Nullable ClaimedDomain claim;
    private final LogBudget budget;
    private final List<Runnable> fences = new CopyOnWriteArrayList<>();

    private final AtomicLong count = new AtomicLong();
    private final AtomicLong pauseNanos = new AtomicLong();
    private final AtomicLong flushNanos = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    /** Why new work is refused, and why no cut succeeds. Volatile: written under the lock, read by any thread. */
    private volatile @Nullable Throwable refusal;
    private volatile @Nullable Throwable stall;

    /** Guards the rest and each cut; taken before the locks of a cut. Fair, or a snapshot might never get it. */
    private final ReentrantLock lock = new ReentrantLock(true);
    private Mode mode;
    private Stage stage = Stage.NONE;
    private CommitOutput out = new CommitOutput(MAX_BYTES);
    /** The last commit that is on disk. It is durable for others once the fences have passed. */
    private long flushed;
    private @Nullable SnapshotCommit snapshot;
    private boolean snapshotRequested;
    /** Whether the changes of a cut are in no log. */
    private boolean dropped;
    private OptionalLong changeSeen = OptionalLong.empty();
    private long failedAt;
    private long retryNanos;

    private enum Mode {
        /** A journal has yet to be replayed, so the state is not complete. */
        REPLAYING,
        /** No worker has started. */
        BUILT,
        RUNNING,
        /** The last cut was made. */
        ENDING
    }

    /** How far the commit of the last cut is. */
    private enum Stage {
        NONE, CUT, WRITTEN
    }

    /** Takes the snapshots that commits need. */
    public interface Fallback {

        /**
         * Takes one, and completes with its failure, if any.
         *
         * @param beforeStart whether no worker exists, so that the caller must do all the work
         */
        CompletableFuture<Optional<Throwable>> take(boolean beforeStart);
    }

    public Committer(Commits commits, List<CommitPart> parts, Cut cut, TimeSource time, Persistence found,
            LogPosition position, LongSupplier stateBytes, Fallback snapshots) {
        this.commits = commits;
        this.parts = parts;
        this.cut = cut;
        this.time = time;
        this.directory = found.directory();
        this.patience = found.settings().patience();
        this.position = position;
        this.snapshots = snapshots;
        this.claim = directory.claim();
        this.log = claim == null ? new CommitLog(directory, found.journal().nextNumber())
                : new RemoteLog(claim, Math.max(found.journal().nextNumber(), found.log().unusedFile()));
        this.budget = new LogBudget(directory, stateBytes);
        this.mode = found.needsReplay() ? Mode.REPLAYING : Mode.BUILT;
        if (claim != null) { // not on the store's thread, for which the holder of the lock may wait
            var _ = claim.lost().thenAcceptAsync(this::deposed, Thread::startVirtualThread);
        }
    }

    private void deposed(SnapshotException reason) {
        locked(() -> {
            if (commits.end() == null) {
                fail(reason);
            }
        });
        commits.wake();
    }

    /**
     * Adds a check that runs after each flush, before anything is acknowledged; also for a commit without content. If it
     * throws, this system commits nothing more.
     */
    public void fence(Runnable check) {
        fences.add(check);
    }

    public @Nullable ClaimedDomain claim() {
        return claim;
    }

    public CommitStatistics statistics() {
        Throwable refused = refusal;
        return new CommitStatistics(count.get(), budget.written(), budget.bytes(), Duration.ofNanos(pauseNanos.get()),
                Duration.ofNanos(flushNanos.get()), failures.get(), refused == null ? stall : refused);
    }

    private void locked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }

    // Steps

    /** Nanoseconds until {@link #step} has something to do, or {@link #NEVER}. A request may shorten it. */
    public long delay() {
        lock.lock();
        try {
            if (commits.end() != null) {
                return NEVER;
            }
            return isUnderWay() ? 0 : Math.min(cutDelay(), snapshotDelay());
        } finally {
            lock.unlock();
        }
    }

    private boolean isUnderWay() {
        return stage != Stage.NONE || flushed > commits.durable();
    }

    private long demandDelay() {
        if (commits.isWanted() || stall != null) {
            return 0;
        }
        if (mode != Mode.RUNNING || !commits.hasChanged()) {
            return NEVER;
        }
        if (changeSeen.isEmpty()) {
            changeSeen = OptionalLong.of(time.nanoTime());
        }
        return Math.max(0, UNAWAITED_NANOS - (time.nanoTime() - changeSeen.getAsLong()));
    }

    private long retryDelay() {
        return retryNanos == 0 ? 0 : Math.max(0, retryNanos - (time.nanoTime() - failedAt));
    }

    private long cutDelay() {
        return log.isOpen() ? Math.max(demandDelay(), stall == null ? 0 : retryDelay()) : NEVER;
    }

    private long snapshotDelay() {
        if (snapshotRequested || snapshot != null || mode == Mode.REPLAYING || mode == Mode.ENDING) {
            return NEVER;
        }
        if (log.isOpen()) {
            return budget.wantsSnapshot() ? retryDelay() : NEVER;
        }
        return Math.max(dropped ? 0 : demandDelay(), retryDelay());
    }

    /**
     * Does the next step, if one is due.
     *
     * @return whether a commit is under way, so that the next one is due at once
     */
    public boolean step() {
        lock.lock();
        try {
            if (commits.end() != null) {
                return false;
            }
            if (flushed > commits.durable()) {
                publish();
            } else if (stage != Stage.NONE) {
                store();
            } else if (snapshotDelay() == 0) {
                var _ = requestSnapshot();
            } else if (cutDelay() == 0) {
                cut();
            }
            return isUnderWay();
        } finally {
            lock.unlock();
        }
    }

    private void cut() {
        try {
            cut.commit(patience, () -> gather(null));
            pauseNanos.addAndGet(cut.pause().toNanos());
        } catch (RuntimeException | Error e) { // no change is lost, so the next cut may follow in the same log
            if (stall == null) {
                LOG.error("Nothing is acknowledged until the workers can be stopped for a commit", e);
            }
            stall = e;
            failures.incrementAndGet();
            failedAt = time.nanoTime();
            retryNanos = FIRST_RETRY_NANOS;
        }
    }

    /** At a cut. */
    private void gather(@Nullable SnapshotCommit ofSnapshot) {
        long number = commits.open();
        stall = null;
        changeSeen = OptionalLong.empty();
        commits.beginCut();
        try {
            if (log.isOpen()) {
                gatherChanges();
            }
            if (ofSnapshot != null) {
                ofSnapshot.number = number;
                gatherBases(ofSnapshot.bases);
            }
        } finally {
            commits.endCut(number);
        }
    }

    private void gatherChanges() {
        try {
            out.clear();
            for (CommitPart part : parts) {
                part.write(out);
            }
            stage = Stage.CUT;
        } catch (CommitOutput.TooLargeException e) {
            LOG.debug("A snapshot takes the place of a commit", e);
            drop();
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void gatherBases(List<CommitPart.Base> bases) {
        if (!log.isOpen()) {
            dropped = true;
            parts.forEach(CommitPart::reset);
        }
        for (CommitPart part : parts) {
            CommitPart.Base base = part.base();
            if (base != null) {
                bases.add(base);
            }
        }
    }

    /** Writes or flushes. */
    private void store() {
        long begin = time.nanoTime();
        try {
            if (stage == Stage.WRITTEN) {
                log.flush();
                count.incrementAndGet();
                stored();
            } else if (out.isEmpty()) {
                if (claim != null) {
                    claim.confirm(); // for reads; any other commit is fenced by its append
                }
                stored();
            } else if (budget.isExhausted()) {
                drop();
            } else {
                ByteBuffer commit = out.finish();
                budget.add(commit.remaining());
                log.append(commit, snapshot != null && snapshot.number == commits.open() - 1);
                stage = Stage.WRITTEN;
            }
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
        }
        flushNanos.addAndGet(time.nanoTime() - begin);
    }

    private void stored() {
        stage = Stage.NONE;
        flushed = commits.open() - 1;
    }

    private void storeAll() {
        while (stage != Stage.NONE) {
            store();
        }
    }

    private void publish() {
        if (commits.end() != null || flushed <= commits.durable() || !passesFences()) {
            return;
        }
        if (refusal != null && !dropped) {
            refusal = null;
            LOG.info("Commits are written again");
        }
        commits.becameDurable(flushed);
        Throwable later = refusal;
        if (later != null) {
            commits.refuse(later);
        }
    }

    private boolean passesFences() {
        try {
            fences.forEach(Runnable::run);
        } catch (RuntimeException e) {
            fail(e);
            commits.end(e);
            return false;
        }
        try {
            directory.look();
            return true;
        } catch (SnapshotException e) {
            flushed = commits.durable();
            fail(e);
            return false;
        }
    }

    // Failures

    /** Leaves it to a snapshot. */
    private void drop() {
        stage = Stage.NONE;
        dropped = true;
        log.abandon();
    }

    private void fail(Throwable cause) {
        drop();
        KayException reason = cause instanceof KayException known ? known : explain(cause);
        if (refusal == null && (claim == null || !directory.isLost())) {
            LOG.error("A commit failed. Messages from outside are refused until a snapshot takes its place", reason);
        }
        failures.incrementAndGet();
        refusal = reason;
        commits.refuse(reason);
        if (directory.isLost()) {
            commits.end(reason);
        }
    }

    /** The files of a deposed owner fail in many ways, none of which tells the reason. */
    private SnapshotException explain(Throwable cause) {
        try {
            directory.look();
        } catch (SnapshotException e) {
            return directory.isLost() ? e : unwritable(cause);
        }
        return unwritable(cause);
    }

    private SnapshotException unwritable(Throwable cause) {
        return new SnapshotException("The commit log in " + directory.path().toAbsolutePath() + " cannot be written: "
                + (cause instanceof IOException e ? FileProblems.of(e) + ". Make room, or make the directory writable"
                        : cause),
                cause);
    }

    // Snapshots

    private CompletableFuture<?> requestSnapshot() {
        snapshotRequested = true;
        return snapshots.take(mode == Mode.BUILT).thenAccept(failure -> locked(() -> {
            snapshotRequested = false;
            if (!log.isOpen() && mode != Mode.ENDING) {
                failure.ifPresent(this::fail);
            }
            failedAt = time.nanoTime();
            retryNanos = failure.isEmpty() && (log.isOpen() || refusal == null) ? 0
                    : Math.clamp(2 * retryNanos, FIRST_RETRY_NANOS, LONGEST_RETRY_NANOS);
            commits.wake();
        }));
    }

    /**
     * Makes the cut of a snapshot a commit, after which the log continues in a new file. {@link #endSnapshot} must follow.
     *
     * @param cutting makes the cut, and runs its argument first thing in it
     */
    public void cutSnapshot(boolean isLast, Consumer<Runnable> cutting) {
        lock.lock();
        try {
            storeAll();
            RuntimeException end = commits.end();
            if (end != null) {
                throw new SnapshotException("No snapshot was taken: " + end.getMessage(), end);
            }
            SnapshotCommit commit = new SnapshotCommit(isLast ? log.prepareEnd() : log.prepare());
            snapshot = commit;
            position.skipTo(commit.start.file());
            cutting.accept(() -> gather(commit));
            storeAll();
            leaveFile(isLast);
            commit.logged = !dropped;
            commit.written = budget.written();
            commit.position = claim == null ? 0 : claim.position();
            out = new CommitOutput(MAX_BYTES); // one large commit must not take its memory for ever
        } catch (IOException e) {
            throw unwritable(e);
        } finally {
            lock.unlock();
            commits.wake();
        }
    }

    private void leaveFile(boolean isLast) {
        if (isLast) {
            mode = Mode.ENDING;
            log.close();
        } else if (log.isOpen()) {
            try {
                log.roll();
            } catch (IOException | RuntimeException | Error e) {
                fail(e);
            }
        }
    }

    /** Only the thread that has made the cut. */
    public void writeSnapshot(SnapshotWriter writer) {
        Objects.requireNonNull(snapshot).write(writer);
    }

    /** With a remote store, a snapshot counts only once it is there. Only the thread that has made the cut. */
    public void uploadSnapshot(String name) {
        if (claim != null) {
            try {
                claim.upload(directory.complete(name), Objects.requireNonNull(snapshot).position);
            } catch (RuntimeException | Error e) {
                directory.tryRemove(directory.complete(name));
                throw e;
            }
        }
    }

    public void completeSnapshot(long number) {
        locked(() -> {
            SnapshotCommit commit = Objects.requireNonNull(snapshot);
            budget.freed(commit.written);
            if (!commit.logged) {
                restart(commit, number);
            }
        });
        commits.wake();
    }

    private void restart(SnapshotCommit commit, long snapshotNumber) {
        try {
            if (commit.start.exists()) {
                log.restart(snapshotNumber);
            }
            dropped = false;
            flushed = commit.number;
            if (refusal != null) {
                commits.want(commits.open()); // ends the refusal even if this commit was published before
            }
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
        }
    }

    public void endSnapshot() {
        SnapshotCommit commit = snapshot;
        locked(() -> snapshot = null);
        commits.wake();
        if (commit != null) {
            commit.bases.forEach(CommitPart.Base::release);
        }
    }

    // Start and stop

    /**
     * Starts the workers while no cut is made. Restored state gets its snapshot first, so that no call waits for that.
     * An empty directory stays empty until something happens: the next start must still be a first one.
     */
    public void start(boolean restored, Runnable startWorkers) {
        locked(() -> {
            if (mode == Mode.BUILT) {
                if (restored && !log.isOpen()) {
                    var _ = Interrupts.setAside(this::requestSnapshot);
                    publish();
                }
                mode = Mode.RUNNING;
            }
            startWorkers.run();
        });
        commits.wake();
    }

    /** The journal, if there was one, is replayed. Returns when a snapshot has replaced it, or has failed. */
    public void replayed() {
        CompletableFuture<?> taken;
        lock.lock();
        try {
            if (mode != Mode.REPLAYING) {
                return;
            }
            mode = Mode.RUNNING;
            taken = requestSnapshot();
        } finally {
            lock.unlock();
        }
        taken.join();
        locked(this::publish);
    }

    /** Tries once to make all that has happened durable. Not for a worker. */
    public void commitNow() {
        CompletableFuture<?> fallback = CompletableFuture.completedFuture(null);
        lock.lock();
        try {
            if (mode != Mode.RUNNING || commits.end() != null || stall != null) {
                return;
            }
            storeAll();
            if (log.isOpen()) {
                cut();
                storeAll();
            }
            if (!log.isOpen() && (dropped || demandDelay() != NEVER)) {
                fallback = requestSnapshot();
            }
        } finally {
            lock.unlock();
        }
        fallback.join();
        locked(this::publish);
    }

    /** Finishes the commit under way. What waits for a later one fails. */
    public void close(RuntimeException reason) {
        locked(() -> {
            try {
                storeAll();
                publish();
            } finally {
                log.close();
                commits.end(reason);
                commits.wake();
            }
        });
    }
}
