package io.kay.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.DeadLetter;
import io.kay.KayException;
import io.kay.internal.commit.Commits;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.engine.Execution;
import io.kay.internal.lifecycle.Clock;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.reply.SystemFuture;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Routing;
import io.kay.internal.route.SendProbe;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.save.Committer;
import io.kay.internal.storage.save.SnapshotJob;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.run.Partitions;
import io.kay.internal.worker.GlobalSafepoint;
import io.kay.internal.worker.Worker;

/** Offers the work of one system as single steps, each run on the thread that requests it. One thread. */
final class SteppedExecution implements Execution, StepSource {

    private static final int LONGEST_DELAY_STEPS = 64;
    /** Numbers of external senders; the caller has 0. Each uses its own outbox. */
    private static final long CLOCK = 1;
    private static final long FIRST_OFFLOADED = 2;

    private final Schedule schedule;
    private final Disk disk;
    private final VirtualClock clock;
    private final SteppedExecutor offloaded = new SteppedExecutor();
    private final List<SteppedWorker> workers = new ArrayList<>();
    /** Partitions ready to run, in the order in which they became ready. */
    private final List<Mailbox> ready = new ArrayList<>();
    /** Results requested outside a step, possibly still unanswered. Any thread. */
    private final Set<SystemFuture<?>> asked =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    /** The thread that asked last. Volatile: read by the detector's thread. */
    private volatile @Nullable Thread asks;
    private boolean watched;
    /** Step count when the test was last seen waiting, -1 if it was not. Detector's thread only. */
    private long waitedAt = -1;
    private @Nullable LifeCycle lifeCycle;
    private @Nullable Partitions partitions;
    private @Nullable Committer committer;
    private boolean commitsStalled;
    private @Nullable GlobalSafepoint safepoint;
    private BiConsumer<Committer, Commits> commitSteps = (steps, _) -> committer = steps;
    private boolean late;
    private long missedCuts;
    private long sender;
    private boolean frozen;
    /** Whether the crash comes between the flush of the last commit and its acknowledgement. */
    private boolean storedAtCrash;
    /** Whether it saves its state because it stops. What it handled now, it would handle again when it resumes. */
    private boolean savesLast;

    SteppedExecution(Schedule schedule, Disk disk) {
        this.disk = disk;
        this.schedule = schedule;
        this.clock = new VirtualClock(schedule.time());
    }

    DecisionSource decisions() {
        return schedule.decisions();
    }

    SimulationProbe probe() {
        return schedule.probe();
    }

    /** The partitions of the system. After it was built. */
    Partitions partitions() {
        return Objects.requireNonNull(partitions);
    }

    /** Where the workers stand for a cut. After the system was built. */
    GlobalSafepoint safepoint() {
        return Objects.requireNonNull(safepoint);
    }

    boolean isBuilt() {
        return partitions != null;
    }

    /** The number of the system's domain. */
    int domain() {
        return partitions().registry().domain();
    }

    /** Lets the system stand still, its timers included, or lets it go on. */
    void freeze(boolean value) {
        frozen = value;
    }

    /** Leaves the steps of commits to the caller, as to a pod. Before the system is built. */
    void leaveCommitsTo(BiConsumer<Committer, Commits> driver) {
        commitSteps = driver;
    }

    /** Whether the workers miss each cut, as if their handlers did not return. */
    void late(boolean value) {
        late = value;
    }

    /** A cut asks whether it must wait for a worker. */
    boolean missesCut() {
        missedCuts += late ? 1 : 0;
        return late;
    }

    /** Grows whenever a cut waits for a worker. */
    long missedCuts() {
        return missedCuts;
    }

    /** The system has crashed: it runs no further step, and acknowledges nothing more. */
    void halt() {
        frozen = true;
        if (lifeCycle != null) {
            Commits commits = lifeCycle.commits();
            probe().publications().restore(storedAtCrash ? commits.open() - 1 : commits.durable());
            commits.end(KayException.inDoubt(lifeCycle.stopped()));
        }
    }

    /**
     * Nobody can tell whether a commit survives a crash while it is written, and so neither whether its events exist. If
     * such a commit is under way, this has the crash come when it is stored, and before it is acknowledged.
     */
    void crashAfterEventsAreStored(Runnable crash) {
        Commits commits = Objects.requireNonNull(lifeCycle).commits();
        if (committer != null && probe().publications().anyBetween(commits.durable(), commits.open())) {
            committer.fence(() -> {
                storedAtCrash = true;
                crash.run();
            });
            while (committer.delay() == 0) {
                var _ = committer.step();
            }
        }
        crash.run();
    }

