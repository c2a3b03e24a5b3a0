package io.kay.internal.storage.save;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
import io.kay.internal.commit.CommitOutput;
import io.kay.internal.commit.CommitPart;
import io.kay.internal.commit.Commits;
import io.kay.internal.door.Lease;
import io.kay.internal.guard.Interrupts;
import io.kay.internal.guard.Invariants;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.storage.file.CommitLog;
import io.kay.internal.storage.file.CommitSink;
import io.kay.internal.storage.file.LogSize;
import io.kay.internal.storage.file.RemoteLog;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.image.Cut;
import io.kay.internal.storage.image.LogPosition;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.save.State.Appending;
import io.kay.internal.storage.save.State.AwaitingSnapshot;
import io.kay.internal.storage.save.State.Closed;
import io.kay.internal.storage.save.State.Confirming;
import io.kay.internal.storage.save.State.Ended;
import io.kay.internal.storage.save.State.Gathered;
import io.kay.internal.storage.save.State.Stalled;
import io.kay.internal.storage.save.State.Unopened;
import io.kay.internal.storage.save.State.Written;
import io.kay.internal.storage.start.Persistence;
import io.kay.remote.ClaimedDomain;

/**
 * Makes the commits of one system, one at a time, in four steps: cut, write, flush, publish. Any thread.
 *
 * <p>Each commit builds on the one before, so none can be skipped. Where the log cannot take one, a snapshot stands for
 * it, and the log begins anew after that. The first commit of a run is such a snapshot, too. So a log always has the
 * layouts and message classes of its snapshot. {@link State} names the states, and {@link CommitSchedule} says when
 * a step is due.
 *
 * <p>Three numbers follow each other: {@code durable <= flushed < open}. A cut ends the open commit, the disk makes it
 * flushed, and it is published as durable once this system has checked that it still owns its state.
 *
 * <p>On a pod, a {@link CommitRound} makes the ordinary commits, and {@link #step} only what a round cannot do at once.
 */
public final class Committer {

    /** The delay while there is nothing to do. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(Committer.class);
    private static final int MAX_BYTES =
            (int) Math.min(CommitLog.MAX_COMMIT_BYTES, Runtime.getRuntime().maxMemory() / 8);
    /** A commit that takes longer from its cut to the disk has waited behind other writes. */
    private static final long SLOW_NANOS = 100_000_000;

    private final int domain;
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
    /** The log that the start has found. */
    private final LogSize inherited;
    private final CommitSchedule schedule;
    private final List<Runnable> fences = new CopyOnWriteArrayList<>();

    private final AtomicLong count = new AtomicLong();
    private final AtomicLong pauseNanos = new AtomicLong();
    private final AtomicLong flushNanos = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong slow = new AtomicLong();

    /** Guards the rest and each cut; taken before the locks of a cut. Fair, or a snapshot might never get it. */
    private final ReentrantLock lock = new ReentrantLock(true);
    /** Volatile: written under the lock, read by any thread for the statistics. */
    private volatile State state = new Unopened();
    private Phase phase;
    private CommitOutput out = new CommitOutput(MAX_BYTES);
    /** The last commit that is on disk. It is durable for others once the fences have passed. */
    private long flushed;
    /** A snapshot runs beside any state: the log goes on while one is taken to shorten it. */
    private boolean snapshotRequested;
    private @Nullable SnapshotCommit snapshot;
    /** Null unless rounds make the ordinary commits. Volatile: set before the first step, read by any thread. */
    private volatile Commits.@Nullable Demand rounds;
    /** Whether the next cut is left to {@link #step}, as the workers did not stand in time for a round. */
    private boolean leftBehind;
    private long cutAt;
    private long appendedAt;

    /** How far the system is, whatever the state of its log. */
    private enum Phase {
        /** A journal has yet to be replayed, so the state is not complete. */
        REPLAYING,
        /** No worker has started. */
        BUILT,
        RUNNING,
        /** The cut of the last snapshot was made. */
        STOPPING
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

