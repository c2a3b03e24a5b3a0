package io.kay.cluster.hosting;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterEntry.Restored;
import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterMachine;
import io.kay.cluster.HostEntry.CallOff;
import io.kay.cluster.HostEntry.Ready;
import io.kay.cluster.HostEntry.Released;
import io.kay.cluster.hosting.LocalDomain.Goal;
import io.kay.cluster.hosting.LocalDomain.Step;
import io.kay.cluster.hosting.PodRuntime.Claimed;
import io.kay.cluster.hosting.PodRuntime.Ending;
import io.kay.cluster.hosting.PodRuntime.NoRoomException;
import io.kay.cluster.table.Shortage;
import io.kay.cluster.table.StateMark;
import io.kay.remote.DomainStore;

/**
 * What one pod does about one domain. The store's fence keeps the state safe whatever the order of events; the order
 * below only spares callers an error. One thread at a time; the caller gives the time.
 *
 * <pre>
 * a move:  target  size, check, Ready                            claim, Restored, start
 *          owner                       snapshot, stop, Released
 * </pre>
 */
final class PodDomain {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private sealed interface State {}

    private record Absent() implements State {}

    /** Learns the stored size, and waits while other domains that this pod takes leave open whether it fits. */
    private record Sizing(ClusterDomain offered, CompletableFuture<DomainStore.Size> size) implements State {}

    private record Checking(ClusterDomain offered, CompletableFuture<Long> readable) implements State {}

    private record Claiming(ClusterDomain owned, CompletableFuture<Claimed> built) implements State {}

    /** Waits until the table names this pod as the owner, and until the application has started. */
    private record Built(ClusterDomain owned, Claimed system) implements State {}

    private record Starting(Built built, CompletableFuture<?> started) implements State {}

    private record Running(Built built) implements State {}

    private record Preparing(Built built, CompletableFuture<?> uploaded) implements State {}

    private record Stopping(int epoch, CompletableFuture<Boolean> saved) implements State {}

    private final int number;
    private final String pod;
    private final PodRuntime runtime;
    private final PodMemory memory;
    private final PendingEntries entries;
    private State state = new Absent();

    /** Declines the domain if it is offered at this epoch; null once the table knows. */
    private @Nullable CallOff refusal;
    private @Nullable Throwable failure;

    PodDomain(int number, String pod, PodRuntime runtime, PodMemory memory, PendingEntries entries) {
        this.number = number;
        this.pod = pod;
        this.runtime = runtime;
        this.memory = memory;
        this.entries = entries;
    }

    /** Why this pod last could not take it. */
    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    boolean isStarting() {
        return (state instanceof Sizing sizing && !sizing.offered.isRunning())
                || (state instanceof Checking checking && !checking.offered.isRunning()) || state instanceof Claiming
                || state instanceof Built || state instanceof Starting;
    }

    /** Whether nothing of it is left here but, perhaps, a report to the table. */
    boolean hasStopped() {
        return state instanceof Absent || (state instanceof Stopping stopping && stopping.saved.isDone());
    }

    /** Returns whether the state has changed, so that another step is due. */
    boolean step(Step step) {
        State before = state;
        state = switch (state) {
            case Absent _ -> absent(step);
            case Sizing sizing -> sizing(step, sizing);
            case Checking checking -> checking(step, checking);
            case Claiming claiming -> claiming(step, claiming);
            case Built built -> built(step, built);
            case Starting starting -> starting(step, starting);
            case Running(Built built) -> stopIfDue(step, built)
                    .orElseGet(() -> isAwaited(step) ? new Preparing(built, built.system.prepareMove()) : before);
            case Preparing preparing -> stopIfDue(step, preparing.built).orElseGet(() -> preparing(step, preparing));
            case Stopping stopping -> stopping(step, stopping);
        };
        if (!(state instanceof Checking || state instanceof Claiming)) {
            memory.unreserve(number);
        }
        if (state instanceof Absent) {
            memory.remove(number);
        }
        return !state.equals(before);
    }

    private State absent(Step step) {
        ClusterDomain domain = step.domain();
        if (isOwner(step)) { // by an entry that came after this pod had given up
            return new Stopping(domain.epoch(), CompletableFuture.completedFuture(false));
        }
        ClusterMachine self = step.table().machines().get(pod);
        // A move that was proposed from an older table can make this pod the target although it is known to be unfit.
        if (refusal != null && (refusal.epoch() != domain.epoch() || self == null
                || (self.unfit().contains(number) && !isTarget(step)))) {
            refusal = null;
        }
        if (!isTarget(step)) {
            return state;
        }
        if (refusal != null) {
            entries.want(refusal, step.now());
            return state;
        }
        return new Sizing(domain, runtime.size(number));
    }

    private State sizing(Step step, Sizing sizing) {
        ClusterDomain domain = step.domain();
        if (!isTarget(step) || !domain.equals(sizing.offered)) {
            return new Absent();
        }
        if (!sizing.size.isDone()) {
            return state;
        }
        if (sizing.size.isCompletedExceptionally()) {
            decline(step, sizing.size.exceptionNow());
            return new Absent();
        }
        return switch (memory.admit(step, sizing.size.resultNow())) {
            case WAIT -> state;
            case DECLINE -> declineForRoom(step, sizing.size.resultNow().snapshot(), false);
            case MEASURE -> new Checking(domain, runtime.check(domain, step.table()));
            case TAKE -> domain.isRunning() ? new Checking(domain, runtime.check(domain, step.table())) : claim(step);
        };
    }