    /** When the next timer fires; {@link Long#MAX_VALUE} if there is none, or if the system stands still. */
    long nextDue() {
        return frozen || savesLast ? Long.MAX_VALUE : Math.min(clock.nextDue(), commitDue());
    }

    private long commitDue() {
        long delay = committer == null || commitsStalled ? Committer.NEVER : committer.delay();
        return delay == Committer.NEVER ? Long.MAX_VALUE : nanoTime() + delay;
    }

    /** Before the start, a sender runs steps to get its commit. */
    private boolean awaitsStart() {
        return committer != null && lifeCycle != null && lifeCycle.phase() == LifeCycle.Phase.NEW;
    }

    private boolean isStopping() {
        return lifeCycle != null && !lifeCycle.accepting();
    }

    private boolean isStopped() {
        return lifeCycle != null && lifeCycle.isStopped();
    }

    private boolean standsStill() {
        return frozen || savesLast || isStopped();
    }

    long steps() {
        return schedule.steps();
    }

    /** Number of steps for which to hold the turn just handled. */
    int delay() {
        return decisions().happens(probe().faults().delay()) ? 1 + decisions().below(LONGEST_DELAY_STEPS) : 0;
    }

    /** Whether to publish a message before its turn ends. */
    boolean leavesEarly() {
        return decisions().happens(probe().faults().reorder());
    }

    /** A turn under way continues first. */
    @Override
    public void addPossible(List<Runnable> steps) {
        if (standsStill()) {
            return;
        }
        collectReady();
        List<SteppedWorker> free = new ArrayList<>();
        for (SteppedWorker worker : workers) {
            if (!worker.isInTurn()) {
                free.add(worker);
            } else if (!worker.isHeld()) {
                steps.add(worker::step);
            }
        }
        if (!free.isEmpty() && !awaitsStart()) {
            ready.forEach(mailbox -> steps.add(() -> begin(free.get(decisions().below(free.size())), mailbox)));
        }
        if (!schedule.isNested()) {
            addOffloaded(steps);
        }
        if (clock.isDue()) {
            steps.add(this::fire);
        }
        if (committer != null && !commitsStalled && committer.delay() == 0) {
            // Without a seed the first step is taken, and handlers that never rest would keep all commits away.
            steps.add(steps() % LONGEST_DELAY_STEPS == 0 ? 0 : steps.size(), committer::step);
        }
    }

    private void addOffloaded(List<Runnable> steps) {
        for (int i = 0; i < offloaded.size(); i++) {
            int index = i;
            steps.add(() -> offloaded(index));
        }
    }

    /** Work that runs while other work waits shares its thread, and so its locks and transaction. So it comes last. */
    @Override
    public void addHeldBack(List<Runnable> steps) {
        if (!standsStill()) {
            workers.stream().filter(SteppedWorker::isInTurn).forEach(worker -> steps.add(worker::step));
            if (steps.isEmpty() && schedule.isNested()) {
                addOffloaded(steps);
            }
        }
    }

    private void collectReady() {
        for (SteppedWorker worker : workers) {
            Mailbox mailbox;
            while ((mailbox = worker.ready().poll()) != null) {
                ready.add(mailbox);
            }
        }
    }

    private void begin(SteppedWorker worker, Mailbox mailbox) {
        ready.remove(mailbox);
        worker.begin(partitions().of(mailbox));
    }

    private void offloaded(int index) {
        runAs(FIRST_OFFLOADED + index, () -> schedule.runBlocking(() -> offloaded.run(index)));
    }

    private void fire() {
        runAs(CLOCK, clock::fire);
    }

    /** Runs an action as the external sender with a number. */
    void runAs(long number, Runnable action) {
        long outer = sender;
        sender = number;
        try {
            action.run();
        } finally {
            sender = outer;
        }
    }

    @Override
    public CompletableFuture<?> prepare() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public long nanoTime() {
        return schedule.time().nanos();
    }

    @Override
    public long sequence(long nanoTime) {
        return schedule.nextSequence();
    }

    @Override
    public Instant now() {
        return schedule.time().now();
    }

    @Override
    public Clock clock(String system) {
        return clock;
    }

    /** None, as time does not pass while a handler runs. */
    @Override
    public @Nullable Clock watchClock(String system) {
        return null;
    }

    @Override
    public ExecutorService blockingTasks(String system) {
        return offloaded;
    }

    /** On the calling thread, so that a test sees the effects of a step at once. */
    @Override
    public Executor callbacks(String system) {
        return Runnable::run;
    }