    public Committer(int domain, Commits commits, List<CommitPart> parts, Cut cut, TimeSource time, Persistence found,
            LogPosition position, LongSupplier stateBytes, Fallback snapshots) {
        this.domain = domain;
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
        this.inherited = found.log().size();
        this.schedule = new CommitSchedule(commits, time);
        this.phase = found.needsReplay() ? Phase.REPLAYING : Phase.BUILT;
        if (claim != null) { // not on the store's thread, for which the holder of the lock may wait
            var _ = claim.lost().thenAcceptAsync(this::deposed, Thread::startVirtualThread);
            commits.explainDelaysBy(claim::failure);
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

    /** Whether the remote store has all that was committed as a snapshot and a log, and can keep that log. */
    public boolean allowsThinSnapshot() {
        return claim != null && claim.acceptsThin() && (state instanceof Unopened || state.hasLog());
    }

    public @Nullable ClaimedDomain claim() {
        return claim;
    }

    /** The size of the commits that a restart needs. */
    public long loggedBytes() {
        return budget.kept().bytes();
    }

    /** The size of all commits of this run. */
    public long writtenBytes() {
        return budget.written();
    }

    /** How many commits of this run have taken so long that background work should yield. */
    public long slowCommits() {
        return slow.get();
    }

    /** Whether commits wait for a snapshot, or soon will. */
    public boolean needsSnapshotSoon() {
        return !state.hasLog() || budget.isRunningOut();
    }

    public CommitStatistics statistics() {
        Throwable problem = commits.refusal();
        if (problem == null && state instanceof Stalled(Throwable cause)) {
            problem = cause;
        }
        return new CommitStatistics(count.get(), budget.written(), loggedBytes(), Duration.ofNanos(pauseNanos.get()),
                Duration.ofNanos(flushNanos.get()), failures.get(), problem);
    }

    /** Commits may also be ended from outside, as by a simulated crash. */
    private State state() {
        return commits.end() == null ? state : new Ended();
    }

    private void enter(State next) {
        assert lock.isHeldByCurrentThread() : Invariants.broken("one thread at a time makes commits");
        assert next.hasLog() == log.isOpen() : Invariants.broken("the state tells whether the log is open");
        assert commits.durable() <= flushed && flushed < commits.open()
                : Invariants.broken("durable <= flushed < open");
        state = next;
    }

    private void locked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            unlock();
        }
    }

    /** A round passes over a domain whose lock is taken, so it must look again afterwards. */
    private void unlock() {
        lock.unlock();
        Commits.Demand demand = rounds;
        if (demand != null) {
            demand.raised();
        }
    }

    // Steps

    /** Nanoseconds until {@link #step} has something to do, or {@link #NEVER}. A request may shorten it. */
    public long delay() {
        lock.lock();
        try {
            return stepDelay();
        } finally {
            unlock();
        }
    }

    private long stepDelay() {
        if (state() instanceof Ended) {
            return NEVER;
        }
        return isUnderWay() ? 0 : Math.min(cutDelay(), snapshotDelay());
    }

    private boolean isUnderWay() {
        return state.isStoring() || flushed > commits.durable();
    }

    private long demandDelay() {
        return schedule.demandDelay(phase == Phase.RUNNING);
    }

    private long cutDelay() {
        return switch (state()) {
            case Appending _ -> rounds == null || leftBehind ? demandDelay() : NEVER;
            case Stalled _ -> schedule.retryDelay();
            case Unopened _,Gathered _,Written _,Confirming _,AwaitingSnapshot _,Closed _,Ended _ -> NEVER;
        };
    }

    private long snapshotDelay() {
        if (snapshotRequested || snapshot != null || phase == Phase.REPLAYING || phase == Phase.STOPPING) {
            return NEVER;
        }
        return switch (state()) {
            case Unopened _ -> Math.max(demandDelay(), schedule.retryDelay());
            case AwaitingSnapshot _ -> schedule.retryDelay();
            case Appending _,Stalled _ -> budget.wantsSnapshot() ? schedule.retryDelay() : NEVER;
            case Gathered _,Written _,Confirming _,Closed _,Ended _ -> NEVER;
        };
    }

