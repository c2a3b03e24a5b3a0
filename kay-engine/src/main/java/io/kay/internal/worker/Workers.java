package io.kay.internal.worker;

import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.Durations;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Scheduler;
import io.kay.internal.turn.BirthWaitlist;

/** The workers of one system. Decides which worker gets a partition. */
public final class Workers implements Scheduler, BirthWaitlist.TurnsUnderWay, WorkSearch.Others {

    private static final Logger LOG = LoggerFactory.getLogger(Workers.class);

    /** How often a sender spins before it wakes a worker while another one is awake. */
    private static final int MOMENT = Runtime.getRuntime().availableProcessors() > 1 ? 60 : 0;

    /** Indexed by the home of partitions. A relieved worker's place goes to its substitute. */
    private final List<Worker> workers = new CopyOnWriteArrayList<>();
    /** Workers that were replaced. */
    private final List<Worker> relieved = new CopyOnWriteArrayList<>();
    private final GlobalSafepoint globalSafepoint = new GlobalSafepoint();
    private final InterruptedPasses interruptedPasses = new InterruptedPasses();
    /**
     * How many workers look for work: awake, but in no turn. Read after a full fence by a thread that has enqueued a
     * partition: one that looks will find it, so nobody must be woken. See {@link #endSearch}.
     */
    private final AtomicInteger searching = new AtomicInteger();
    /** Set before its owner reads whether all sleep; a worker reads it after it has woken up. */
    private final AtomicReference<@Nullable Runnable> onAwake = new AtomicReference<>();
    private volatile boolean running = true; // cleared once, read by every worker between turns

    /** Adds a worker. Before any of them starts. */
    public void add(Worker worker) {
        workers.add(worker);
    }

    public List<Worker> all() {
        return workers;
    }

    /** Workers that were replaced. They still hold what they had before. */
    public List<Worker> relieved() {
        return relieved;
    }

    /** The worker whose thread is the caller, null if there is none. */
    @Nullable
    public Worker current() {
        for (Worker worker : workers) {
            if (worker.isCurrentThread()) {
                return worker;
            }
        }
        return null;
    }

    @Override
    public boolean isCurrent() {
        return current() != null;
    }

    @Override
    public boolean isRepeated() {
        Worker worker = current();
        return worker != null && !worker.completions().isForOutside();
    }

    /**
     * Replaces a worker that can no longer run turns: its thread is in {@link System#exit}, or waits for the system to
     * stop. Called by that thread, or when it never returns.
     */
    synchronized void relieve(Worker worker) {
        int index = workers.indexOf(worker);
        if (index < 0 || worker.isRelieved()) {
            return;
        }
        Worker substitute = null;
        try {
            substitute = worker.substitute();
            relieved.add(worker);
            workers.set(index, substitute);
        } catch (RuntimeException | OutOfMemoryError e) { // users supply the thread factory
            LOG.error("No worker replaces {}; queued messages may never be handled", worker.name(), e);
        }
        globalSafepoint.relieve(worker, substitute);
    }

    /**
     * Ends the turns of workers that called {@link System#exit}, and replaces those workers.
     *
     * @return whether there were any
     */
    public boolean relieveExited() {
        boolean found = false;
        for (Worker worker : workers) {
            if (!worker.isParked() && !worker.isRelieved() && worker.hasExited()) {
                found = true;
                worker.cutShort();
                relieve(worker);
            }
        }
        return found;
    }

    public GlobalSafepoint globalSafepoint() {
        return globalSafepoint;
    }

    InterruptedPasses interruptedPasses() {
        return interruptedPasses;
    }

    boolean running() {
        return running;
    }

    public void start() {
        workers.forEach(Worker::start);
    }

    private Worker home(Mailbox mailbox) {
        return workers.get(mailbox.lane() % workers.size());
    }

    @Override
    public void enqueue(Mailbox mailbox) {
        home(mailbox).ready().offer(mailbox);
        wakeForWork();
    }

    /** Enqueues a partition that has more to do after its turn. Its runner takes it again if nothing else waits. */
    void enqueueAgain(Mailbox mailbox, Worker runner) {
        Worker home = home(mailbox);
        home.ready().offer(mailbox);
        if (home.ready().size() > 1 || runner.isNextChosen() || runner.isRelieved()
                || (!home.equals(runner) && !runner.isQueueEmpty())) {
            wakeForWork();
        }
    }

    /** Something was enqueued: has a worker find it, even if all that are awake are in long turns. */
    private void wakeForWork() {
        // Full fence between the offer and the reads of searching and parked. It pairs with the writes of a worker that
        // ends its search or sleeps, which precede its last look at the queues: at least one of the two sees the other's.
        VarHandle.fullFence();
        if (searching.get() <= 0 && !isTakenSoon()) {
            wakeAny();
        }
    }

