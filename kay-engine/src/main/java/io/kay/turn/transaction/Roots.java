package io.kay.turn.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.reply.Throttled;
import io.kay.turn.Suspended;

/**
 * Runs the jobs of one partition, and makes a root of each handler that calls. All runs of a root take the usual way of
 * its message or alarm, and the last one is simply not undone. So a root may do whatever a handler may. With
 * participants in other domains, that last run follows their votes. Owner only.
 */
final class Roots {

    /** Of those that nobody waits for. More would only queue at the same locks until their time is over. */
    private static final int MAX_UNASKED = 64;

    private final Site site;
    private final Locks locks;
    private final Coordinator coordinator;
    private final UniqueValues unique;
    /** Jobs that try again at the next sweep, and those that do when another unasked root has ended. */
    private final List<Queued> resting = new ArrayList<>();
    private final ArrayDeque<Queued> throttled = new ArrayDeque<>();
    private boolean impatient;
    private int unasked;
    private int jobs;
    private @Nullable Queued running;
    /** That of the running handler; null until it needs one. */
    private @Nullable Frame frame;
    /** Whether the running handler has ended, but must wait for votes or for its lock. */
    private boolean waits;
    /** What the running handler fails with, as its transaction has no attempt left. */
    private @Nullable RuntimeException failure;

    Roots(Site site, Locks locks, Coordinator coordinator, UniqueValues unique) {
        this.site = site;
        this.locks = locks;
        this.coordinator = coordinator;
        this.unique = unique;
    }

    int jobs() {
        return jobs;
    }

    void forgetJobs() {
        jobs = 0;
    }

    @Nullable
    Job runningJob() {
        return running == null ? null : running.job;
    }

    /** Whether a lock does not concern the running handler, as that has its turn at it. */
    boolean isGranted(Lock lock) {
        return running != null && running.lock == lock;
    }

    static Stream<Job> jobsOf(Lock lock) {
        return lock.jobs.stream().map(waiter -> ((Queued) waiter).job);
    }

    void add(Lock lock, Job job) {
        lock.jobs.add(new Queued(lock, job));
        locks.wake(lock);
    }

    /** Adds the birth that the other jobs of a lock have overtaken. */
    void addBirth(Lock lock, Job birth) {
        resting.removeIf(queued -> queued.lock == lock);
        lock.jobs.addFirst(new Queued(lock, birth));
        lock.jobsRest = false;
        locks.wake(lock);
    }

    // The running handler

    Frame frame() {
        if (frame == null) {
            frame = new Frame(site, Progress.NONE);
        }
        return frame;
    }

    /** The frame of a handler that is about to call. */
    Frame frameForCall() {
        if (failure == null && running != null && running.transaction == null && running.retries != null) {
            failure = running.retries.failure(site.now());
        }
        if (failure != null) {
            throw failure;
        }
        return frame();
    }

    boolean isSuspended() {
        return waits || (frame != null && frame.isSuspended());
    }

    /** See {@link TransactionHooks#returned}. */
    void returned(int row, boolean dies) {
        if (failure != null) {
            throw failure;
        }
        waits |= running == null && locks.ofRow(row) != null && (dies || site.turn.hasChanged(row));
        if (!isSuspended()) {
            unique.update(row, dies, this::frameForCall);
            conclude(true);
        }
        if (isSuspended()) {
            throw Suspended.SIGNAL;
        }
        if (running != null && running.transaction != null) {
            site.turn.runner().call().whenKept(running::commit);
        }
        endRun();
    }

    /** See {@link TransactionHooks#threw}. */
    Throwable threw(Throwable thrown) {
        Throwable cause = failure != null ? failure
                : frame != null ? Callees.passedOn(thrown) : thrown;
        if (!isSuspended() && !(cause instanceof Throttled || cause instanceof VirtualMachineError)) {
            conclude(false);
        }
        if (isSuspended()) {
            return Suspended.SIGNAL;
        }
        endRun();
        return cause;
    }

    private void conclude(boolean succeeds) {
        Queued root = running;
        Frame ended = frame;
        if (root == null || ended == null || root.transaction == null) {
            return;
        }
        ended.requireAllCalls();
        if (ended.isSuspended()) {
            return;
        }
        if (!root.transaction.isVoting()) {
            root.succeeds = succeeds;
            waits = coordinator.askForVotes(root.transaction, succeeds);
        } else if (succeeds && !root.succeeds) {
            ended.diverge();
        }
    }

    void endRun() {
        frame = null;
        failure = null;
        waits = false;
    }

    /**
     * Lets the suspended handler go on later. Its state is undone already.
     *
     * @param job makes its job, unless it is running as one
     * @param repeatable whether its frame has all that it has drawn, so that its call may leave
     */
    void suspend(Lock lock, Supplier<Job> job, boolean repeatable) {
        Frame suspended = frame();
        endRun();
        Queued root = running;
        running = null;
        boolean granted = root != null || (lock.holders.isEmpty() && lock.waiters() == 0);
        if (root == null) {
            root = new Queued(lock, job.get());
            lock.jobs.add(root);
        }
        if (granted && repeatable) {
            root.proceed(suspended);
        } else {
            suspended.close();
        }
        locks.wake(lock);
    }

