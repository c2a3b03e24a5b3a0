package io.kay.internal.door;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystemStoppedException;
import io.kay.GateStatistics;
import io.kay.KayException;
import io.kay.commits.CommitException;
import io.kay.internal.commit.Commits;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.Invariants;
import io.kay.internal.route.Scheduler;

/**
 * Holds back each output until the commit that contains its cause is durable. So nobody has seen what a crash undoes.
 * A worker never waits here, as the cut waits for that worker. Any thread.
 *
 * <p>Where another process can take the domain over, an answer also needs proof that none had when it was asked. The
 * write of the open commit is such a proof. An answer that needs no part of that commit waits only for the store to
 * <em>confirm</em> the claim. That takes no cut, so no handler can hold it up. A lease that is valid after the read is a
 * proof too, and then committed state needs no wait at all.
 *
 * <p>It asserts what that rests on: no output is released above the durable commit, commits are released in their order,
 * and none leaves one of its outputs behind.
 */
public final class OutputGate implements Commits.Listener {

    /** What an output needs that follows from no state of this domain. */
    public static final long NO_COMMIT = 0;
    /** In the place of the number of a confirmation, if none was asked for. */
    public static final long NO_CONFIRMATION = 0;

    /** Simulated time stands still for so many steps of a wait, so that only a commit that is stuck moves it. */
    private static final int TIMELESS_STEPS = 10_000;
    private static final long STEP_NANOS = 1_000_000;

    private final Commits commits;
    private final IngressExecution execution;
    private final Scheduler workers;
    private final Duration timeout;

    /** Guards the list and the counts. No other lock is taken under it, and no output is released. */
    private final Object lock = new Object();
    private List<Held> held = new ArrayList<>();
    /** Also counts outputs that are being released, so that a drain sees either them or their effects. */
    private long waiting;
    private long released;
    /** The last commit whose outputs were released. */
    private long lastReleased;
    private long failed;
    private Duration waited = Duration.ZERO;

    /** These two are only set to the open commit, by threads for which a cut waits. So they never fall. */
    private volatile long sharedWatermark;
    private volatile long withQuestions;
    private volatile boolean fencesReads;
    private volatile Predicate<Duration> confirmedWithin = _ -> false;
    /** Asks the store for a confirmation, and returns its number. Null if only commits confirm the claim. */
    private volatile @Nullable LongSupplier confirmations;
    private volatile Runnable sendConfirmations = () -> {};
    private volatile @Nullable Lease lease;
    /** The last one that has passed. Written before the held outputs are read, as is the durable commit. */
    private volatile long confirmed = NO_CONFIRMATION;
    private volatile boolean replaying;
    private volatile BooleanSupplier onOtherWorker = () -> false;

    /** Something that leaves. One of its methods is called, once; it must not block, throw or run code of users. */
    public interface Output {

        /** Its commit is durable. */
        void release();

        /** Its commit is not known to become durable. */
        void fail(KayException reason);
    }

    private record Held(long commit, long confirmation, long since, Output output) {}

    /**
     * The gate of one system.
     *
     * @param timeout how long a sender waits for its commit
     */
    public OutputGate(Commits commits, IngressExecution execution, Scheduler workers, Duration timeout) {
        this.commits = commits;
        this.execution = execution;
        this.workers = workers;
        this.timeout = timeout;
        commits.listen(this);
    }

    /** Whether the journal of an earlier run has yet to be replayed. The first commit comes after that. */
    public boolean isReplaying() {
        return replaying;
    }

    void replaying(boolean value) {
        replaying = value;
    }

    /** How long a sender waits for its commit. */
    public Duration timeout() {
        return timeout;
    }

    /** Whether one thread runs everything, so that it must not block. */
    public boolean isSimulated() {
        return execution.isVirtual();
    }

    /** The commit that contains all that has happened so far. */
    public long open() {
        return commits.open();
    }

    /** Notes a change, and returns the commit that will contain it. In a turn, or under the lock of an outbox. */
    public long change() {
        commits.changed();
        return commits.open();
    }

    /** As {@link #change}, for one on which the answers of any partition may depend. */
    public void changeShared() {
        sharedWatermark = change();
    }

    /** The commit that an output needs, given the watermark of its partition. It trusts no clock, so it also suits decisions. */
    public long neededFor(long watermark) {
        return fencesReads ? commits.open() : Math.max(watermark, sharedWatermark);
    }

    /**
     * The commit that an answer needs. Call it after the state was read.
     *
     * @param staleness zero for a fresh answer
     */
    public long neededForRead(long watermark, Duration staleness) {
        return (!staleness.isZero() && confirmedWithin.test(staleness)) || holdsLease()
                ? Math.max(watermark, sharedWatermark)
                : neededFor(watermark);
    }

    /** Only reads renew the lease, so an idle owner makes no statement for it. */
    private boolean holdsLease() {
        Lease own = lease;
        Lease.State state = own == null ? Lease.State.OVER : own.check();
        LongSupplier store = confirmations;
        if (state == Lease.State.DUE_FOR_RENEWAL && store != null) {
            var _ = store.getAsLong();
            sendConfirmations();
        }
        return state != Lease.State.OVER;
    }

