package io.kay.internal.storage.save;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import io.kay.CommitStatistics;
import io.kay.PanicScope;
import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.internal.commit.CommitPart;
import io.kay.internal.guard.Interrupts;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.panic.Panics;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.Rollback;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.file.SpareFiles;
import io.kay.internal.storage.image.AtCut;
import io.kay.internal.storage.image.Cut;
import io.kay.internal.storage.image.ImageWriter;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.start.CopyRetention;
import io.kay.internal.storage.start.Persistence;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.run.Partitions;

/** Takes the snapshots of one system, one after another, and reports their outcome. Any thread. */
public final class Snapshots {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    /** Verifying immediately would take cores and the disk away from the first messages. */
    private static final Duration VERIFY_AFTER = Duration.ofSeconds(1);
    /** How long shutdown waits for a snapshot. */
    private static final Duration STOP_PATIENCE = Duration.ofMinutes(10);

    /** The next owner of a domain may apply this much of a log while callers wait. */
    private static final long SHORT_LOG_BYTES = 4 << 20;
    /** The first regular snapshot after a thin one waits no longer, so that frequent restarts cannot put it off for ever. */
    private static final Duration AFTER_THIN = Duration.ofMinutes(1);
    private static final Duration REMOVE_AGAIN_AFTER = Duration.ofSeconds(5);

    private final LifeCycle lifeCycle;
    private final SnapshotSettings settings;
    private final SnapshotDirectory directory;
    private final SnapshotExecution execution;
    private final TimeSource time;
    private final Cut cut;
    private final Partitions partitions;
    private final ChunkStorage storage;
    private final Timers timers;
    private final Panics panics;
    private final Callbacks callbacks;
    private final ImageWriter.Sections sections;
    private final Executor thread;
    private final Executor chunkWriters;
    private final SpareFiles spares;
    private final Cleanup cleanup;
    private final DomainPacing pacing;
    private long number;
    /** Set while the system is built. */
    private @Nullable Committer committer;
    private SnapshotCommits asCommits = SnapshotCommits.NONE;
    /** Set while the system is built, and then used by the thread that takes snapshots. */
    private @Nullable CopyRetention copies;
    /**
     * The newest snapshot, while a thin one may build on it: after a failure, nobody knows which one the store has.
     * Volatile: written by the thread that takes snapshots, read by any thread.
     */
    private volatile @Nullable Manifest base;
    /** Whether the last snapshot is complete. Volatile: written by the thread that takes it, read by {@link #close}. */
    private volatile boolean ended;
    /** Volatile: written by {@link #requireLast}, read by the thread that stops the system. */
    private volatile boolean lastRequired;
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    /** Requested but not begun; further requests join it. Guarded by this. */
    private @Nullable Request waiting;
    private final List<AtCut> atCut = new ArrayList<>();
    /** Volatile: written by the thread that takes snapshots, read by any thread. */
    private volatile @Nullable Snapshot last;
    private volatile @Nullable SnapshotException failure;
    private volatile boolean underWay;
    /** Only for the thread that takes snapshots. */
    private boolean removalIsPlanned;
    private final AtomicLong taken = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();

    /** A requested snapshot. */
    private static final class Request {

        /** For the engine: whether there is a snapshot. Completed on the thread that takes it. */
        final CompletableFuture<Boolean> outcome = new CompletableFuture<>();
        /** Completes after the cut, or when there will be none. */
        final CompletableFuture<Boolean> cutMade = new CompletableFuture<>();
        /** For users. Their continuations run on another thread. */
        final CompletableFuture<Snapshot> result = new CompletableFuture<>();
        /** Whether the system stops and this is its last snapshot. Guarded by the enclosing object. */
        boolean isLast;
        /** Whether the last snapshot follows this one. Set before it is submitted. */
        boolean preparesLast;
        /** Whether commits need it, and whether no worker has started. Set before it is submitted. */
        boolean forCommits;
        boolean beforeStart;
        /** Set before the outcome is false. */
        @Nullable Throwable failure;
        /** Actions at the cut of this snapshot only. */
        final List<AtCut> atCut;

        Request(AtCut... atCut) {
            this.atCut = List.of(atCut);
            var _ = outcome.thenAccept(cutMade::complete);
        }
    }

    /**
     * The parts of a system that its snapshots use.
     *
     * @param sections what a snapshot contains besides the image
     */
    public record Services(LifeCycle lifeCycle, SnapshotExecution execution, TimeSource time, Cut cut,
            Partitions partitions,
            ChunkStorage storage, Timers timers, Panics panics, Callbacks callbacks, ImageWriter.Sections sections) {}

