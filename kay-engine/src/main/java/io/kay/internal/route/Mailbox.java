package io.kay.internal.route;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.kay.internal.inbox.Inbox;
import io.kay.internal.lifecycle.TimeSource;

/**
 * What all threads see of a partition: its two inboxes, the tasks for its owner, and whether it is scheduled.
 *
 * <p>A partition is either idle or scheduled. A producer that publishes something and switches it from idle to
 * scheduled hands it to the workers. The worker that ran it sets it to idle, then checks once more for work. Both
 * writes are full fences: either the producer sees idle, or the worker sees what was published.
 */
public final class Mailbox {

    private static final int IDLE = 0;
    private static final int SCHEDULED = 1;

    private final RegisteredType<?> type;
    private final int index;
    private final int lane;
    private final PendingOutboxes pending;
    private final Scheduler scheduler;
    private final TimeSource time;
    private final Inbox user = new Inbox();
    private final Inbox essential = new Inbox();
    private final TaskQueue tasks = new TaskQueue();
    private final Counters counters = new Counters();
    private final RecentSends sends = new RecentSends();
    private final AtomicInteger scheduled = new AtomicInteger();
    /** When the oldest queued message was written, 0 if there is none. Opaque: shown to people only. */
    private final AtomicLong oldest = new AtomicLong();
    /** Messages deferred by panics. Set by the owner; opaque, as a thread waiting for idleness polls it repeatedly. */
    private final AtomicLong deferred = new AtomicLong();
    /** Volatile: written by the owner, read by the inspector. */
    private volatile long deferredBirths;

    Mailbox(RegisteredType<?> type, int index, int lane, PendingOutboxes pending, Scheduler scheduler,
            TimeSource time) {
        this.type = type;
        this.index = index;
        this.lane = lane;
        this.pending = pending;
        this.scheduler = scheduler;
        this.time = time;
    }

    /** A mailbox like this one, to which nobody sends. */
    public Mailbox unused() {
        return new Mailbox(type, index, lane, pending, scheduler, time);
    }

    public RegisteredType<?> type() {
        return type;
    }

    /** The number of its partition within the type. */
    public int index() {
        return index;
    }

    /** The number of its partition among all partitions. */
    public int lane() {
        return lane;
    }

    /** The inbox of user messages. */
    public Inbox user() {
        return user;
    }

    /** The inbox of essential messages. */
    public Inbox essential() {
        return essential;
    }

    public TaskQueue tasks() {
        return tasks;
    }

    public RecentSends sends() {
        return sends;
    }

    public Counters counters() {
        return counters;
    }

    // Any thread

    /** Schedules the partition: something written at the given time was published. */
    public void schedule(long since) {
        if (isToBeRun(since)) {
            enqueue();
        }
    }

    /** Hands the partition to a worker, after {@link #isToBeRun} has returned true. */
    public void enqueue() {
        scheduler.enqueue(this);
    }

    /** Something written at the given time was published. Returns whether the caller must hand it to a worker. */
    public boolean isToBeRun(long since) {
        if (scheduled.getAndSet(SCHEDULED) != IDLE) {
            return false;
        }
        if (oldest.getOpaque() == 0) {
            oldest.setOpaque(since);
        }
        return true;
    }

    /**
     * Has the owner run a task between two turns, even while the system is paused.
     *
     * @param abandon called instead if the system stops first
     */
    public void execute(Runnable task, Consumer<Throwable> abandon) {
        execute(task, abandon, false);
    }

    /** The same for a task that may be known to need no commit. */
    public void execute(Runnable task, Consumer<Throwable> abandon, boolean onlyReads) {
        tasks.add(task, abandon, onlyReads);
        schedule(time.nanoTime());
    }

    /** As {@link #execute}, for a task that changes nothing. It does not wait for a broadcast to end. */
    public void executeSoon(Runnable copy, Consumer<Throwable> abandon) {
        tasks.addCopy(copy, abandon);
        schedule(time.nanoTime());
    }

    /** Whether it waits for a worker or is running. */
    public boolean isScheduled() {
        return scheduled.get() == SCHEDULED;
    }

    /** Whether only essential messages are handled. */
    public boolean isPaused() {
        return type.isPaused();
    }

    /**
     * Whether it has no work and no turn runs, as far as a single check can tell. Messages that wait for a panic to be
     * resolved do not count as work.
     */
    public boolean isIdle() {
        if (isScheduled() || !tasks.isEmpty()) {
            return false;
        }
        if (isPaused()) {
            return essential.isEmpty(); // a message waiting for a birth waits for user messages too
        }
        return user.messages() == deferred.getOpaque() && pending.isEmpty(lane) && essential.messages() == 0;
    }

    /**
     * Whether all that was sent to it before this call is handled. It looks at the places in the order in which a message
     * passes them, so it cannot miss one that moves on meanwhile.
     */
    public boolean hasHandledAll() {
        return pending.isEmpty(lane) && !isScheduled() && messages() == 0;
    }

    /** Number of queued messages. */
    public long messages() {
        return user.messages() + essential.messages();
    }

    /** When the oldest queued message was written, 0 if there is none. */
    public long oldest() {
        return oldest.getOpaque();
    }

    // The owner only

    /**
     * Publishes what a turn leaves queued.
     *
     * @param since when the oldest message was written, 0 if there is none
     * @param deferredMessages how many messages wait for a panic to be resolved
     */
    public void left(long since, long deferredMessages, long pairedBirths) {
        oldest.setOpaque(since);
        deferred.setOpaque(deferredMessages);
        if (deferredBirths != pairedBirths) {
            deferredBirths = pairedBirths;
        }
    }

    /** As {@link #messages}, but a message to a paused instance and the birth that was sent with it count as one. */
    public long shownMessages() {
        return Math.max(0, messages() - deferredBirths);
    }

    /** Sets the partition to idle; after this, another worker may own it. Pairs with {@link #isToBeRun}. */
    public void release() {
        scheduled.set(IDLE);
    }

    /** Schedules the partition again, after {@link #release}. Returns false if another thread did so first. */
    public boolean reclaim() {
        return scheduled.getAndSet(SCHEDULED) == IDLE;
    }

    /**
     * Whether there is work. Reads only state that any thread may read.
     *
     * @param begun whether the turn left user messages unfinished
     */
    public boolean hasWork(boolean begun) {
        return hasUrgentWork() || (!isPaused() && (begun || !user.isEmpty()));
    }

    /** As {@link #hasWork}, while the partition reads no user messages. */
    public boolean hasUrgentWork() {
        return hasTasksOrSenders() || !essential.isEmpty();
    }

    /** As {@link #hasWork}, while the partition reads no messages at all. */
    public boolean hasTasksOrSenders() {
        return !tasks.isEmpty() || !pending.isEmpty(lane);
    }

    @Override
    public String toString() {
        return type.name() + " partition " + index;
    }
}