    /** Lets a lease stand for the confirmations of reads. While the system is built. */
    public void readBy(Lease granted) {
        lease = granted;
    }

    /** Whether reads can leave by a lease, whether or not that is valid at present. */
    public boolean usesLease() {
        return lease != null;
    }

    /**
     * As {@link #fenceReads()}, for a claim in a store.
     *
     * @param passedWithin whether the fence was passed within a time
     * @param confirming asks for a confirmation that {@link #confirmed} reports; null if the store gives none
     * @param sending has the store begin those that were asked for
     */
    public void fenceReads(Predicate<Duration> passedWithin, @Nullable LongSupplier confirming, Runnable sending) {
        sendConfirmations = sending;
        confirmedWithin = passedWithin;
        confirmations = confirming;
        fenceReads();
    }

    /** Has reads wait for a commit too, whose fence proves that no other process has taken the domain over. */
    public void fenceReads() {
        fencesReads = true;
    }

    /** Whether another process may take the domain over. */
    public boolean fencesReads() {
        return fencesReads;
    }

    /** Whether the open commit must contain all unread questions, as {@code together} acknowledges one. At a cut. */
    public boolean acknowledgesQuestions() {
        return withQuestions > commits.durable();
    }

    /** The open commit must contain all unread questions. Under the lock of an outbox. */
    public void acknowledgeQuestions() {
        withQuestions = commits.open();
    }

    /** Whether an output that needs a commit may leave. A process that has lost its directory may have stale state. */
    public boolean passes(long commit) {
        RuntimeException end = commits.end();
        return commit <= commits.durable() && (end == null || end instanceof ActorSystemStoppedException);
    }

    /** Whether new work would only pile up, as commits fail. */
    public boolean isRefusing() {
        return commits.isRefusing();
    }

    /** Why commits fail at present; null if they do not. */
    public @Nullable Throwable refusal() {
        return commits.refusal();
    }

    /** Tells whether the caller is a worker of another system that sends through this one, and must not panic either. */
    public void alsoAdmit(BooleanSupplier otherWorker) {
        onOtherWorker = otherWorker;
    }

    /** Refuses new work from outside while commits fail, and after the last one. A worker would panic instead. */
    public void requireWritable() {
        RuntimeException end = commits.end();
        if ((end == null && !commits.isRefusing()) || workers.isCurrent() || onOtherWorker.getAsBoolean()) {
            return;
        }
        if (end instanceof ActorSystemStoppedException) {
            throw new ActorSystemStoppedException(String.valueOf(end.getMessage()));
        } else if (end != null) {
            throw new CommitException("The message was not sent, as commits have ended: " + end.getMessage(), end);
        }
        commits.requireWritable();
    }

    /**
     * Releases an output once a commit is durable, and asks for that commit.
     *
     * @return false if it was released or failed at once
     */
    public boolean hold(long commit, Output output) {
        return hold(commit, NO_CONFIRMATION, output);
    }

    /**
     * As {@link #hold(long, Output)}, for an answer. If it needs that commit only for the fence, a confirmation takes its
     * place. While the store fails it does not, as only a commit that fails makes the system refuse new calls.
     *
     * @param cause the watermark of the state that the answer shows
     * @param requested a confirmation that was requested after the question was asked, or {@link #NO_CONFIRMATION}
     */
    public boolean holdAnswer(long commit, long cause, long requested, Output output) {
        LongSupplier store = confirmations;
        long changes = Math.max(cause, sharedWatermark);
        if (store == null || changes >= commit || storeFailure().isPresent()) {
            return hold(commit, output);
        }
        long confirmation = requested;
        if (confirmation == NO_CONFIRMATION) {
            confirmation = store.getAsLong();
            sendConfirmations();
        }
        return hold(changes, confirmation, output);
    }

    /**
     * Requests the confirmation for an answer that has yet to be read. {@link #sendConfirmations} must follow.
     *
     * @param commit what the answer needs even if it shows no change
     * @return {@link #NO_CONFIRMATION} if it would be of no use
     */
    public long requestConfirmation(long commit) {
        LongSupplier store = confirmations;
        return store == null || sharedWatermark >= commit ? NO_CONFIRMATION : store.getAsLong();
    }

    /** Has the store begin the confirmations that were requested. */
    public void sendConfirmations() {
        sendConfirmations.run();
    }

    private boolean hold(long commit, long confirmation, Output output) {
        assert commit >= NO_COMMIT && commit <= commits.open()
                : Invariants.broken("an output waits for the open commit or an earlier one");
        boolean holds = !passes(commit, confirmation)
                && enqueue(new Held(commit, confirmation, execution.nanoTime(), output));
        commits.want(commit);
        if (holds) {
            return true;
        }
        if (passes(commit, confirmation)) {
            release(commit, output);
        } else {
            output.fail(outcomeUnknown());
        }
        return false;
    }

    private boolean passes(long commit, long confirmation) {
        return confirmation <= confirmed && passes(commit);
    }