    public Snapshots(Services services, SnapshotSettings settings, SnapshotDirectory directory,
            @Nullable Snapshot restored) {
        this.lifeCycle = services.lifeCycle();
        this.execution = services.execution();
        this.time = services.time();
        this.cut = services.cut();
        this.partitions = services.partitions();
        this.storage = services.storage();
        this.timers = services.timers();
        this.panics = services.panics();
        this.callbacks = services.callbacks();
        this.sections = services.sections();
        this.settings = settings;
        this.directory = directory;
        this.spares = new SpareFiles(directory);
        this.cleanup = new Cleanup(domain(), directory, sections.position());
        this.pacing = new DomainPacing(execution.pacer(), lifeCycle, partitions, this::committer);
        this.last = restored;
        this.number = directory.newestNumber();
        this.thread = execution.snapshotThread(lifeCycle.system());
        this.chunkWriters = execution.chunkWriters(lifeCycle.system());
    }

    /** Makes the cut of each snapshot a commit. Call once, while the system is built. */
    public Committer withCommits(List<CommitPart> parts, Persistence found) {
        committer = new Committer(domain(), lifeCycle.commits(), parts, cut, time, found, sections.position(),
                sections.registry()::storeBytes, this::forCommits);
        asCommits = new SnapshotCommits.Of(committer);
        return committer;
    }

    /** Lets the first snapshot be a thin one on top of the restored one. Call it while the system is built. */
    public void buildOn(Manifest restored) {
        base = restored;
    }

    /** {@return whether another system is known to have taken the directory or the claim} That is final. */
    public boolean isTakenOver() {
        return directory.isLost();
    }

    /** {@return what makes the commits, null if the system makes none} */
    public @Nullable Committer committer() {
        return committer;
    }

    /** {@return the figures of the commits, empty if the system makes none} */
    public Optional<CommitStatistics> commits() {
        return Optional.ofNullable(committer).map(Committer::statistics);
    }

    private CompletableFuture<Optional<Throwable>> forCommits(boolean beforeStart) {
        Request request = new Request();
        request.forCommits = true;
        request.beforeStart = beforeStart;
        if (beforeStart) {
            take(request);
        } else {
            submit(request);
        }
        return request.outcome.thenApply(_ -> Optional.ofNullable(request.failure));
    }

    /** Takes the snapshot that replaces a replayed journal, and waits for it. If it fails, the journal stays. */
    public void replaceJournal() {
        var _ = pacing.hurryUntil(request(false).outcome).join();
    }

    /** Adds an action to run at each cut. Call before the first cut. */
    public void atCut(AtCut action) {
        atCut.add(action);
    }

    /**
     * Where and when snapshots are taken.
     *
     * @return the settings
     */
    public SnapshotSettings settings() {
        return settings;
    }

    /**
     * {@return the newest snapshot: the last one taken, else the one the system was restored from; empty if there is
     * none}
     */
    public Optional<Snapshot> last() {
        return Optional.ofNullable(last);
    }

    /**
     * Why the last attempt failed; empty if it succeeded.
     *
     * @return the failure of the last attempt
     */
    public Optional<SnapshotException> failure() {
        return Optional.ofNullable(failure);
    }

    /** {@return the number of snapshots taken since the start} */
    public long taken() {
        return taken.get();
    }

    /** {@return the number of failed attempts since the start} */
    public long failures() {
        return failures.get();
    }

    /**
     * {@return the complete snapshots on disk, newest first} One that cannot be read is omitted, and the log says why.
     *
     * @throws SnapshotException if the directory cannot be read
     */
    public List<Snapshot> all() {
        return Interrupts.setAside(() -> directory.snapshots()
                .reversed()
                .stream()
                .flatMap(path -> described(path).stream())
                .toList());
    }

    private Optional<Snapshot> described(Path path) {
        try {
            return Optional.of(Persistence.describe(SnapshotReader.open(directory, path)));
        } catch (SnapshotException e) {
            if (Files.exists(path)) { // else it was old and has just been removed
                LOG.warn("A snapshot of domain {} is not listed because it cannot be read", domain(), e);
            }
            return Optional.empty();
        }
    }

    /** {@return whether a system that stops saves its state} */
    public boolean savesAtEnd() {
        return settings.onShutdown() || lastRequired;
    }

    /** {@return whether the stored state of a stopped system contains the frames that other domains have not confirmed} */
    public boolean keepsUnconfirmedFrames() {
        return savesAtEnd() || asCommits.keepsUnconfirmedFrames();
    }

    /** Lets the system take a last snapshot whatever the settings say, as a domain that moves must. */
    public void requireLast() {
        lastRequired = true;
    }

