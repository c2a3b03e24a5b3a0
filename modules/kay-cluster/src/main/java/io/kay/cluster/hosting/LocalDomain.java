package io.kay.cluster.hosting;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.DirectoryInUseException;
import io.kay.KayException;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterEntry;
import io.kay.cluster.ClusterEntry.Restore;
import io.kay.cluster.ClusterEntry.Restored;
import io.kay.cluster.ClusterEntry.RollBack;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.ClusterTable;
import io.kay.cluster.HostEntry.Blocked;
import io.kay.cluster.HostEntry.CallOff;
import io.kay.cluster.HostEntry.Ready;
import io.kay.cluster.HostEntry.Released;
import io.kay.cluster.HostEntry.Stored;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.table.StoredDomain;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.Pauses;

/**
 * What one machine does about one domain. One thread at a time; the caller gives the time.
 *
 * <ul>
 * <li>At most one engine starts in an epoch. When it stops, for any reason, the owner releases the domain.
 * <li>Only a release after a complete last snapshot lets the domain keep its incarnation.
 * <li>The target of a move builds only after the release. A free lock does not tell whether the owner saved or died.
 * </ul>
 *
 * <pre>
 * a move:  target  Ready                                build, Restored, Stored, start
 *          owner          snapshot, stop, Released
 * </pre>
 */