    private void release(long commit, Output output) {
        assert commit <= commits.durable() : Invariants.broken("no output is released above the durable commit");
        output.release();
    }

    private boolean enqueue(Held output) {
        synchronized (lock) {
            if (passes(output.commit, output.confirmation) || commits.end() != null) {
                return false;
            }
            held.add(output);
            waiting++;
            return true;
        }
    }

    /**
     * Waits until a commit is durable. An interrupt does not end the wait, and stays set.
     *
     * @throws KayException that may take effect, if the commit does not come in time
     */
    public void await(long commit) {
        if (workers.isCurrent() || !execution.mayWait()) {
            return;
        }
        Sender sender = new Sender(Thread.currentThread());
        var _ = hold(commit, sender);
        long start = execution.nanoTime();
        boolean interrupted = false;
        try {
            for (long steps = 0; !passes(commit); steps++) {
                long left = Durations.nanos(timeout) - (execution.nanoTime() - start);
                if (left <= 0 && !execution.timesOut()) {
                    left = Durations.nanos(timeout);
                }
                if ((left <= 0 || commits.end() != null) && !passes(commit)) {
                    var _ = withdraw(sender::equals);
                    throw outcomeUnknown();
                }
                interrupted |= Thread.interrupted();
                execution.pause(this, !execution.isVirtual() ? left : steps < TIMELESS_STEPS ? 0 : STEP_NANOS);
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Is woken once, by its own commit, and needs no lock to go on. */
    private record Sender(Thread thread) implements Output {

        @Override
        public void release() {
            LockSupport.unpark(thread);
        }

        @Override
        public void fail(KayException reason) {
            LockSupport.unpark(thread);
        }
    }

    private KayException outcomeUnknown() {
        RuntimeException end = commits.end();
        String advice = ". The call may take effect or not; repeat it only with a request id";
        if (end instanceof ActorSystemStoppedException) {
            return KayException
                    .inDoubt(new ActorSystemStoppedException("The system stopped before the commit" + advice));
        }
        return KayException.inDoubt(new CommitException(end == null
                ? "No commit within " + timeout + " (kay.commits.timeout): " + delay() + advice
                : "Commits have ended: " + end.getMessage() + advice, end));
    }

    /** Why a commit is late, for error messages. */
    public String delay() {
        return storeFailure().map(failure -> "commits cannot be written: " + failure)
                .orElse(commits.isRefusing() ? "commits cannot be written at present, see the log"
                        : "a slow handler or a slow disk delays the commit");
    }

    /** As {@link Commits#storeFailure}. */
    public Optional<String> storeFailure() {
        return commits.storeFailure();
    }

    /** Takes out the outputs that wait no longer, for the caller to fail. */
    public List<Output> withdraw(Predicate<Output> late) {
        synchronized (lock) {
            List<Output> taken = take(one -> late.test(one.output)).stream().map(Held::output).toList();
            waiting -= taken.size();
            failed += taken.size();
            return taken;
        }
    }

    private List<Held> take(Predicate<Held> which) {
        List<Held> taken = new ArrayList<>();
        List<Held> left = new ArrayList<>();
        synchronized (lock) {
            for (Held one : held) {
                (which.test(one) ? taken : left).add(one);
            }
            held = left;
        }
        return taken;
    }

    @Override
    public void durable(long commit) {
        long passed = confirmed;
        releaseAll(one -> one.commit <= commit && one.confirmation <= passed);
        synchronized (lock) {
            assert commit >= lastReleased : Invariants.broken("commits are released in their order");
            assert held.stream().allMatch(one -> one.commit > commit || one.confirmation > passed)
                    : Invariants.broken("a durable commit leaves none of its outputs behind");
            lastReleased = commit;
        }
    }

    /** The store has confirmed the claim for all requests up to a number. One thread at a time. */
    public void confirmed(long confirmation) {
        if (confirmation > confirmed) {
            confirmed = confirmation;
            releaseAll(one -> one.confirmation != NO_CONFIRMATION && passes(one.commit, one.confirmation));
        }
    }

    private void releaseAll(Predicate<Held> which) {
        List<Held> due = take(which);
        long now = execution.nanoTime();
        long nanos = 0;
        for (Held one : due) {
            nanos += now - one.since;
            release(one.commit, one.output);
        }
        synchronized (lock) {
            waiting -= due.size();
            released += due.size();
            waited = waited.plusNanos(nanos);
        }
    }

    @Override
    public void ended(RuntimeException reason) {
        KayException unknown = outcomeUnknown();
        withdraw(_ -> true).forEach(output -> output.fail(unknown));
    }

    /** Whether an output has been waiting since a time. */
    public boolean hasHeldSince(long time) {
        synchronized (lock) {
            return !held.isEmpty() && held.getFirst().since - time <= 0;
        }
    }

    /** Whether no output waits. */
    public boolean isIdle() {
        synchronized (lock) {
            return waiting == 0;
        }
    }

    public GateStatistics statistics() {
        synchronized (lock) {
            return new GateStatistics(waiting, released, waited, failed);
        }
    }
}