    /**
     * Tells whether the system has saved all of its state.
     *
     * @return completes when the system has stopped and unlocked its directory: with true if its last snapshot is
     *     complete, with false if that failed, was not wanted, or the system never ran
     */
    public CompletableFuture<Boolean> closed() {
        return closed.copy();
    }

    /** {@return whether a snapshot is being taken} */
    public boolean isUnderWay() {
        return underWay;
    }

    /** {@return how far the snapshot is that is being taken, or the cleanup after a start; empty if there is neither} */
    public Optional<SnapshotProgress> progress() {
        return pacing.progress();
    }

    /** {@return by how much the last snapshot is older only because it and the next one have left time for calls} */
    public Duration rested() {
        return pacing.rested();
    }

    /** Starts the background verification of the restored snapshot and the periodic snapshots, if configured. */
    public void start(@Nullable SnapshotReader newest) {
        pacing.open();
        if (newest != null && directory.claim() != null) {
            cleanUpBeside(); // callers have waited for the first snapshot, so it has left that
        }
        if (newest != null && settings.verification() == SnapshotSettings.Verification.BACKGROUND) {
            timers.after(VERIFY_AFTER, () -> verifyBeside(newest));
        }
        if (settings.interval().isPositive()) {
            Manifest first = base;
            boolean early = first != null && first.thin() != null && settings.interval().compareTo(AFTER_THIN) > 0;
            timers.after(early ? AFTER_THIN : settings.interval(), this::takeRegularly);
        } else if (committer != null) {
            Manifest first = base;
            boolean missed = newest != null && first != null && first.thin() != null
                    && DailySnapshots.isDueBetween(newest.manifest().time(), time.now(), domain());
            takeDaily(missed ? AFTER_THIN : DailySnapshots.until(time.now(), domain()));
        }
        if (copies != null) {
            expireLater(copies);
        }
    }

