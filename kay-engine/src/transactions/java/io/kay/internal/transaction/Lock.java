package io.kay.internal.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

import org.jspecify.annotations.Nullable;

/** The lock of one instance or missing key, and who waits for it. It exists only while it is held or waited for. Owner only. */
public final class Lock {

    public final long name;
    /** Several only if none has changed the instance or called from it. */
    public final List<Attempt> holders = new ArrayList<>(1);
    /** The holders that were told to give way. */
    List<Attempt> wounded = List.of();
    /** The holders that were told that a younger transaction waits. */
    List<Attempt> awaited = List.of();
    /** The calls that wait until some of its jobs have ended, before they want the lock. */
    List<Follower> followers = List.of();
    /** How many of its jobs are messages whose handlers do not call. */
    int notCalling;
    /** The ids of tentative births with its key. */
    List<Long> aliases = List.of();
    /** Both queues are null until they are used, as most locks need one at most. */
    private @Nullable PriorityQueue<Waiter> calls;
    private @Nullable ArrayDeque<Waiter> jobs;
    /** Belongs to the {@link LockTable}. */
    @Nullable Lock nextInBucket;
    public boolean exclusive;
    /** Whether a handler of the instance waits for a call. */
    boolean calling;
    boolean scheduled;
    /** When the present holders began to hold it. */
    public long since;
    /** Grows whenever it is taken by somebody who may change the instance. */
    int writers;
    /** For the meters: how many have been waiting, and since when that number holds. */
    int waiting;
    long waitingSince;
    /** Whether many have waited while a transaction of another domain held it. */
    public boolean contended;
    /** Whether its latest holder has guarded a query with it. The next would probably too, so it does not share it. */
    boolean guardsQueries;

    interface Waiter {

        Comparator<Waiter> BY_AGE = Comparator.comparingLong(Waiter::age);

        long age();

        /** Runs and leaves the queue, or returns false if the holders do not allow it. */
        boolean tryRun();

        /** Whether it keeps a state that is relative to the present bytes of the instance. */
        default boolean keepsRun() {
            return false;
        }

        default boolean wantsLock() {
            return true;
        }

        /** Whether an attempt is its own. */
        default boolean belongsTo(Attempt attempt) {
            return false;
        }
    }

    Lock(long name) {
        this.name = name;
    }

    PriorityQueue<Waiter> calls() {
        if (calls == null) {
            calls = new PriorityQueue<>(1, Waiter.BY_AGE);
        }
        return calls;
    }

    /** Messages and alarms, in the order of their arrival. The root of a transaction stays the first until it has ended. */
    ArrayDeque<Waiter> jobs() {
        if (jobs == null) {
            jobs = new ArrayDeque<>(1);
        }
        return jobs;
    }

    @Nullable
    Waiter firstJob() {
        return jobs == null ? null : jobs.peek();
    }

    boolean isHeldByOthers(Attempt attempt) {
        return holders.size() > 1 || (holders.size() == 1 && !holders.getFirst().equals(attempt));
    }

    /** The oldest who wants the lock. */
    @Nullable
    Waiter next() {
        Waiter call = calls == null ? null : calls.peek();
        Waiter job = firstJob();
        // A call that an earlier attempt has left behind is as old as its root. Behind that, it would wound each new attempt.
        return job == null || !job.wantsLock() || (call != null && call.age() <= job.age()) ? call : job;
    }

    /** Unlike a job, a call may hold other locks while it waits. */
    boolean hasCalls() {
        return calls != null && !calls.isEmpty();
    }

    public int waiters() {
        return (calls == null ? 0 : calls.size()) + (jobs == null ? 0 : jobs.size());
    }

    /** Whether a job keeps a run. Only the first one runs. */
    boolean hasKeptRun() {
        Waiter job = firstJob();
        return job != null && job.keepsRun();
    }

    /** A call that waits for some of the jobs. */
    interface Follower {

        /** The holders or the jobs have changed. Returns whether it waits no longer. */
        boolean leavesLock();
    }
}
