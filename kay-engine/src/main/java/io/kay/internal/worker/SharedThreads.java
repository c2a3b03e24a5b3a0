package io.kay.internal.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.Text;
import io.kay.internal.guard.UserCode;

/**
 * Runs the workers, the local link and the commit round of a pod on as few threads as keep up with them. Waking a thread
 * costs more than handling a call, so one thread carries a call through all its steps. Another is woken only when work
 * piles up, or a task takes long. Any thread.
 *
 * <p>A task may block for any time. A watcher notices that within two milliseconds, stops counting its thread, and adds
 * another if none is left. So there is at most one thread more than there are tasks. When all threads sleep, so does
 * the watcher. The executors of the JDK do not fit: they wake a thread for each task, or cannot tell that one blocks.
 *
 * <p>With threads of their own, the domains would spend most of their time waking each other. So a worker borrows a
 * thread for slices of about 100 microseconds. A further thread is woken only if tasks pile up for 200 microseconds, or
 * if a task is taken whose last run was long. No more threads are awake than there are cores, not counting those that
 * wait for the database or have run one task for a millisecond.
 *
 * <p>Stack traces, {@code System.exit} and the interrupt of a stop concern the thread that a worker has at that moment.
 * A system without a cluster, and a machine without fixed domains, keep a thread for each worker.
 */
public final class SharedThreads implements AutoCloseable {

    /** Waiting for a task that takes less is cheaper than waking another thread. */
    public static final long BRIEF_NANOS = 100_000;

    private static final Logger LOG = LoggerFactory.getLogger(SharedThreads.class);

    /** A thread that has had tasks for so long, and still finds some waiting, gets help. */
    private static final long PILE_NANOS = 200_000;
    /** How long a task may hold up others, and how often the watcher looks. */
    private static final long PATIENCE_NANOS = 1_000_000;
    /** The watcher goes on looking for so long after the last task, or each lone call would have to wake it. */
    private static final long VIGIL_NANOS = 20_000_000;
    private static final long FAILURE_PAUSE_NANOS = 1_000_000_000;
    private static final long CLOSE_NANOS = 1_000_000_000;

    /** Guards the fields below, and those of tasks and carriers. Nothing is allocated under it while tasks flow. */
    private final Object lock = new Object();
    private String name = "kay";
    private ThreadFactory factory = Thread::new;
    /** 0 until the start. */
    private int parallelism;
    private final List<Carrier> carriers = new ArrayList<>();
    /** The last one is woken first, as its caches are warm. */
    private final ArrayList<Carrier> sleepers = new ArrayList<>();
    private @Nullable Task first;
    private @Nullable Task last;
    private @Nullable IdleTask idle;
    /** How many carriers are attentive or occupied, and how many are attentive. */
    private int awake;
    private int attentive;
    private boolean lacksThread;
    private int created;
    private @Nullable Thread watcher;
    private boolean watching;
    private long lastActive;
    private boolean closed;

    /** What the others may expect of a thread. */
    private enum Duty {
        ASLEEP,
        /** It will look for a task in a moment. */
        ATTENTIVE,
        /** It needs a core for a while. */
        OCCUPIED,
        /** It waits for something, or computes for so long that the system's scheduler must share the cores. */
        AWAY
    }

    /**
     * Starts the first thread, so that a factory that does not work fails here. Until then tasks wait.
     *
     * @param name how the names of the threads begin
     * @param parallelism how many threads may be awake, without those that block
     */
    public void start(String name, ThreadFactory factory, int parallelism) {
        synchronized (lock) {
            this.name = name;
            this.factory = factory;
            addThread();
            this.parallelism = parallelism;
        }
    }

    /** Work that runs on one thread at a time, once after each {@link #submit}, or once for several. */
    public sealed class Task {

        private final Runnable work;
        /** Volatile: cleared before the work runs, and read after the cause of a submission was published. */
        volatile boolean wanted;
        @Nullable Carrier carrier;
        private @Nullable Task next;
        /** What its last run suggests for the next one. */
        private Duty expected = Duty.ATTENTIVE;

        private Task(Runnable work) {
            this.work = work;
        }

        /** Has the work run soon. It does not block. */
        public void submit() {
            if (!wanted) {
                synchronized (lock) {
                    if (!wanted) {
                        wanted = true;
                        if (carrier == null) {
                            enqueue(this);
                            wakeIfNeeded();
                        }
                    }
                }
            }
        }

        /** Interrupts the work if it runs, and no other task. */
        public void interrupt() {
            synchronized (lock) {
                if (carrier != null) {
                    carrier.thread.interrupt();
                }
            }
        }

        /** Waits for the end of a run that is under way. An interrupt stays set, and does not end the wait. */
        public boolean awaitRest(long nanos) {
            boolean interrupted = false;
            for (long begin = System.nanoTime(); isRunning() && System.nanoTime() - begin < nanos;) {
                interrupted |= Thread.interrupted();
                LockSupport.parkNanos(this, PATIENCE_NANOS);
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
            return !isRunning();
        }

        private boolean isRunning() {
            synchronized (lock) {
                return carrier != null;
            }
        }
    }