    @Override
    public void stopping(String system, Runnable stop) {
        stop.run();
    }

    @Override
    public Worker worker(Worker.Services services, int index) {
        SteppedWorker worker = new SteppedWorker(services, index, new SteppedOutbox(services.routing(), this), this);
        workers.add(worker);
        safepoint = services.workers().globalSafepoint();
        return worker;
    }

    @Override
    public SendProbe probe(Routing routing) {
        return probe().ofSends(routing);
    }

    @Override
    public long sender() {
        return sender;
    }

    @Override
    public boolean mayWait() {
        return !schedule.isStepping();
    }

    /** Waiting runs a step and lets time pass. */
    @Override
    public void pause(Object blocker, long nanos) {
        if (!schedule.isStepping()) {
            schedule.step();
        }
        schedule.time().moveTo(nanoTime() + nanos);
    }

    @Override
    public Dispatcher dispatcher(TurnState turn, Dispatcher generated) {
        return new ProbedDispatcher(probe(), turn, generated,
                event -> probe().publications().add(event, Objects.requireNonNull(lifeCycle).commits().open()));
    }

    @Override
    public List<Consumer<? super DeadLetter>> deadLetters(List<Consumer<? super DeadLetter>> observers) {
        List<Consumer<? super DeadLetter>> all = new ArrayList<>(observers);
        all.addFirst(probe().trace()::dead);
        return all;
    }

    /** On the calling thread, between two steps. */
    @Override
    public Executor snapshotThread(String system) {
        return Runnable::run;
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public Executor chunkWriters(String system) {
        return Runnable::run;
    }

    @Override
    public void copyChunks(SnapshotJob job) {
        savesLast = isStopping();
        while (job.copyNext()) {
            if (!schedule.isStepping() && decisions().happens(1.0 / 2)) {
                schedule.step(); // chunks that it writes to must be saved as they were before
            }
        }
        savesLast = false;
    }

    @Override
    public void runCommits(String system, Committer steps, Runnable loop) {
        commitSteps.accept(steps, Objects.requireNonNull(lifeCycle).commits());
    }

    @Override
    public void endSnapshots(Executor thread, Duration patience) {
        // none is under way
    }

    @Override
    public void begin(LifeCycle system) {
        if (lifeCycle != null) {
            throw new IllegalStateException(
                    "This builder has built a system already; drive another builder for " + system.system());
        }
        lifeCycle = system;
    }

    @Override
    public void built(Partitions all) {
        partitions = all;
        all.timers().observeBy(probe().ofTimers(all.timers().routing()));
        schedule.add(this);
    }

    @Override
    public void started(int domain, String system) {
        // may run beside others in one process, in tests of the same actors
    }

    @Override
    public void stopped(int domain, String system) {
        // as started
    }

    @Override
    public void created(SystemFuture<?> result) {
        if (schedule.isStepping()) {
            return;
        }
        asked.add(result);
        asks = Thread.currentThread();
        if (!watched) {
            watched = true;
            StuckTestDetector.add(this);
        }
    }

    /**
     * Fails the requested results if the test waits for them now and did at the last check, with no step in between.
     * Detector's thread only.
     *
     * @return whether the system has not been stopped
     */
    boolean failIfWaitedForInVain() {
        Thread test = asks;
        StackTraceElement[] stack =
                test == null || asked.isEmpty() ? new StackTraceElement[0] : test.getStackTrace();
        if (!StuckTestDetector.waits(stack)) {
            waitedAt = -1;
        } else if (waitedAt != steps()) {
            waitedAt = steps();
        } else {
            IllegalStateException reason = new IllegalStateException("The test waits in "
                    + StuckTestDetector.place(stack)
                    + ", and nothing can happen meanwhile: use kay.ask(...) or kay.collect(...), or call kay.run()"
                    + " before you wait");
            List<SystemFuture<?>> all;
            synchronized (asked) {
                all = List.copyOf(asked);
                asked.clear();
            }
            Thread.startVirtualThread(() -> all.forEach(future -> future.completeExceptionally(reason)));
        }
        return !isStopped();
    }

    @Override
    public void awaits(SystemFuture<?> result, boolean onWorker) {
        schedule.await(result);
    }

    @Override
    public void retry(Timers timers, Runnable action) {
        if (!offloaded.isShutdown()) {
            offloaded.execute(action);
        }
    }

    /** No further commit is made, as if the disk hung. */
    void stallCommits() {
        commitsStalled = true;
    }

    void commitOnce() {
        Objects.requireNonNull(committer).commitNow();
    }
}