    /**
     * Whether a worker that is awake takes the work within a moment, if another one would have to be woken. That takes longer.
     * An external thread that asks one question after the other is often back before the worker that answered has ended its
     * turn. A worker does not wait: it enqueues work for others while it has some itself.
     */
    private boolean isTakenSoon() {
        int sleeping = sleeping();
        if (sleeping == 0 || sleeping == workers.size() || isCurrent()) {
            return false;
        }
        for (int i = 0; i < MOMENT; i++) {
            Thread.onSpinWait();
            if (searching.get() > 0 || !hasReady()) {
                return true;
            }
        }
        return false;
    }

    /** Whether no worker has anything to do, as far as a single check can tell. Any thread. */
    public boolean isIdle() {
        return sleeping() == workers.size();
    }

    /**
     * If all workers sleep, has the first that wakes up run an action. One caller at a time.
     *
     * @return false if one is awake, so that the action will not run
     */
    boolean whenAwake(Runnable action) {
        onAwake.set(action);
        return isIdle() || onAwake.getAndSet(null) == null;
    }

    /** The calling worker has slept. */
    void awoke() {
        Runnable action = onAwake.get() == null ? null : onAwake.getAndSet(null);
        if (action != null) {
            action.run();
        }
    }

    /** Whether a turn runs or waits for a worker, as far as a single check can tell. Any thread. */
    public boolean isBusy() {
        for (Worker worker : workers) {
            if (worker.progress() % 2 == 1) {
                return true;
            }
        }
        return hasReady();
    }

    private int sleeping() {
        int sleeping = 0;
        for (Worker worker : workers) {
            if (worker.isParked()) {
                sleeping++;
            }
        }
        return sleeping;
    }

    private void wakeAny() {
        for (Worker worker : workers) {
            if (worker.wake()) {
                searching.incrementAndGet();
                worker.carrier().wake();
                return;
            }
        }
    }

    /** A worker has given its thread back, and sleeps. As in {@link #wakeForWork}, it looks at the queues after that. */
    void wakeIfReady() {
        if (searching.get() <= 0 && hasReady()) {
            wakeAny();
        }
    }

    /** Half of the workers may look for work; more would only be in each other's way. */
    @Override
    public boolean beginSearch() {
        if (2 * searching.get() >= workers.size() && searching.get() > 0) {
            return false;
        }
        searching.incrementAndGet();
        return true;
    }

    /** Senders may have relied on this worker to find more, so another one looks in its place. */
    @Override
    public void endSearch() {
        if (searching.decrementAndGet() <= 0 && hasReady()) {
            wakeAny();
        }
    }

    @Override
    public void giveUpSearch() {
        searching.decrementAndGet();
    }

    @Override
    public boolean mustWake() {
        return hasReady() || !running;
    }

    @Override
    public long[] turnsUnderWay() {
        return workers.stream().mapToLong(Worker::progress).toArray();
    }

    @Override
    public boolean haveEnded(long[] turnsUnderWay) {
        for (int i = 0; i < turnsUnderWay.length; i++) {
            boolean ran = turnsUnderWay[i] % 2 == 1;
            if (ran && workers.get(i).progress() == turnsUnderWay[i]) {
                return false;
            }
        }
        return true;
    }

    /** Whether any partition waits for a worker. */
    public boolean hasReady() {
        for (Worker worker : workers) {
            if (!worker.ready().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** The same for the partitions of all types but one. */
    boolean hasReadyBeside(RegisteredType<?> type) {
        for (Worker worker : workers) {
            for (Mailbox waiting : worker.ready()) {
                if (!waiting.type().equals(type)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Steals a ready partition from another worker; null if there is none. */
    @Nullable
    Mailbox takeFromOthers(int worker) {
        for (int i = 1; i < workers.size(); i++) {
            Mailbox mailbox = workers.get((worker + i) % workers.size()).ready().poll();
            if (mailbox != null) {
                return mailbox;
            }
        }
        return null;
    }

    /**
     * Ends all workers after their current turn, and after the broadcasts that have begun.
     *
     * @return whether all ended in time
     */
    public boolean stop(Duration patience) {
        interruptedPasses.close(patience);
        running = false;
        workers.forEach(Worker::end);
        boolean ended = join(patience);
        if (!ended) {
            workers.forEach(worker -> worker.carrier().interrupt());
            ended = join(patience);
        }
        if (!ended) {
            workers.stream()
                    .filter(worker -> worker.mayRunHandler())
                    .forEach(worker -> LOG.error(
                            "{} does not end; its handler is at {}", worker.name(),
                            List.of(worker.stack())));
        }
        return ended;
    }

    private boolean join(Duration patience) {
        boolean interrupted = false;
        boolean ended = true;
        long deadline = System.nanoTime() + Durations.nanos(patience);
        for (Worker worker : workers) {
            if (worker.isRelieved()) {
                continue;
            }
            try {
                ended &= worker.carrier().join(Math.max(1, deadline - System.nanoTime()));
            } catch (InterruptedException e) {
                interrupted = true;
                ended &= worker.hasEnded();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return ended;
    }
}
