package io.kay.internal.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Invariants;
import io.kay.internal.turn.Job;
import io.kay.internal.turn.UndoneBirth;
import io.kay.internal.turn.run.TurnParts;
import io.kay.message.Block;
import io.kay.message.Step;

/**
 * Runs the jobs of one partition, and makes a root of each handler that calls. All runs of a root take the usual way of
 * its message or alarm, and the last one is simply not undone. So a root may do whatever a handler may. With
 * participants in other domains, that last run follows their votes. Owner only.
 */
public final class Roots {

    /** Of those that nobody waits for. More would only queue at the same locks until their time is over. */
    private static final int MAX_UNASKED = 64;
    /** After a root has become the youngest so often, its calls pass messages that call, and in the end any. */
    private static final int RENEWALS_FOR_SENT = 3;
    private static final int MAX_RENEWALS = 8;

    private final Site site;
    private final Locks locks;
    private final Coordinator coordinator;
    public final WaitingMessages waiting;
    public final RunningRoot current;
    /** Jobs that try again at the next sweep, and those that do when another unasked root has ended. */
    private final List<Queued> resting = new ArrayList<>();
    private final ArrayDeque<Queued> throttled = new ArrayDeque<>();
    private boolean impatient;
    private int unasked;
    private int jobs;
    /** Whether an unasked root has ended since the last sweep, and whether none had between the last two. */
    private boolean progressed;
    private boolean stalled;
    /** The same for all jobs. */
    private boolean anyEnded;
    private boolean atStandstill;

    public Roots(Site site, Locks locks, Coordinator coordinator, UniqueValues unique, TurnParts parts) {
        this.site = site;
        this.locks = locks;
        this.coordinator = coordinator;
        this.waiting = new WaitingMessages(site, parts.loop());
        this.current = new RunningRoot(site, locks, this, unique, parts.failures());
    }

    public int jobs() {
        return jobs;
    }

    /**
     * Whether further roots would only be throttled, while those under way are about to end. A handler that is throttled
     * has run in vain, so it is cheaper to leave its message in the inbox. In a cluster, roots may wait for commits. In the
     * test kit, no sweep would find out that they have stalled.
     */
    public boolean isSaturated() {
        return unasked >= MAX_UNASKED && !stalled && throttled.isEmpty() && !site.domain.options.inCluster()
                && !site.services.time().isVirtual();
    }

    /** Is called in each period of the sweep. */
    public void checkProgress() {
        stalled = unasked >= MAX_UNASKED && !progressed;
        progressed = false;
        atStandstill = !anyEnded;
        anyEnded = false;
    }

    /** Whether no job has ended for a period of the sweep. The clock of the test kit brings no sweep. */
    public boolean isAtStandstill() {
        return atStandstill || site.services.time().isVirtual();
    }

    public void forgetJobs() {
        jobs = 0;
    }

    public static Stream<Job> jobsOf(Lock lock) {
        return lock.jobs().stream().map(waiter -> ((Queued) waiter).job);
    }

    public void add(Lock lock, Job job) {
        lock.jobs().add(new Queued(lock, job));
        locks.wake(lock);
    }

    /** Adds the birth that the other jobs of a lock have overtaken. */
    public void addBirth(Lock lock, Job birth) {
        lock.jobs().addFirst(new Queued(lock, birth));
        impatient = true; // the others may rest
        locks.wake(lock);
    }

    /**
     * Lets the suspended handler go on later. Its state is undone already.
     *
     * @param job makes its job, unless it is running as one
     * @param repeatable whether its frame has all that it has drawn, so that its call may leave
     * @return the job
     */
    public Queued suspend(Lock lock, Supplier<Job> job, boolean repeatable) {
        Frame suspended = current.frame();
        current.endRun();
        Queued root = current.running;
        current.running = null;
        boolean granted = root != null || (lock.holders.isEmpty() && lock.waiters() == 0);
        if (root == null) {
            root = new Queued(lock, job.get());
            lock.jobs().add(root);
        }
        if (granted && repeatable) {
            root.proceed(suspended);
        } else {
            suspended.close();
        }
        root.keep(current.kept);
        current.kept = null;
        assert granted || root.kept == null : Invariants.broken("only a run that has the lock is kept");
        locks.wake(lock);
        return root;
    }

    /** Whether a resting job is to try again in the next turn already. */
    public boolean isImpatient() {
        return impatient;
    }

    public void sweep() {
        impatient = false;
        resting.forEach(root -> root.become(State.QUEUED));
        resting.clear();
    }

    /** Only the first job of a lock is ever more than queued or resting. Calls pass it unless it is queued. */
    private enum State {
        QUEUED, THROTTLED, RESTING, CALLING, VOTING, COMMITTED, ENDED;

        boolean leadsTo(State next) {
            return switch (this) {
                case QUEUED -> next == CALLING || next == THROTTLED || next == RESTING || next == ENDED;
                case THROTTLED, RESTING -> next == QUEUED;
                case CALLING -> next == VOTING || next == QUEUED || next == RESTING || next == ENDED;
                case VOTING -> next == COMMITTED || next == QUEUED || next == RESTING || next == ENDED;
                case COMMITTED -> next == CALLING || next == ENDED; // the follower of a birth may call too
                case ENDED -> false;
            };
        }
    }

    public final class Queued implements Lock.Waiter, Coordinator.Root {