    private void cleanUpBeside() {
        try {
            thread.execute(() -> {
                removalIsPlanned = false;
                if (!ended) {
                    pacing.remove(this::cleanUpStore);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("The system has stopped; its next start removes what is left", e);
        }
    }

    private void cleanUpStore(Pace own) {
        cleanup.writeBackCache(own, pacing::isAwaited);
        if (!cleanup.removeFromStore(own) && !removalIsPlanned && lifeCycle.phase() == LifeCycle.Phase.RUNNING) {
            removalIsPlanned = true;
            timers.after(REMOVE_AGAIN_AFTER, this::cleanUpBeside);
        }
    }

    /** Has copies from before upgrades deleted when their time is over, even if no snapshot is ever taken. */
    public void expire(@Nullable CopyRetention retention) {
        copies = retention;
    }

    private void expireLater(CopyRetention retention) {
        if (!retention.isEmpty()) {
            timers.after(retention.interval(), () -> expireBeside(retention));
        }
    }

    private void expireBeside(CopyRetention retention) {
        try {
            thread.execute(() -> {
                pacing.remove(retention::removeExpired);
                expireLater(retention);
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("The system has stopped; its next start looks after the copies", e);
        }
    }

    private void verifyBeside(SnapshotReader newest) {
        try {
            thread.execute(() -> verify(newest));
        } catch (RejectedExecutionException e) {
            LOG.debug("The system stopped before its snapshot was checked", e);
        }
    }

    private void verify(SnapshotReader newest) {
        try {
            newest.verify(Set.of());
            LOG.info("Snapshot {}, which domain {} was restored from, is intact", newest.manifest().name(), domain());
        } catch (RuntimeException damaged) {
            panics
                    .panic(partitions.all().getFirst().mailbox(),
                            PanicEvidence.without(damaged, "snapshot " + newest.manifest().name()), PanicScope.SYSTEM,
                            -1, Thread.currentThread().getName(), callbacks::run);
        }
    }

    private void takeRegularly() {
        var _ = take().whenComplete((_, _) -> {
            if (lifeCycle.accepting()) {
                timers.after(settings.interval(), this::takeRegularly);
            }
        });
    }

    private void takeDaily(Duration delay) {
        timers.after(delay, () -> {
            var _ = take().whenComplete((_, _) -> {
                if (lifeCycle.accepting()) {
                    takeDaily(DailySnapshots.until(time.now(), domain()));
                }
            });
        });
    }

    /**
     * Takes a snapshot once the current one is complete. Joins a request that already waits for that. While handlers
     * run, it goes in small steps, and may take minutes.
     */
    public CompletableFuture<Snapshot> take() {
        return request(false).result.copy();
    }

    /** Takes a snapshot after all that were requested before, with an action that prepares and follows its cut. */
    public CompletableFuture<Snapshot> take(AtCut action) {
        Request request = new Request(action);
        var _ = pacing.hurryUntil(request.cutMade); // other domains wait for that
        return submit(request).result;
    }

    /**
     * Makes the last snapshot short, while handlers still run: takes one now, and creates {@link SpareFiles} for the chunks that
     * have changed again by then.
     */
    public CompletableFuture<Snapshot> prepareLast() {
        Request request = new Request();
        request.preparesLast = true;
        var _ = pacing.hurryUntil(request.outcome);
        return submit(request).result;
    }

    /** Takes a snapshot if the log is long. The next owner asks for this before it downloads the domain. */
    public CompletableFuture<?> shortenLog() {
        return idle().thenCompose(_ -> committer != null && committer.loggedBytes() > SHORT_LOG_BYTES
                ? pacing.hurryUntil(request(false).outcome)
                : CompletableFuture.completedFuture(true));
    }

    /** Completes when the last snapshot of a domain that moves would be short, and would wait for no other. */
    public CompletableFuture<?> prepareMove() {
        return idle().thenCompose(
                _ -> allowsThin() ? CompletableFuture.completedFuture(true) : prepareLast().thenApply(_ -> true));
    }

    /** Completes when the snapshots that were requested so far have ended, and fails if the system has stopped. */
    private CompletableFuture<?> idle() {
        return pacing.hurryUntil(CompletableFuture.completedFuture(true).thenRunAsync(() -> {}, thread));
    }

    private boolean allowsThin() {
        return base != null && committer != null && committer.allowsThinSnapshot();
    }

    /**
     * As {@link Rollback#pin}. Call it from {@link AtCut#complete}, as old snapshots are removed right after that.
     *
     * @throws SnapshotException if the directory cannot be written
     */
    public void pin(Set<Long> numbers) {
        Rollback.pin(directory, numbers);
    }

    /**
     * Checks that the directory is still this system's, before somebody else writes there on its behalf.
     *
     * @throws SnapshotException if it has vanished, or another system has taken it
     */
    public void requireLock() {
        directory.look();
    }

    /**
     * Lets the owner of a later epoch take the directory while this system runs. Only with commits, before the start.
     *
     * @param epoch in which this system runs its domain
     * @return a path to the directory that leads nowhere once it was taken
     */
    public Path fence(int epoch) {
        return directory.fence(epoch);
    }

    private Request request(boolean isLast) {
        Request request = new Request();
        synchronized (this) {
            if (waiting != null) {
                waiting.isLast |= isLast;
                return waiting;
            }
            request.isLast = isLast;
            waiting = request;
        }
        return submit(request);
    }

    private Request submit(Request request) {
        try {
            thread.execute(() -> take(request));
        } catch (RejectedExecutionException e) {
            begins(request);
            request.failure = lifeCycle.stopped();
            request.outcome.complete(false);
            request.result.completeExceptionally(lifeCycle.stopped());
        }
        return request;
    }

    /** Marks the request as begun. Later requests get the next snapshot. */
    private synchronized boolean begins(Request request) {
        if (request.equals(waiting)) {
            waiting = null;
        }
        return request.isLast;
    }

    private void take(Request request) {
        underWay = true;
        try {
            Snapshot taken = pacing.paced(own -> {
                own.awaitOthers(); // first, so that further requests join this one meanwhile
                return takeNow(request, begins(request), own);
            });
            ended = begins(request);
            this.taken.incrementAndGet();
            underWay = false;
            LOG.info("Snapshot {} of domain {}: {} instances, {} messages, {} bytes, of which {} were written, in {};"
                    + " no handler ran for {}", taken.name(), domain(), taken.instances(), taken.messages(),
                    taken.bytes(), taken.written(), taken.duration(), taken.pause());
            callbacks.complete(request.result, taken);
            request.outcome.complete(true);
        } catch (Throwable thrown) { // whatever it is, a caller waits for it, and the system keeps running
            boolean isLast = begins(request);
            SnapshotException reason = thrown instanceof SnapshotException known ? known
                    : new SnapshotException("No snapshot was taken: " + thrown, thrown);
            boolean repeated = (request.forCommits && failure != null)
                    || (!isLast && committer != null && committer.isStoreAway());
            request.failure = reason;
            failure = reason;
            failures.incrementAndGet();
            underWay = false;
            LOG.atLevel(repeated ? Level.DEBUG : Level.ERROR)
                    .setCause(reason)
                    .log("No snapshot was taken of domain {}; {}", domain(), consequence(isLast));
            callbacks.fail(request.result, reason);
            request.outcome.complete(false);
        }
    }

    /** A machine may run many, whose snapshots have the same names. */
    private int domain() {
        return sections.registry().domain();
    }

    private Snapshot takeNow(Request request, boolean isLast, SnapshotPace own) {
        boolean early = lifeCycle.phase().compareTo(LifeCycle.Phase.RUNNING) < 0;
        if ((early && !request.forCommits) || lifeCycle.isStopped() || ended) {
            throw new SnapshotException(
                    lifeCycle.system() + " is not running; a snapshot needs a running system");
        }
        // Callers wait for the first snapshot of a run, and for the last one before a move.
        boolean first = taken.get() == 0;
        boolean awaited = first ? request.forCommits : isLast && lastRequired;
        KeptStores kept = awaited && allowsThin() ? new KeptStores(Objects.requireNonNull(base), first) : null;
        base = null;
        directory.requireOwn();
        number = Math.max(number, directory.newestNumber()) + 1; // one may have been put back while the system runs
        Instant now = time.now();
        String name = SnapshotDirectory.name(now, number);
        List<AtCut> actions = Stream.concat(request.atCut.stream(), atCut.stream()).toList();
        own.begin(SnapshotProgress.Phase.WRITING);
        SnapshotJob job = new SnapshotJob(cut, partitions, storage, sections.blocks(), sections,
                new SnapshotWriter(directory, name, kept == null ? null : kept.earlier(), spares, chunkWriters, own),
                number, name, now, actions, settings.patience(), isLast, kept, own);
        Snapshot result = save(job, request);
        failure = null; // the state is safe, and the removal may take minutes
        own.begin(SnapshotProgress.Phase.REMOVING);
        int keep = settings.keep();
        // Another machine may wait for the domain. A later snapshot removes the one too many.
        cleanup.removeFiles(name, job.endsDomain() && keep < Integer.MAX_VALUE ? keep + 1 : keep, own);
        if (kept == null) {
            cleanUpStore(own);
        }
        if (request.preparesLast) {
            spares.create(job.outdated());
        }
        last = result;
        pacing.forgetEarlierRests();
        return result;
    }

    /** Makes a snapshot the newest one, and releases the commits that wait for it. */
    private Snapshot save(SnapshotJob job, Request request) {
        boolean complete = false;
        pacing.follow(job);
        try {
            job.cut(asCommits);
            request.cutMade.complete(true);
            job.begin();
            if (request.beforeStart) {
                job.copyAlone();
            } else {
                execution.copyChunks(job);
            }
            Snapshot taken = job.complete(directory.claim() != null, asCommits);
            complete = true;
            base = directory.claim() == null ? null : job.manifest();
            asCommits.complete(number);
            return taken;
        } finally {
            pacing.follow(null);
            job.end();
            asCommits.end();
            if (!complete) {
                job.abandon();
            }
        }
    }

    /**
     * Stops taking snapshots. Takes a last one first if wanted.
     *
     * @param again whether to retry after a failure, as its cause may be gone
     */
    public void stop(boolean wanted, BooleanSupplier again) {
        if (wanted && savesAtEnd()) {
            hearAboutTheLock();
            boolean thin = lastRequired && allowsThin();
            boolean taken = succeeds(request(true));
            if (!taken && thin && !directory.isLost() && !Objects.requireNonNull(committer).isStoreAway()) {
                taken = succeeds(request(true)); // a full one needs neither the log nor the earlier files
            }
            while (!taken && again.getAsBoolean()) {
                taken = succeeds(request(true));
            }
        }
        execution.endSnapshots(thread, STOP_PATIENCE);
    }

    private String consequence(boolean isLast) {
        if (directory.isLost()) {
            return "this system no longer owns its state";
        }
        return isLast ? "it stops, and resumes from the previous one, and its commits if any"
                : "it keeps running";
    }

    private static boolean succeeds(Request request) {
        return request.outcome.completeOnTimeout(false, STOP_PATIENCE.toMinutes(), TimeUnit.MINUTES).join();
    }

    /** A lost lock fails a normal snapshot so that it is noticed. It must not fail the last one. */
    private void hearAboutTheLock() {
        try {
            directory.requireOwn();
        } catch (SnapshotException e) {
            LOG.error("Before the last snapshot of domain {}: {}", domain(), e.getMessage());
        }
    }

    /** Closes the directory. Nothing uses it after this. */
    public void close() {
        pacing.close();
        try (directory) {
            spares.remove();
        } finally {
            closed.complete(ended);
        }
    }
}