    /** A task that lets all others go first, but for no more than about a millisecond. */
    public final class IdleTask extends Task {

        private long due;

        private IdleTask(Runnable work) {
            super(work);
        }

        @Override
        public void submit() {
            submitIn(0);
        }

        /** Has the work run after a time, unless it is due earlier. */
        public void submitIn(long nanos) {
            long time = System.nanoTime() + nanos;
            synchronized (lock) {
                due = wanted && due - time < 0 ? due : time;
                wanted = true;
                wakeIfNeeded();
            }
        }

        private boolean waits() {
            return wanted && carrier == null;
        }
    }

    public Task task(Runnable work) {
        return new Task(work);
    }

    /** Makes the one idle task of these threads. */
    public IdleTask idleTask(Runnable work) {
        synchronized (lock) {
            if (idle != null) {
                throw new IllegalStateException("The threads of " + name + " have an idle task already");
            }
            idle = new IdleTask(work);
            return idle;
        }
    }

    /** Runs a part of a task that waits, and has another thread take the place of this one meanwhile. */
    public void blocking(Task running, Runnable waiting) {
        Carrier carrier;
        synchronized (lock) {
            carrier = Objects.requireNonNull(running.carrier);
            carrier.become(Duty.AWAY);
            wakeIfNeeded();
        }
        try {
            waiting.run();
        } finally {
            synchronized (lock) {
                carrier.since = System.nanoTime();
                carrier.busySince = carrier.since;
                carrier.become(Duty.ATTENTIVE);
            }
        }
    }

    /** Whether all threads have ended although they are needed. Only a thread factory can cause that. */
    public boolean areDead() {
        synchronized (lock) {
            return !carriers.isEmpty()
                    && carriers.stream().allMatch(one -> one.thread.getState() == Thread.State.TERMINATED);
        }
    }