        final Lock lock;
        public final Job job;
        final boolean mayCall;
        private long age = site.domain.router.nextAge();
        private int renewals;
        private long sentBefore;
        final @Nullable Step step = site.turn.steps().waits();
        private State state = State.QUEUED;
        @Nullable Retries retries;
        Coordinator.@Nullable Transaction transaction;
        @Nullable Frame ofAttempt;
        /** Whether the run before the votes has succeeded. */
        boolean succeeds;
        /** Whether it counts among the unasked roots. */
        boolean admitted;
        public @Nullable UndoneBirth birth;
        /** Its last run, if only claims have suspended that, and the writers of the lock until then. */
        private KeptRuns.@Nullable Run kept;
        private int writers;

        Queued(Lock lock, Job job) {
            this.lock = lock;
            this.job = job;
            this.mayCall = job.mayCall(current::isCalling);
            this.sentBefore = job.sentBefore();
            lock.notCalling += mayCall ? 0 : 1;
            jobs++;
        }

        boolean hasEnded() {
            return state == State.ENDED;
        }

        /** A call waits for it, and all roots that have a place may wait for that call. So it gets one beyond the limit. */
        void unthrottle() {
            if (state == State.THROTTLED) {
                throttled.remove(this);
                admitted = true;
                unasked++;
                state = State.QUEUED; // its caller wakes the lock
            }
        }

        private void become(State next) {
            assert state.leadsTo(next) && (transaction != null) == (next == State.CALLING || next == State.VOTING)
                    : Invariants.broken("a root that is " + state + " may become " + next);
            state = next;
            if (next == State.QUEUED || next == State.ENDED) {
                locks.wake(lock);
            }
        }

        @Override
        public boolean wantsLock() {
            return state == State.QUEUED;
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

        /** The partition stays in the step afterwards, so that the messages of many jobs fill one block. */
        private void run() {
            site.turn.steps().enter(step);
            current.run(this);
        }

        private void keep(KeptRuns.@Nullable Run run) {
            current.drop(kept == null ? null : kept.effects());
            kept = run;
            writers = lock.writers;
        }

        /** A kept run outlasts its attempt, unless another transaction may have changed the instance in between. */
        KeptRuns.@Nullable Run validRun() {
            if (isOvertaken()) {
                keep(null);
            }
            return kept;
        }

        @Override
        public boolean keepsRun() {
            return kept != null;
        }

        private boolean isOvertaken() {
            return writers != lock.writers;
        }

        private void rest() {
            become(State.RESTING);
            resting.add(this);
            leavePlace();
        }

        void proceed(Frame suspended) {
            if (!admitted && !job.isAsked()) {
                if (unasked >= MAX_UNASKED) {
                    suspended.close();
                    become(State.THROTTLED);
                    throttled.add(this);
                    return;
                }
                admitted = true;
                unasked++;
            }
            Coordinator.Transaction open = transaction == null ? begin(suspended) : transaction;
            Invocation call = suspended.pending();
            if (call != null && state == State.VOTING) {
                suspended.diverge(null, call);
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
                    coordinator.begin(this, age, false, retries.nanosLeft(site.now(), site.services.time()),
                            retries.patienceNanos());
            transaction = begun;
            ofAttempt = first;
            var _ = locks.take(lock, begun.attempt, true, site.now());
            lock.calling = true;
            become(State.CALLING);
            return begun;
        }

        /** A run has ended. The first to do so asks for the votes, and the one after the votes must agree with it. */
        boolean awaitsVotes(Frame ended, boolean success) {
            if (state == State.CALLING) {
                become(State.VOTING);
                succeeds = success;
                return coordinator.askForVotes(Objects.requireNonNull(transaction), success);
            }
            if (success && !succeeds) {
                ended.diverge(null, null);
            }
            return false;
        }

        @Override
        public void returned(Outcome outcome, AttemptProgress progress) {
            Objects.requireNonNull(ofAttempt).answered(outcome, progress);
            runAgain();
        }

        @Override
        public CallSource source() {
            if (sentBefore == Block.UNKNOWN) {
                sentBefore = site.services.time().sequence();
            }
            Precedence.Of messages = renewals >= MAX_RENEWALS ? Precedence.Of.UNTIL_YOUNGER
                    : job.isAsked() && job.sentAfter() != Long.MAX_VALUE && renewals < RENEWALS_FOR_SENT
                            ? Precedence.Of.SENT
                            : Precedence.Of.NOT_CALLING;
            return CallSource.ofHandler(job.context(), step, new Precedence(messages, sentBefore));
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
            if (setback.equals(Setback.TOO_OLD)) {
                age = site.domain.router.nextAge();
                renewals++;
            }
            if (setback.kind() == Setback.Kind.BUSY) {
                if (known.needsPause(site.services.time())) {
                    site.domain.rules.whenConfirmed(site.turn.mailbox(), Roots.this::sweep);
                } else {
                    impatient = true;
                }
                rest();
            } else {
                become(State.QUEUED);
            }
        }

        /** The job goes on if a birth has committed, and its follower comes next. */
        void commit(long instance) {
            site.changes.committed(instance, coordinator.commit(Objects.requireNonNull(transaction)));
            endAttempt();
            become(State.COMMITTED);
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
            keep(null);
            current.drop(birth == null ? null : birth.effects());
            jobs--;
            anyEnded = true;
            atStandstill = false;
            lock.notCalling -= mayCall ? 0 : 1;
            lock.jobs().remove(this);
            leavePlace();
            become(State.ENDED);
            job.end();
            site.turn.steps().done(step);
        }

        /** Gives its place among the unasked roots to the next one. */
        private void leavePlace() {
            if (admitted) {
                admitted = false;
                progressed = true;
                stalled = false;
                Queued next = unasked > MAX_UNASKED ? null : throttled.poll();
                if (next == null) {
                    unasked--;
                } else {
                    next.admitted = true;
                    next.become(State.QUEUED);
                }
            }
        }
    }
}