    /** Ends the running job, unless it is suspended; also one whose thread never returns. */
    void endJob() {
        Queued ended = running;
        running = null;
        endRun();
        if (ended != null) {
            ended.end();
        }
    }

    /** Whether a resting job is to try again in the next turn already. */
    boolean isImpatient() {
        return impatient;
    }

    void sweep() {
        impatient = false;
        resting.forEach(Queued::wake);
        resting.clear();
    }

    private final class Queued implements Lock.Waiter, Coordinator.Root {

        final Lock lock;
        final Job job;
        final long age = site.domain.router.nextAge();
        @Nullable Retries retries;
        Coordinator.@Nullable Transaction transaction;
        @Nullable Frame ofAttempt;
        /** Whether the run before the votes has succeeded. */
        boolean succeeds;
        /** Whether it counts among the unasked roots. */
        boolean admitted;

        Queued(Lock lock, Job job) {
            this.lock = lock;
            this.job = job;
            jobs++;
        }

        @Override
        public long age() {
            return age;
        }

        @Override
        public boolean tryRun() {
            if (!lock.holders.isEmpty()) {
                return false;
            }
            if (site.turn.isPaused() || (site.domain.promised.containsKey(lock.name) && site.store.unborn(lock.name))) {
                rest();
            } else {
                run();
            }
            return true;
        }

        private void rest() {
            lock.jobsRest = true;
            resting.add(this);
            leavePlace();
        }

        void wake() {
            lock.jobsRest = false;
            locks.wake(lock);
        }

        private void run() {
            running = this;
            frame = ofAttempt;
            if (frame != null) {
                frame.rewind();
            }
            try {
                job.run();
            } finally {
                endJob();
            }
        }

        void proceed(Frame suspended) {
            lock.jobsRest = true;
            if (!admitted && !job.isAsked()) {
                if (unasked == MAX_UNASKED) {
                    suspended.close();
                    throttled.add(this);
                    return;
                }
                admitted = true;
                unasked++;
            }
            Coordinator.Transaction open = transaction == null ? begin(suspended) : transaction;
            Invocation call = suspended.pending();
            if (call != null && open.isVoting()) {
                suspended.diverge();
            }
            Setback setback = suspended.setback();
            if (setback != null) {
                coordinator.giveUp(open, setback);
            } else if (call != null) {
                coordinator.call(open, call);
            }
        }

        private Coordinator.Transaction begin(Frame first) {
            if (retries == null) {
                retries = new Retries(site.domain.options.timeout(), site.now());
            }
            Coordinator.Transaction begun =
                    coordinator.begin(this, age, false, retries.nanosLeft(site.now()), retries.patienceNanos());
            transaction = begun;
            ofAttempt = first;
            var _ = locks.take(lock, begun.attempt, true, site.now());
            lock.calling = true;
            return begun;
        }

        @Override
        public void returned(Outcome outcome, Progress progress) {
            Objects.requireNonNull(ofAttempt).answered(outcome, progress);
            runAgain();
        }

        @Override
        public void voted() {
            runAgain();
        }

        private void runAgain() {
            Coordinator.Transaction resumed = Objects.requireNonNull(transaction);
            site.ready.add(() -> {
                if (transaction == resumed && site.turn.isPaused()) {
                    coordinator.giveUp(resumed, Setback.busy("a panic of " + site.turn.type().name()));
                } else if (transaction == resumed) {
                    run();
                }
            });
        }

        @Override
        public void aborted(Setback setback) {
            Retries known = Objects.requireNonNull(retries);
            known.note(setback);
            endAttempt();
            if (setback.kind() == Setback.Kind.BUSY) {
                impatient |= !known.needsPause(site.services.time());
                rest();
            } else {
                wake();
            }
        }

        /** The job goes on if a birth has committed, and its follower comes next. */
        void commit() {
            coordinator.commit(Objects.requireNonNull(transaction));
            endAttempt();
        }

        private void endAttempt() {
            locks.release(lock, Objects.requireNonNull(transaction).attempt);
            Objects.requireNonNull(ofAttempt).close();
            transaction = null;
            ofAttempt = null;
        }

        void end() {
            if (transaction != null) {
                coordinator.abort(transaction);
                endAttempt();
            }
            jobs--;
            lock.jobs.remove(this);
            leavePlace();
            wake();
            job.end();
        }

        /** Gives its place among the unasked roots to the next one. */
        private void leavePlace() {
            if (admitted) {
                admitted = false;
                Queued next = throttled.poll();
                if (next == null) {
                    unasked--;
                } else {
                    next.admitted = true;
                    next.wake();
                }
            }
        }
    }
}
