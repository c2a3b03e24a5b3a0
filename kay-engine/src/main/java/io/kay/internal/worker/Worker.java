package io.kay.internal.worker;

import java.lang.ref.WeakReference;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import org.jctools.queues.varhandle.MpmcVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.PanicScope;
import io.kay.World;
import io.kay.internal.dispatch.Safepoint;
import io.kay.internal.guard.Text;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.panic.Panics;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Routing;
import io.kay.internal.route.SendProbe;
import io.kay.internal.turn.Completions;
import io.kay.internal.turn.Runner;
import io.kay.internal.turn.TurnPublisher;
import io.kay.internal.turn.UndoableCall;
import io.kay.internal.turn.failure.ExitDetector;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;
import io.kay.internal.turn.world.TurnWorld;

/**
 * Runs turns, one at a time. {@link NextPartition} chooses them; some are stolen from other workers, so a slow handler
 * delays only its own partition. Without work it looks for some briefly, then sleeps until it is woken. On a pod it has
 * no thread of its own: it borrows one for a slice of time, and "its thread" means that one.
 */
public class Worker implements Runnable, Runner {

    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

    /** How long messages from external threads gather before they are taken over. */
    private static final long GATHER_NANOS = 5_000;
    private static final long FULL_HEAP_PAUSE_NANOS = 20_000_000;

    private final Services services;
    private final Workers workers;
    private final TimeSource time;
    private final int index;
    private final TurnPublisher publisher;
    private final UndoableCall call;
    private final TurnWorld world;
    private final WeakReference<Runner> self;
    private final Completions completions;
    private final MpmcVarHandleArrayQueue<Mailbox> ready;
    private final NextPartition next;
    /** Whether its thread sleeps. See {@link WorkSearch} and {@link #wake}. */
    private final AtomicBoolean parked = new AtomicBoolean();
    private final WorkSearch search;
    private final String name;
    private final WorkerThread carrier;
    /** Null between two slices. Volatile: set before the safepoint is read, which a cut sets before it reads this. */
    private volatile @Nullable Thread thread;
    /** The same for {@link #isCurrentThread}, which handlers pay for. Only that thread ever finds itself here. */
    private @Nullable Thread current;
    /** Whether that thread has its {@linkplain WorkerMarks mark}. A simulated worker has no thread, and marks each turn. */
    private boolean marked;
    /** Whether its next slice follows a sleep. Whoever wakes it counts it as looking for work. */
    private boolean woken;
    private final Safepoint safepoint = new Safepoint();
    private final TurnProgress progress = new TurnProgress();
    /** The partition whose turn runs. Other threads read it only if this one never returns, see {@link #handOver}. */
    private @Nullable Partition turning;
    /** Whether another worker has replaced this one. Set once, by its own thread or when that never returns. */
    private volatile boolean relieved;

    /** When the last turn ended, or, after an idle period, when the next one begins. */
    private long now;
    /** Whether the turn has asked to let external threads run. */
    private boolean waited;

    /**
     * The parts of a system that its workers use.
     *
     * @param system name of the system
     * @param callbacks runs the listeners of a panic between two turns
     * @param turnMessages maximum number of user messages in a turn
     * @param threads creates the workers' threads
     * @param shared the threads that the workers borrow instead, if any
     */
    public record Services(String system, Workers workers, Routing routing, Partitions partitions, PendingAsks asks,
            Panics panics, Callbacks callbacks, TurnWorld.Services world, TimeSource time,
            int turnMessages,
            ThreadFactory threads, @Nullable SharedThreads shared) {}

    /**
     * A worker, whose thread is not yet started.
     *
     * @param index its place among the workers
     */
    @SuppressWarnings("this-escape") // to a thread that starts later
    public Worker(Services services, int index, TurnPublisher publisher) {
        // A partition is in at most one queue, and only once, so the queue never overflows.
        this(services, index, publisher,
                new MpmcVarHandleArrayQueue<>(Math.max(2, services.routing().registry().mailboxes().size())));
    }