    /**
     * Does the next step, if one is due.
     *
     * @return whether a commit is under way, so that the next one is due at once
     */
    public boolean step() {
        lock.lock();
        try {
            if (state() instanceof Ended) {
                return false;
            }
            if (flushed > commits.durable()) {
                publish();
            } else if (state.isStoring()) {
                store();
            } else if (snapshotDelay() == 0) {
                var _ = requestSnapshot();
            } else if (cutDelay() == 0) {
                cut();
            }
            return isUnderWay();
        } finally {
            unlock();
        }
    }

    /**
     * Sends a commit that was just cut to the store on this thread, which would otherwise only wait for the store's own.
     * The lock is free during the statement. {@link #step} does the rest.
     */
    void writeHere() {
        if (claim != null && state instanceof Gathered) {
            long counted = flushNanos.get();
            long begin = time.nanoTime();
            claim.writeOnThisThread(this::appendInRound);
            // The append has counted its own time already, but not that of the statement.
            flushNanos.accumulateAndGet(counted + (time.nanoTime() - begin), Math::max);
        }
    }

    private void cut() {
        try {
            cut.commit(patience, () -> gather(null));
            pauseNanos.addAndGet(cut.pause().toNanos());
        } catch (RuntimeException | Error e) {
            if (!(state instanceof Stalled)) {
                LOG.error("Domain {} acknowledges nothing until its workers can be stopped for a commit", domain, e);
            }
            if (state instanceof Appending || state instanceof Stalled) { // else the changes were gathered before
                enter(new Stalled(e));
            }
            failures.incrementAndGet();
            schedule.cutFailed();
        }
    }