    /** From now on a thread ends instead of sleeping. A task that comes late still runs, on a new one. */
    @Override
    public void close() {
        List<Carrier> ending;
        synchronized (lock) {
            closed = true;
            ending = carriers.stream().filter(one -> one.duty != Duty.AWAY).toList();
            while (!sleepers.isEmpty()) {
                wakeOne();
            }
            LockSupport.unpark(watcher);
        }
        long begin = System.nanoTime();
        try {
            for (Carrier carrier : ending) {
                carrier.thread.join(Math.max(1, (CLOSE_NANOS - (System.nanoTime() - begin)) / 1_000_000));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    // Under the lock

    private void enqueue(Task task) {
        if (last == null) {
            first = task;
        } else {
            last.next = task;
        }
        last = task;
    }

    private @Nullable Task dequeue() {
        Task task = first;
        if (task != null) {
            first = task.next;
            last = first == null ? null : last;
            task.next = null;
        }
        return task;
    }

    /** An idle task needs a thread even before its time: the last one that falls asleep sets the alarm. */
    private void wakeIfNeeded() {
        if ((first != null && attentive == 0 && awake < parallelism) || (awake == 0 && idle != null && idle.waits())) {
            wakeOne();
        }
    }

    private void wakeOne() {
        if (sleepers.isEmpty()) {
            lacksThread = true;
            wakeWatcher();
        } else {
            Carrier carrier = sleepers.removeLast();
            carrier.become(Duty.ATTENTIVE);
            LockSupport.unpark(carrier.thread);
        }
    }

    private void wakeWatcher() {
        if (watcher == null) {
            watcher = Thread.ofPlatform().daemon().name(name + "-watch").start(this::watch);
        }
        watching = true;
        LockSupport.unpark(watcher);
    }

    /** One thread. */
    final class Carrier implements Runnable {

        private final Thread thread = Objects.requireNonNull(factory.newThread(this),
                "The ThreadFactory given to threads(...) returned null; return a new thread");
        private Duty duty = Duty.ASLEEP;
        private @Nullable Task task;
        /** When its task began, and since when it has had one task after the other without calling for help. */
        private long since;
        private long busySince = System.nanoTime();
        private boolean ended;

        private void become(Duty next) {
            awake += weight(next) - weight(duty);
            attentive += (next == Duty.ATTENTIVE ? 1 : 0) - (duty == Duty.ATTENTIVE ? 1 : 0);
            duty = next;
            if (awake > 0 && !watching) {
                wakeWatcher();
            }
        }

        private static int weight(Duty duty) {
            return duty == Duty.ATTENTIVE || duty == Duty.OCCUPIED ? 1 : 0;
        }

        @Override
        public void run() {
            UserCode.ownThread();
            while (!ended) {
                try {
                    step();
                } catch (Throwable thrown) { // such as a full heap; all domains need this thread
                    UserCode.log(() -> LOG.error("A task of {} failed", thread.getName(), Text.loggable(thrown)));
                }
            }
        }

        private void step() {
            long now = System.nanoTime();
            Task taken;
            long rest = 0;
            synchronized (lock) {
                resume(now);
                taken = choose(now);
                if (taken != null) {
                    begin(taken, now);
                } else {
                    rest = leave(now);
                }
            }
            if (taken != null) {
                taken.work.run();
            } else if (rest == Long.MAX_VALUE) {
                LockSupport.park(SharedThreads.this);
            } else {
                LockSupport.parkNanos(SharedThreads.this, rest);
            }
        }

        /** Notes that the thread looks for tasks again, after it has run one or has slept. */
        private void resume(long now) {
            Task done = task;
            if (done == null) {
                busySince = now;
                if (duty == Duty.ASLEEP) { // nobody has woken it
                    sleepers.remove(this);
                }
            } else {
                task = null;
                done.carrier = null;
                if (done instanceof IdleTask again) { // the others go first once more
                    again.due = again.due - now < 0 ? now : again.due;
                } else {
                    done.expected = now - since < BRIEF_NANOS ? Duty.ATTENTIVE
                            : now - since < PATIENCE_NANOS ? Duty.OCCUPIED : Duty.AWAY;
                    if (done.wanted) {
                        enqueue(done);
                    }
                }
            }
            var _ = Thread.interrupted(); // it was meant for the task before
            lastActive = now;
            become(Duty.ATTENTIVE);
        }

        private @Nullable Task choose(long now) {
            if (idle != null && idle.waits() && now - idle.due >= (first == null && awake == 1 ? 0 : PATIENCE_NANOS)) {
                return idle;
            }
            return awake > parallelism ? null : dequeue();
        }

        private void begin(Task taken, long now) {
            task = taken;
            taken.carrier = this;
            taken.wanted = false;
            since = now;
            become(taken.expected);
            if (first != null && awake < parallelism && now - busySince >= PILE_NANOS) {
                busySince = now;
                wakeOne();
            }
            wakeIfNeeded();
        }

        /** Returns how long it may sleep. */
        private long leave(long now) {
            become(Duty.ASLEEP);
            long rest = awake == 0 && idle != null && idle.waits() ? idle.due - now : Long.MAX_VALUE;
            if (closed && rest == Long.MAX_VALUE) {
                ended = true;
                carriers.remove(this);
                LockSupport.unpark(watcher);
                return 0;
            }
            sleepers.add(this);
            return rest;
        }
    }

    // The watcher

    private void watch() {
        while (true) {
            boolean adds;
            boolean looksAgain;
            synchronized (lock) {
                long now = System.nanoTime();
                excuseSlow(now);
                adds = lacksThread && sleepers.isEmpty() && awake < parallelism;
                lacksThread = false;
                watching = awake > 0 || adds || (now - lastActive < VIGIL_NANOS && !closed);
                looksAgain = watching;
                if (closed && !watching) {
                    watcher = null;
                    return;
                }
            }
            var _ = Thread.interrupted(); // it would end each park at once
            if (adds) {
                tryAddThread();
            } else if (looksAgain) {
                LockSupport.parkNanos(this, PATIENCE_NANOS);
            } else {
                LockSupport.park(this);
            }
        }
    }

    private void excuseSlow(long now) {
        boolean excused = false;
        for (int i = 0; i < carriers.size(); i++) {
            Carrier carrier = carriers.get(i);
            if (carrier.task != null && carrier.duty != Duty.AWAY && now - carrier.since >= PATIENCE_NANOS) {
                carrier.become(Duty.AWAY);
                excused = true;
            } else if (!carrier.thread.isAlive()) { // its factory has not given it the work
                carrier.become(Duty.AWAY);
            }
        }
        if (excused) {
            wakeIfNeeded();
        }
    }

    private void tryAddThread() {
        try {
            addThread();
        } catch (Throwable thrown) { // users supply the factory, and the machine may have no thread left
            UserCode.log(() -> LOG.error("No further thread could be started for {}, so a slow handler holds up other"
                    + " domains. It is tried again in a second", name, Text.loggable(thrown)));
            for (long begin = System.nanoTime(); System.nanoTime() - begin < FAILURE_PAUSE_NANOS;) {
                LockSupport.parkNanos(this, FAILURE_PAUSE_NANOS);
            }
            synchronized (lock) {
                wakeIfNeeded();
            }
        }
    }

    /** Adds a thread. The start calls this, and later only the watcher does. */
    private void addThread() {
        Carrier carrier = new Carrier();
        carrier.thread.setName(name + "-" + created++);
        carrier.thread.setDaemon(true);
        synchronized (lock) {
            sleepers.ensureCapacity(carriers.size() + 1);
            carriers.add(carrier);
            try {
                carrier.thread.start();
            } catch (RuntimeException | Error e) {
                carriers.remove(carrier);
                throw e;
            }
            carrier.become(Duty.ATTENTIVE);
        }
    }
}