    private Worker(Services services, int index, TurnPublisher publisher, MpmcVarHandleArrayQueue<Mailbox> ready) {
        this.services = services;
        this.workers = services.workers();
        this.time = services.time();
        this.index = index;
        this.publisher = publisher;
        this.call = publisher.call();
        this.world = new TurnWorld(this, publisher.outbox(), services.world());
        this.self = new WeakReference<>(this);
        Executor viewers = services.world().sender().durability().continuations(services.callbacks()::run);
        this.completions = new Completions(services.asks(), this::standIfWanted, viewers, call);
        this.ready = ready;
        this.next = new NextPartition(workers, index, ready, services.partitions());
        this.search = new WorkSearch(workers, parked, safepoint, services.asks());
        this.name = services.system() + "-worker-" + index;
        SharedThreads shared = services.shared();
        if (shared == null) {
            WorkerThread.Own own = WorkerThread.Own.of(services.threads(), name, this);
            carrier = own;
            carriedBy(own.thread());
        } else {
            carrier = new WorkerThread.Borrowed(shared, shared.task(this::runSlice));
        }
    }

    private void carriedBy(@Nullable Thread value) {
        current = value;
        thread = value;
        marked = false;
    }

    public MpmcVarHandleArrayQueue<Mailbox> ready() {
        return ready;
    }

    /** Null while it has borrowed none. */
    public @Nullable Thread thread() {
        return thread;
    }

    WorkerThread carrier() {
        return carrier;
    }

    /** Where its thread is; empty without one. Any thread. */
    public StackTraceElement[] stack() {
        Thread running = thread;
        return running == null ? new StackTraceElement[0] : running.getStackTrace();
    }

    /** Whether no thread will run it any more. Any thread. */
    public boolean hasEnded() {
        return carrier.hasEnded();
    }

    /** Whether a cut must wait for it. If not, it checks its safepoint before its next handler. Any thread. */
    protected boolean mayRunHandler() {
        Thread running = thread;
        return running != null && !isParked() && running.isAlive() && !relieved;
    }

    /** Whether its thread is in {@link System#exit}. Any thread. */
    @SuppressWarnings("ReferenceEquality") // a borrowed thread may have gone on to the handler of another worker
    boolean hasExited() {
        Thread running = thread;
        return running != null && ExitDetector.isIn(running) && running == thread;
    }

    /** That of its thread, so that a report leads to the right one in a dump; without one, its {@link #ownName}. */
    @Override
    public String name() {
        Thread running = thread;
        return running == null ? name : running.getName();
    }

    /** The same whichever thread runs it. */
    public String ownName() {
        return name;
    }

    @Override
    public final Safepoint safepoint() {
        return safepoint;
    }

    public boolean isParked() {
        return parked.get();
    }

    /** Whether the caller has to wake its thread: it sleeps, and nobody else wakes it. It then looks for work. Any thread. */
    boolean wake() {
        return parked.get() && parked.compareAndSet(true, false);
    }

    /** Whether another worker has replaced it, so that no one needs to wait for it. */
    boolean isRelieved() {
        return relieved;
    }

    @Override
    public boolean isCurrentThread() {
        return Thread.currentThread() == current;
    }

    /** Turns run, including the current one. */
    public long turns() {
        return (progress() + 1) / 2;
    }

    /** Odd while a turn runs. If even, all turns so far have published what they sent. */
    long progress() {
        return progress.get();
    }

    /** Its current activity, as far as a single check can tell; null if it runs no user code. Any thread. */
    @Nullable
    public Activity activity() {
        long before = progress();
        Activity seen = new Activity(this, progress.lane(), progress.began(), before, completions.callback());
        boolean busy = before % 2 == 1 || seen.callback() > 0;
        return busy && progress() == before ? seen : null;
    }

    /** Whether the current or last turn is one of this partition. Only this thread. */
    boolean runs(Mailbox partition) {
        return progress.lane() == partition.lane();
    }

    @Override
    public Outbox outbox() {
        return publisher.outbox();
    }

    @Override
    public final UndoableCall call() {
        return call;
    }

    @Override
    public void publishSent() {
        publisher.flush();
    }

    @Override
    public void recordSends(Mailbox sender) {
        publisher.recordFor(sender);
    }

    @Override
    public World world() {
        return world;
    }

    @Override
    public Completions completions() {
        return completions;
    }