    /** Gathers the changes for a commit. The caller has stopped the workers at a cut. */
    private void gather(@Nullable SnapshotCommit ofSnapshot) {
        assert !state.isStoring() : Invariants.broken("a commit is flushed before the next one is cut");
        long number = commits.open();
        leftBehind = false;
        cutAt = time.nanoTime();
        schedule.cutMade();
        commits.beginCut();
        try {
            if (state.hasLog()) {
                gatherChanges();
            }
            if (ofSnapshot != null) {
                if (!state.hasLog()) {
                    enter(new AwaitingSnapshot());
                    parts.forEach(CommitPart::reset);
                }
                ofSnapshot.gatherBases(parts);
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
            enter(new Gathered());
        } catch (CommitOutput.TooLargeException e) {
            LOG.debug("A snapshot takes the place of a commit", e);
            leaveToSnapshot();
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    /** Writes or flushes. */
    private void store() {
        long begin = time.nanoTime();
        try {
            if (state instanceof Written) {
                log.flush();
                count.incrementAndGet();
                stored();
            } else if (state instanceof Confirming) {
                log.flush();
                stored();
            } else if (out.isEmpty()) {
                if (claim != null) {
                    claim.confirm(); // for reads; any other commit is fenced by its append
                }
                stored();
            } else if (budget.isExhausted()) {
                leaveToSnapshot();
            } else {
                ByteBuffer commit = out.finish();
                budget.add(commit.remaining());
                Lease lease = claim == null ? null : claim.lease();
                if (lease != null) {
                    lease.beforeChange();
                }
                log.append(commit, snapshot != null && snapshot.number == commits.open() - 1);
                enter(new Written());
            }
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
        }
        flushNanos.addAndGet(time.nanoTime() - begin);
    }

    private void stored() {
        if (time.nanoTime() - cutAt > SLOW_NANOS) {
            slow.incrementAndGet();
        }
        flushed = commits.open() - 1;
        enter(new Appending());
    }

    private void storeAll() {
        while (state.isStoring()) {
            store();
        }
    }

    private void publish() {
        if (state() instanceof Ended || flushed <= commits.durable() || !passesFences()) {
            return;
        }
        if (commits.isRefusing() && !(state instanceof AwaitingSnapshot)) { // else a later commit has failed
            commits.admitAgain();
            LOG.info("Commits of domain {} are written again", domain);
        }
        commits.becameDurable(flushed);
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

    // The steps of a round. None waits for the lock, and none for the store.

    /** Leaves ordinary commits to the pod's rounds. A system with a claim calls this before its first step. */
    public void joinRounds(Commits.Demand demand) {
        rounds = demand;
        commits.redirect(new Commits.Demand() {
            @Override
            public void raised() {
                if (state instanceof Unopened) { // the first commit is a snapshot
                    commits.wake();
                } else {
                    demand.raised();
                }
            }

            @Override
            public void arrived(int messages) {
                demand.arrived(messages);
            }
        });
    }

    boolean hasEnded() {
        return commits.end() != null;
    }

    /** Nanoseconds until a round should cut this domain, or {@link #NEVER}. */
    long roundDelay() {
        if (!lock.tryLock()) {
            return NEVER;
        }
        try {
            if (!(state() instanceof Appending) || leftBehind || isUnderWay()) {
                return NEVER;
            }
            long delay = demandDelay();
            return delay > 0 ? delay : cut.restNanos();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Makes a cut if one is due, and the workers stand in time.
     *
     * @return whether the round must continue with this domain
     */
    boolean cutInRound(long patienceNanos) {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            if (roundDelay() > 0) {
                return false;
            }
            leftBehind = true; // until the changes are gathered
            boolean made = cut.tryCommit(patienceNanos, () -> gather(null));
            pauseNanos.addAndGet(made ? cut.pause().toNanos() : 0);
            return made;
        } finally {
            if (leftBehind) {
                commits.wake();
            }
            lock.unlock();
        }
    }

    /** Hands the commit to the store, without waiting for it. */
    void appendInRound() {
        if (!lock.tryLock()) {
            return;
        }
        try {
            if (state() instanceof Gathered && out.isEmpty()) {
                Objects.requireNonNull(claim).confirmAtFlush();
                enter(new Confirming());
            } else if (state() instanceof Gathered) {
                store();
            }
            appendedAt = time.nanoTime();
        } catch (RuntimeException | Error e) {
            fail(e);
        } finally {
            lock.unlock();
        }
    }

    /** Publishes the commit if the store has it. Whatever remains is left to {@link #step}. */
    void publishInRound() {
        boolean remains = true;
        try {
            if (lock.tryLock()) {
                try {
                    if ((state() instanceof Written || state() instanceof Confirming)
                            && Objects.requireNonNull(claim).isFlushed()) {
                        flushNanos.addAndGet(time.nanoTime() - appendedAt);
                        store();
                    }
                    publish();
                    remains = stepDelay() != NEVER;
                } finally {
                    lock.unlock();
                }
            }
        } finally {
            if (remains) {
                commits.wake();
            }
        }
    }

    // Failures

    private void leaveToSnapshot() {
        log.abandon();
        enter(new AwaitingSnapshot());
    }

    /** New work is refused until a snapshot has taken the place of the log, and a commit is published. */
    private void fail(Throwable cause) {
        leaveToSnapshot();
        KayException reason = WriteFailures.explain(directory, cause);
        if (!commits.isRefusing() && (claim == null || !directory.isLost()) && !isStoreAway()) {
            LOG.error(
                    "A commit of domain {} failed. Messages from outside are refused until a snapshot takes its place",
                    domain, reason);
        }
        failures.incrementAndGet();
        commits.refuse(reason);
        if (directory.isLost()) {
            commits.end(reason);
        }
    }

    /** Whether a remote store fails at present. It logs that itself, once for all domains. */
    public boolean isStoreAway() {
        return claim != null && claim.failure().isPresent();
    }

    // Snapshots

    private CompletableFuture<?> requestSnapshot() {
        snapshotRequested = true;
        return snapshots.take(phase == Phase.BUILT).thenAccept(failure -> locked(() -> {
            snapshotRequested = false;
            if (!state.hasLog() && phase != Phase.STOPPING) {
                failure.ifPresent(this::fail);
            }
            if (failure.isEmpty() && (state.hasLog() || !commits.isRefusing())) {
                schedule.snapshotHelped();
            } else {
                schedule.snapshotFailed();
            }
            commits.wake();
        }));
    }

    /**
     * Makes the cut of a snapshot a commit, after which the log continues in a new file. {@link #endSnapshot} must follow.
     *
     * @param thin whether the snapshot leaves the changes of instances to the log
     * @param cutting makes the cut, and runs its argument first thing in it
     * @return the number of commits that the log has up to the cut
     */
    public long cutSnapshot(boolean isLast, boolean thin, Consumer<Runnable> cutting) {
        lock.lock();
        try {
            storeAll();
            RuntimeException end = commits.end();
            if (end != null) {
                throw new SnapshotException("No snapshot was taken: " + end.getMessage(), end);
            }
            SnapshotCommit commit = new SnapshotCommit(isLast ? log.prepareEnd() : log.prepare(), commits.open(), thin);
            boolean inherits = thin && state instanceof Unopened;
            if (inherits) {
                budget.inherit(inherited);
            }
            snapshot = commit;
            position.skipTo(commit.start.file());
            cutting.accept(() -> gather(commit));
            storeAll();
            leaveFile(isLast);
            commit.logEndsAt(!(state instanceof AwaitingSnapshot), budget.kept(),
                    claim == null ? 0 : claim.position());
            out = new CommitOutput(MAX_BYTES); // one large commit must not take its memory for ever
            if (thin && !inherits && !commit.isLogged()) {
                throw new SnapshotException("The log lacks a commit, so only a full snapshot can save the state");
            }
            return commit.before().commits();
        } catch (IOException e) {
            throw WriteFailures.unwritable(directory, e);
        } finally {
            unlock();
            commits.wake();
        }
    }

    private void leaveFile(boolean isLast) {
        if (isLast) {
            phase = Phase.STOPPING;
            closeLog();
        } else if (state.hasLog()) {
            try {
                log.roll();
            } catch (IOException | RuntimeException | Error e) {
                fail(e);
            }
        }
    }

    private void closeLog() {
        log.close();
        if (state.hasLog()) {
            enter(new Closed());
        }
    }

    /** Only the thread that has made the cut may call this. */
    public void writeSnapshot(SnapshotWriter writer) {
        Objects.requireNonNull(snapshot).write(writer);
    }

    /** Uploads a snapshot, which counts only once the remote store has it. The thread of the cut calls this. */
    public void uploadSnapshot(String name, Pace pace) {
        if (claim != null) {
            try {
                SnapshotCommit commit = Objects.requireNonNull(snapshot);
                claim.upload(directory.complete(name), commit.position(), commit.thin, pace);
            } catch (RuntimeException | Error e) {
                directory.tryRemove(directory.complete(name));
                throw e;
            }
        }
    }

    public void completeSnapshot(long number) {
        locked(() -> {
            SnapshotCommit commit = Objects.requireNonNull(snapshot);
            budget.freed(commit.thin ? LogSize.EMPTY : commit.before());
            if (!commit.isLogged()) {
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
            assert commit.number == commits.open() - 1 : Invariants.broken("no cut is made while the log is away");
            flushed = commit.number;
            enter(commit.start.exists() ? new Appending() : new Closed());
            if (commits.isRefusing()) {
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
            commit.release();
        }
    }

    // Start and stop

    /**
     * Starts the workers while no cut is made. Restored state gets its snapshot first, so that no call waits for that.
     * An empty directory stays empty until something happens: the next start must still be a first one.
     */
    public void start(boolean restored, Runnable startWorkers) {
        locked(() -> {
            if (phase == Phase.BUILT) {
                if (restored && !state.hasLog()) {
                    var _ = Interrupts.setAside(this::requestSnapshot);
                    publish();
                }
                phase = Phase.RUNNING;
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
            if (phase != Phase.REPLAYING) {
                return;
            }
            phase = Phase.RUNNING;
            taken = requestSnapshot();
        } finally {
            unlock();
        }
        taken.join();
        locked(this::publish);
    }

    /** Tries once to make all that has happened durable. Not for a worker. */
    public void commitNow() {
        CompletableFuture<?> fallback = CompletableFuture.completedFuture(null);
        lock.lock();
        try {
            if (phase != Phase.RUNNING || state() instanceof Ended || state instanceof Stalled) {
                return;
            }
            storeAll();
            if (state.hasLog()) {
                cut();
                storeAll();
            }
            if (state instanceof AwaitingSnapshot || (state instanceof Unopened && demandDelay() != NEVER)) {
                fallback = requestSnapshot();
            }
        } finally {
            unlock();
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
                closeLog();
                commits.end(reason);
                commits.wake();
            }
        });
    }
}