final class LocalDomain {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private static final long SECOND = 1_000_000_000;
    /** They stay short, as a machine that waits for its domain may have to sit one out. */
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofSeconds(1), Duration.ofSeconds(16));

    /** In their order. Each one with an engine may skip to {@link #STOPPING}. */
    enum State {
        /** There is no engine. */
        ABSENT,
        /** The engine holds the lock, and waits until the table names this machine as the owner. */
        BUILT,
        /** This machine is the owner, and waits until the table knows what the directory has. */
        TAKEN,
        /** Handlers run. */
        RUNNING,
        /** The engine has not yet unlocked the directory. */
        STOPPING,
        /** The engine has ended, and the table may still name this machine as the owner. */
        RELEASING
    }

    /** What the machine lets the domain do. */
    enum Goal {
        /** Build it if the table says so, but start no handler. */
        PREPARE,
        /** Run it if the table says so. */
        RUN,
        /** Stop it, and tell the table. */
        STOP,
        /** Stop it; the cluster no longer hears this machine. */
        ISOLATE
    }

    /** The situation at one step. */
    record Step(ClusterTable table, ClusterDomain domain, Goal goal, long now) {

        boolean stops() {
            return goal == Goal.STOP || goal == Goal.ISOLATE;
        }
    }

    private final int number;
    private final ClusterSettings settings;
    private final String machine;
    private final DomainRuntime runtime;
    private final PendingEntries entries;

    private State state = State.ABSENT;
    private @Nullable DomainEngine engine;
    /** What the engine was built for. */
    private int epoch;
    private int incarnation;
    private boolean ran;
    private boolean saved;
    private boolean moves;
    private StateMark mark = StateMark.NONE;

    /** The domain as the last step saw it, and since when neither it nor the state has changed. */
    private @Nullable ClusterDomain seen;
    private long since;
    /** Of the last look at the directory. */
    private long lookedVersion = -1;
    private long lookedAt;
    private Optional<Stored> unreported = Optional.empty();
    private @Nullable CompletableFuture<?> preparation;

    private @Nullable Throwable failure;
    /** Tells the table of the last failure; null once it has answered. */
    private @Nullable ClusterEntry complaint;
    /** Why it failed after this machine had become the owner, until another machine has had its turn. */
    private String refusal = "";
    private String logged = "";
    private long backoff;
    private long failedAt;

    LocalDomain(int number, ClusterSettings settings, DomainRuntime runtime, PendingEntries entries) {
        this.number = number;
        this.settings = settings;
        this.machine = settings.machine();
        this.runtime = runtime;
        this.entries = entries;
    }

    State state() {
        return state;
    }

    Optional<DomainEngine> engine() {
        return Optional.ofNullable(engine);
    }

    /** Why the last attempt to resume it failed. */
    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /** Whether the last engine was stopped for a move. */
    boolean moves() {
        return moves;
    }

    /** Whether there is no engine, and nothing to tell the table. */
    boolean isIdle() {
        return state == State.ABSENT && complaint == null;
    }

    /** Changes the state at most once, as a change may take so long that table and time are old afterwards. */
    void step(Step step) {
        if (!step.domain().equals(seen)) {
            seen = step.domain();
            since = step.now();
        }
        if (complaint != null && entries.isAnswered(complaint)) {
            complaint = null;
            failedAt = step.now(); // the attempt itself may have taken longer than the pause
        }
        State next;
        try {
            next = next(step);
        } catch (RuntimeException | LinkageError | VirtualMachineError e) { // also what the application throws
            next = failed(step, e);
        }
        if (next != state) {
            state = next;
            seen = null;
            lookedVersion = -1;
        }
        if (complaint != null) {
            want(step, complaint);
        }
    }

    private State next(Step step) {
        if (engine != null && state != State.STOPPING && (step.stops() || engine.isStopping())) {
            return stop(step);
        }
        return switch (state) {
            case ABSENT -> absent(step);
            case BUILT -> built(step);
            case TAKEN -> taken(step);
            case RUNNING -> running(step);
            case STOPPING -> stopping(step);
            case RELEASING -> releasing(step);
        };
    }

    // Resuming

    private State absent(Step step) {
        ClusterDomain domain = step.domain();
        if (step.stops() || !(isOwner(domain) || isTarget(domain))) {
            runtime.forget(number);
            if (domain.isVacant() && domain.owner().equals(machine) && !settings.failover() && step.goal() == Goal.RUN
                    && step.table().canTake(machine) && !backsOff(step)) {
                want(step, new Restore(number, domain.epoch(), machine)); // its target failed, and nobody else asks
            }
            return State.ABSENT;
        }
        if (!refusal.isEmpty() && complaint == null) {
            if (domain.isRestoring() && domain.epoch() == epoch) {
                complaint = new CallOff(number, epoch, machine, refusal);
            }
            refusal = "";
        }
        if (backsOff(step)) {
            return State.ABSENT;
        }
        if (isTimeToLook(step)) {
            runtime.verify(domain, step.table());
            if (isOwner(domain) || domain.isRestoring()) {
                runtime.depose(number, isOwner(domain) ? domain.epoch() : domain.runBy(machine).epoch());
            }
        }
        Optional<String> holder = runtime.lockHolder(number);
        if (domain.isRunning() && !isOwner(domain)) {
            awaitRelease(step, holder.isPresent());
            return State.ABSENT;
        }
        holder.ifPresent(lock -> awaitLock(step, lock));
        return holder.isPresent() ? State.ABSENT : build(step);
    }

    /** A copy of the directory has no lock. Nor has the right one, for a moment, if the owner starts or stops. */
    private void awaitRelease(Step step, boolean locked) {
        if (step.table().isTargetReady(number)) {
            return;
        }
        if (locked) {
            since = step.now();
            want(step, new Ready(number, step.domain().epoch(), machine));
        } else if (step.now() - since > 2 * settings.decisionNanos()) { // an owner that died is removed by then
            throw new ClusterException(runtime.notShared(step.domain()));
        }
    }

    private void awaitLock(Step step, String lock) {
        if (step.now() - since < Durations.nanos(settings.patience())) {
            return;
        }
        ClusterDomain domain = step.domain();
        String reason = "Domain " + number + " cannot resume on " + machine + ": " + lock + ". "
                + (isOwner(domain) ? "The process that ran it before" : domain.owner() + ", which ran it last,")
                + " may be frozen or cut off. End that process; the domain then resumes by itself";
        if (isNews(reason)) {
            LOG.warn("{}", reason);
        }
        wantObstacle(step, reason);
    }

    private State build(Step step) {
        ClusterDomain owned = isOwner(step.domain()) ? step.domain() : step.domain().runBy(machine);
        runtime.verify(step.domain(), step.table()); // whoever held the lock may have written since the last look
        try {
            engine = runtime.build(step.domain(), owned.incarnation(), step.table());
        } catch (DirectoryInUseException e) {
            awaitLock(step, String.valueOf(e.getMessage()));
            return State.ABSENT;
        }
        runtime.forget(number);
        epoch = owned.epoch();
        incarnation = owned.incarnation();
        moves = false;
        return State.BUILT;
    }

    private State built(Step step) {
        ClusterDomain domain = step.domain();
        if (fitsEngine(domain)) {
            runtime.verify(domain, step.table()); // only now can nobody else change the directory
            return State.TAKEN;
        }
        if (!domain.isRestoring() || !isTarget(domain) || !fitsEngine(domain.runBy(machine))) {
            return stop(step);
        }
        want(step, new Restored(number, domain.epoch(), machine));
        requireAnswer(step);
        return State.BUILT;
    }

    private State taken(Step step) {
        if (!fitsEngine(step.domain())) {
            return stop(step);
        }
        if (step.goal() != Goal.RUN) {
            seen = null; // the time until the application starts is no wait for the cluster
            return State.TAKEN;
        }
        if (isTimeToLook(step)) {
            unreported = runtime.record(number, step.table());
        }
        if (unreported.isPresent()) {
            want(step, unreported.get());
            requireAnswer(step);
            return State.TAKEN;
        }
        engine().orElseThrow().start(step.table());
        LOG.info("Domain {} {} on {}", number, epoch == 1 ? "begins" : "resumes", machine);
        ran = true;
        failure = null;
        backoff = 0;
        logged = "";
        return State.RUNNING;
    }

    /** A machine that is cut off must not keep the lock from the one that is given the domain next. */
    private void requireAnswer(Step step) {
        if (step.now() - since > 2 * settings.decisionNanos()) {
            throw new ClusterException(ClusterException.Reason.MAJORITY, "The cluster has not confirmed that " + machine
                    + " runs domain " + number + ". Check that it reaches a majority of the voters", null);
        }
    }

    // Running

    private State running(Step step) {
        ClusterDomain domain = step.domain();
        if (!fitsEngine(domain)) {
            return stop(step);
        }
        DomainEngine running = engine().orElseThrow();
        if (isTimeToLook(step)) {
            record(step); // first: the directory must know of each domain to which keys are passed on
            running.follow(step.table());
        }
        unreported.ifPresent(stored -> want(step, stored));
        wantObstacle(step, "");
        if (domain.state() != ClusterDomain.State.MOVING || !step.table().isTargetReady(number) || backsOff(step)) {
            preparation = null;
            return State.RUNNING;
        }
        CompletableFuture<?> prepared = Objects.requireNonNullElseGet(preparation, running::prepareMove);
        preparation = prepared.isDone() ? null : prepared;
        if (preparation != null) {
            return State.RUNNING;
        }
        if (prepared.isCompletedExceptionally()) {
            complain(step, "Domain " + number + " stays on " + machine + ", which cannot save it",
                    prepared.exceptionNow(), true);
            return State.RUNNING;
        }
        moves = true;
        return stop(step);
    }

    /** A full disk is no reason to stop. */
    private void record(Step step) {
        try {
            unreported = runtime.record(number, step.table());
        } catch (RuntimeException e) {
            if (!engine().orElseThrow().isStopping() && isNews(describe(e))) {
                LOG.warn("Domain {} runs on, but its {} is not up to date", number, StoredDomain.FILE, e);
            }
        }
    }

    // Stopping

    private State stop(Step step) {
        preparation = null;
        if (step.goal() == Goal.ISOLATE) {
            engine().orElseThrow().isolate();
        } else {
            engine().orElseThrow().stop(moves);
        }
        return State.STOPPING;
    }

    private State stopping(Step step) {
        DomainEngine stopping = engine().orElseThrow();
        if (!stopping.hasStopped()) {
            return State.STOPPING;
        }
        engine = null;
        saved = stopping.isSaved();
        try {
            mark = runtime.mark(number);
        } catch (RuntimeException e) {
            LOG.warn("The directory of domain {} cannot be read, so it does not count as saved", number, e);
            saved = false;
        }
        if (ran && !saved && mark.epoch() > 0) {
            LOG.warn("Domain {} has stopped on {} without a last snapshot; it resumes as after a crash", number,
                    machine);
        } else if (moves) {
            LOG.info("Domain {} has stopped on {} and moves to {}", number, machine, step.domain().target());
        }
        return State.RELEASING;
    }

    private State releasing(Step step) {
        ClusterMachine self = step.table().machines().get(machine);
        if (self == null || step.goal() == Goal.ISOLATE || !isOwner(step.domain()) || step.domain().epoch() != epoch) {
            ran = false;
            saved = false;
            mark = StateMark.NONE;
            return State.ABSENT;
        }
        if (ran && !saved && settings.recovery().removal(self, step.table()) instanceof RollBack all) {
            want(step, all); // it must not go back in time alone
        } else if (step.goal() != Goal.STOP || self.state() != ClusterMachine.State.UP) { // or it would be given back
            want(step, new Released(number, epoch, machine, saved, mark));
        }
        return State.RELEASING;
    }

    // Failures

    private State failed(Step step, Throwable cause) {
        ClusterDomain domain = step.domain();
        failure = cause;
        runtime.forget(number);
        lookedVersion = -1;
        complain(step, "Domain " + number + " cannot resume on " + machine, cause, isTarget(domain));
        if (engine != null) {
            return stop(step);
        }
        epoch = domain.epoch();
        return isOwner(domain) ? State.RELEASING : State.ABSENT;
    }

    private void complain(Step step, String what, Throwable cause, boolean callsOff) {
        ClusterDomain domain = step.domain();
        String reason = what + ": " + describe(cause);
        complaint = callsOff ? new CallOff(number, domain.epoch(), domain.target(), reason)
                : new Blocked(number, domain.epoch(), reason);
        refusal = callsOff ? "" : reason;
        backoff = PAUSES.next(backoff);
        if (isNews(reason)) {
            LOG.error("{}", reason, cause);
        }
    }

    /** The health of all machines shows it, and a message of the application may quote its data. */
    static String describe(Throwable cause) {
        return cause instanceof KayException || cause instanceof ClusterException
                || cause instanceof UncheckedIOException ? String.valueOf(cause.getMessage())
                        : cause.getClass().getName() + ". The log of that machine tells more";
    }

    private boolean backsOff(Step step) {
        return complaint != null || (backoff > 0 && step.now() - failedAt < backoff);
    }

    private boolean isNews(String reason) {
        boolean news = !reason.equals(logged);
        logged = reason;
        return news;
    }

    // The table

    /** The directory is read for each new table, and once a second for new snapshots. */
    private boolean isTimeToLook(Step step) {
        if (lookedVersion == step.table().version() && step.now() - lookedAt < SECOND) {
            return false;
        }
        lookedVersion = step.table().version();
        lookedAt = step.now();
        return true;
    }

    private void wantObstacle(Step step, String reason) {
        Blocked blocked = new Blocked(number, step.domain().epoch(), reason);
        if (!step.table().factsOf(number).obstacle().equals(blocked.reason())) {
            want(step, blocked);
        }
    }

    private void want(Step step, ClusterEntry entry) {
        if (step.goal() != Goal.ISOLATE) {
            entries.want(entry, step.now());
        }
    }

    private boolean isOwner(ClusterDomain domain) {
        return domain.isRunning() && domain.owner().equals(machine);
    }

    private boolean isTarget(ClusterDomain domain) {
        return domain.target().equals(machine);
    }

    private boolean fitsEngine(ClusterDomain domain) {
        return isOwner(domain) && domain.epoch() == epoch && domain.incarnation() == incarnation;
    }
}