    private State claim(Step step) {
        ClusterDomain owned = step.domain().runBy(pod);
        return new Claiming(owned, runtime.claim(owned, step.table()));
    }

    private State checking(Step step, Checking checking) {
        if (!checking.readable.isDone()) {
            return state;
        }
        ClusterDomain domain = step.domain();
        boolean released = domain.isRestoring() && domain.epoch() == checking.offered.epoch();
        if (!isTarget(step) || !(released || domain.equals(checking.offered))) {
            return new Absent();
        }
        if (checking.readable.isCompletedExceptionally()) {
            return fail(step, checking.readable.exceptionNow());
        }
        if (!memory.confirm(step, checking.readable.resultNow())) {
            return declineForRoom(step, checking.readable.resultNow(), false);
        }
        if (released) {
            return claim(step);
        }
        if (!step.table().isTargetReady(number)) {
            entries.want(new Ready(number, step.domain().epoch(), pod), step.now());
        }
        return state;
    }

    private State claiming(Step step, Claiming claiming) {
        if (!claiming.built.isDone()) {
            return state;
        }
        if (!claiming.built.isCompletedExceptionally()) {
            memory.add(number, claiming.built.resultNow());
            return new Built(claiming.owned, claiming.built.resultNow());
        }
        // Unless this pod is still the target, a later claim has refused this one.
        return isTarget(step) ? fail(step, claiming.built.exceptionNow()) : new Absent();
    }

    private State built(Step step, Built built) {
        if (built.system.awaitsLease()) {
            return state;
        }
        ClusterDomain domain = step.domain();
        if (isTarget(step) && domain.isRestoring() && isSameRun(domain.runBy(pod), built) && !built.system.hasEnded()) {
            entries.want(new Restored(number, domain.epoch(), pod), step.now());
            return state;
        }
        return stopIfDue(step, built).orElseGet(() -> {
            if (step.goal() == Goal.RUN) {
                return new Starting(built, built.system.start(step.table()));
            }
            built.system.connect(step.table());
            return state;
        });
    }

    private State starting(Step step, Starting starting) {
        if (!starting.started.isDone()) {
            return state;
        }
        if (starting.started.isCompletedExceptionally()) {
            decline(step, starting.started.exceptionNow());
            return stop(starting.built, Ending.ABORT);
        }
        return stopIfDue(step, starting.built).orElseGet(() -> {
            starting.built.system.connect(step.table());
            failure = null;
            return new Running(starting.built);
        });
    }

    private State preparing(Step step, Preparing preparing) {
        if (!isAwaited(step)) {
            return new Running(preparing.built);
        }
        // Also if the upload has failed: the commits are in the store, and the next pod may have a better disk.
        return preparing.uploaded.isDone() ? stop(preparing.built, Ending.MOVE) : state;
    }

    private State stopping(Step step, Stopping stopping) {
        if (!stopping.saved.isDone()) {
            return state;
        }
        if (!isOwner(step) || step.domain().epoch() != stopping.epoch) {
            return new Absent();
        }
        entries.want(new Released(number, stopping.epoch, pod, stopping.saved.resultNow(), StateMark.NONE), step.now());
        return state;
    }

    private Optional<State> stopIfDue(Step step, Built built) {
        if (!isOwner(step) || !isSameRun(step.domain(), built) || built.system.hasEnded()) {
            return Optional.of(stop(built, Ending.ABORT));
        }
        return step.stops() ? Optional.of(stop(built, Ending.SHUTDOWN)) : Optional.empty();
    }

    private static State stop(Built built, Ending ending) {
        return new Stopping(built.owned.epoch(), built.system.stop(ending));
    }

    private State fail(Step step, Throwable cause) {
        if (cause instanceof NoRoomException noRoom) {
            return declineForRoom(step, noRoom.bytes, true);
        }
        decline(step, cause);
        return new Absent();
    }

    /** No failure, unless this pod could never stand in for the owner: then an update must stop here. */
    private State declineForRoom(Step step, long bytes, boolean refused) {
        Shortage shortage = memory.decline(step, bytes, refused);
        if (shortage.isTooLarge() && step.domain().isRunning()) {
            decline(step, new ClusterException("Its state does not fit in memory: " + shortage.figures() + ". "
                    + shortage.adviceOnLimit()));
        } else {
            failure = null;
            refusal = new CallOff(number, step.domain().epoch(), pod, shortage.reason(pod, number));
        }
        return new Absent();
    }

    private void decline(Step step, Throwable cause) {
        memory.forgetDecline(number);
        String reason = pod + " cannot take domain " + number + ": " + LocalDomain.describe(cause);
        if (failure == null || !LocalDomain.describe(failure).equals(LocalDomain.describe(cause))) {
            LOG.error("{}", reason, cause);
        }
        failure = cause;
        refusal = new CallOff(number, step.domain().epoch(), pod, reason);
    }

    private boolean isAwaited(Step step) {
        return step.domain().state() == ClusterDomain.State.MOVING && step.table().isTargetReady(number);
    }

    /** If this pod is no member, its name is that of another start. */
    private boolean isOwner(Step step) {
        return step.goal() != Goal.ISOLATE && step.domain().isRunning() && step.domain().owner().equals(pod);
    }

    private boolean isTarget(Step step) {
        return !step.stops() && step.domain().target().equals(pod);
    }

    private static boolean isSameRun(ClusterDomain domain, Built built) {
        return domain.epoch() == built.owned.epoch() && domain.incarnation() == built.owned.incarnation();
    }
}