    @Override
    public void run() {
        UserCode.ownThread();
        while (workers.running()) {
            try {
                work();
            } catch (OutOfMemoryError _) { // between two turns, where it owns no partition
                LockSupport.parkNanos(FULL_HEAP_PAUSE_NANOS);
            }
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // as a favour, not a way to order things
    private void work() {
        readClock();
        while (workers.running()) {
            standIfWanted();
            Mailbox mailbox = next.take(progress.started());
            if (mailbox != null) {
                if (search.end()) {
                    readClock();
                }
                turn(services.partitions().of(mailbox));
                if (waited) {
                    waited = false;
                    Thread.yield(); // a sender may need this processor
                }
            } else if (!search.goesOn()) {
                search.sleep();
                if (safepoint.isWanted()) { // a cut may have counted it as standing, so it must touch nothing
                    workers.globalSafepoint().stand(this);
                }
                workers.awoke();
            }
        }
    }

    /** Runs turns on a borrowed thread, until none is left or the others have waited long enough. */
    private void runSlice() {
        carriedBy(Thread.currentThread());
        boolean continues = true;
        try {
            if (safepoint.isWanted()) { // a cut may have counted it as standing, so it must touch nothing
                workers.globalSafepoint().stand(this);
            }
            continues = workers.running() && !relieved && runTurns();
        } catch (OutOfMemoryError _) { // between two turns, where it owns no partition
            LockSupport.parkNanos(FULL_HEAP_PAUSE_NANOS);
        } finally {
            carriedBy(null);
            if (continues) {
                carrier.wake();
            } else if (workers.running() && !relieved) {
                woken = true;
                parked.set(true);
                workers.wakeIfReady();
            }
            if (safepoint.isWanted()) {
                workers.globalSafepoint().left();
            }
        }
    }

    /** Returns whether there may be more to do. */
    private boolean runTurns() {
        workers.awoke();
        long begin = readClock();
        Mailbox mailbox = next.take(progress.started());
        if (woken) {
            woken = false;
            workers.endSearch();
        }
        while (mailbox != null) {
            turn(services.partitions().of(mailbox));
            if (relieved) {
                return false;
            }
            if (waited || now - begin >= SharedThreads.BRIEF_NANOS || safepoint.isWanted() || !workers.running()) {
                waited = false;
                next.putBack();
                return workers.hasReady();
            }
            mailbox = next.take(progress.started());
        }
        return false;
    }

    @Override
    public final void standIfWanted() {
        if (safepoint.isWanted()) {
            publisher.flush();
            workers.globalSafepoint().stand(this);
            readClock();
        }
    }

    /** Publishes what a turn interrupted by a cut has sent. A worker with its own thread has nothing to do here. */
    public void publishForCut() {
        // endTurn has published everything
    }

    private void turn(Partition partition) {
        boolean whole = false;
        turning = partition;
        begun(partition);
        try {
            enter(partition);
            endTurn(partition);
            if (relieved) {
                return;
            }
            whole = true;
            partition.leave(this);
        } catch (Throwable thrown) { // the engine itself failed: lose neither the worker nor the evidence
            if (relieved) {
                LOG.error("{} stopped the system, and a later action failed", name(), thrown);
                return;
            }
            recover(partition, thrown, whole);
        }
        turning = null;
        UserCode.clearInterrupt(); // a handler may have left it set, and then the worker could not sleep
        ended();
    }

    /** The panic must be recorded before the partition is left. If the heap is too full for that, it waits for room. */
    private void recover(Partition partition, Throwable thrown, boolean left) {
        boolean recorded = false;
        while (true) {
            try {
                if (!recorded) {
                    failed(partition, thrown);
                    recorded = true;
                }
                if (!left) {
                    partition.leaveAfterFailure(this);
                }
                return;
            } catch (OutOfMemoryError full) {
                if (!workers.running()) {
                    throw full;
                }
                LockSupport.parkNanos(FULL_HEAP_PAUSE_NANOS);
            }
        }
    }

    /** As {@link TurnWorld#grantsReserve}. */
    public final boolean grantsReserve(long bytes) {
        return world.grantsReserve(bytes);
    }

    /** The first part of a turn: handles messages. */
    public final void enter(Partition partition) {
        if (!marked && partition.type().withdraws()) {
            WorkerMarks.mark(self);
            marked = Thread.currentThread() == current;
        }
        world.enter(partition);
        if (partition.type().hasBeans()) {
            TurnSurroundings.handle(partition, this);
        } else {
            partition.handle(this);
        }
        world.leave();
    }

    // Replacing this worker

    /**
     * Has another worker replace this one if its thread, the caller, runs user code after a turn. That code may then
     * wait for anything. The remaining actions after the turn run first.
     *
     * @return whether it was replaced; false within a handler
     */
    public boolean standAside() {
        if (!mayStandAside()) {
            return false;
        }
        completions.run();
        workers.relieve(this);
        return true;
    }

    /** Whether {@link #standAside} would have an effect. Its own thread only. */
    public boolean mayStandAside() {
        return completions.isRunning();
    }

    /** Creates a worker that takes over this one's queue. */
    Worker substitute() {
        return new Worker(services, index, new TurnPublisher(services.routing(), new SendProbe()), ready);
    }

    /**
     * Ends the current handler, as its thread is in {@link System#exit}. That thread's writes
     * are visible here: it has started the shutdown hooks, or waits for a lock that the JVM took a snapshot of.
     */
    void cutShort() {
        Partition partition = turning;
        if (partition == null || completions.isRunning()) {
            return;
        }
        try {
            partition.cutShort(stack());
        } catch (Throwable thrown) { // the rest of the turn must not be lost as well
            LOG.error("The turn of {} could not be ended properly", partition, thrown);
        }
    }

    /** Hands over its partitions. Called by its own thread, or when that thread never returns. */
    void handOver() {
        relieved = true;
        Partition partition = turning;
        if (partition != null) {
            turning = null;
            publisher.flush();
            partition.leave(this);
            ended();
        }
        Mailbox chosen = next.takeChosen();
        if (chosen != null) {
            workers.enqueue(chosen);
        }
    }

    @Override
    public final long now() {
        return now;
    }

    @Override
    public final long readClock() {
        now = time.nanoTime();
        return now;
    }

    /** A turn begins. */
    public final void begun(Partition partition) {
        publisher.begin(now);
        publisher.recordFor(partition.mailbox());
        progress.begin(partition.mailbox(), now);
    }

    /** The turn has ended and published what it sent. */
    public final void ended() {
        progress.end();
    }

    /** The engine's own part of a turn threw. */
    public final void failed(Partition partition, Throwable thrown) {
        UserCode.log(() -> LOG.error("The turn of {} failed", partition, Text.loggable(thrown)));
        services.panics()
                .panic(partition.mailbox(), PanicEvidence.without(thrown, "the engine's own work"), PanicScope.SYSTEM,
                        -1, name(), services.callbacks()::run);
    }

    @Override
    public int turnMessages() {
        return services.turnMessages();
    }

    @Override
    public boolean gathers(long since) {
        return now - since < GATHER_NANOS;
    }

    @Override
    public final void waits() {
        waited = true;
    }

    /** Starts the thread. */
    public void start() {
        carrier.start();
    }

    /** Makes it check whether to end, even if it sleeps. */
    public void end() {
        carrier.wake();
    }

    @Override
    public final boolean runsNext(Mailbox mailbox) {
        return next.is(mailbox);
    }

    /** Whether the next turn is already chosen. */
    final boolean isNextChosen() {
        return next.isChosen();
    }

    @Override
    public final boolean isQueueEmpty() {
        return ready.isEmpty();
    }

    /** A simulated worker has no thread that could finish the pass at a stop. */
    @Override
    public final boolean interruptsPass(RegisteredType<?> type) {
        return Thread.currentThread() == current && (!completions.isEmpty() || workers.hasReadyBeside(type))
                && workers.interruptedPasses().add();
    }

    @Override
    public final void passGoesOn() {
        workers.interruptedPasses().remove();
    }

    @Override
    public void enqueueAgain(Mailbox mailbox) {
        workers.enqueueAgain(mailbox, this);
    }

    /** Publishes what the turn sent, then runs its completions. */
    private void endTurn(Partition partition) {
        if (completions.isEmpty()) {
            publisher.flush(next.after(partition));
        } else {
            // The actions may take long, or wait for the messages just sent. No one may have to wait for them in turn.
            publisher.flush();
            ended();
            completions.run();
        }
    }
}
