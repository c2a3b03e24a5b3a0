package io.kay.cluster;

import io.kay.api.Internal;
import io.kay.internal.link.stream.Location;

/**
 * One domain of a cluster: a movable part of the system with instances of its own. Ids name it.
 *
 * @param number its number in ids, 0 to {@link #MAX_NUMBER}; never used again
 * @param home name of the machine that it returns to
 * @param owner name of the machine that runs it, or that ran it last
 * @param target name of the machine that is taking it over, empty if none is
 * @param epoch raised each time a machine begins to run it
 * @param incarnation raised each time it resumes from an older state, as after a crash
 * @param state what it is doing
 * @param sharesKeysSince the first domains that share the keys of instances have 1, and later ones more; {@link #NOT_YET}
 *            until its machine is up
 */
public record ClusterDomain(int number, String home, String owner, String target, int epoch, int incarnation,
        State state, int sharesKeysSince) {

    /** The domain has no keys yet. */
    public static final int NOT_YET = 0;

    /** The highest number of a domain. Higher ones have other uses in ids. */
    public static final int MAX_NUMBER = 8191;

    /** What a domain is doing. */
    public enum State {
        /** Its owner runs it. */
        RUNNING,
        /** Its owner runs it and is handing it to the target. */
        MOVING,
        /** No machine runs it. Its owner saved its state before it left. */
        SAVED,
        /** No machine runs it. Its owner was removed, so the domain will resume from an older state. */
        CRASHED,
        /** No machine runs it yet. The target is restoring the saved state. */
        RESTORING,
        /** No machine runs it yet. The target is restoring the state from before a crash. */
        RECOVERING,
        /** Its state is gone for good, and its instances with it. */
        LOST
    }

    /** {@return whether its owner is running it} */
    public boolean isRunning() {
        return state == State.RUNNING || state == State.MOVING;
    }

    /** {@return whether it waits for a machine that restores it} */
    public boolean isVacant() {
        return state == State.SAVED || state == State.CRASHED;
    }

    /** {@return whether a machine is restoring it} */
    public boolean isRestoring() {
        return state == State.RESTORING || state == State.RECOVERING;
    }

    static ClusterDomain first(int number, String machine, int incarnation) {
        return new ClusterDomain(number, machine, machine, "", 1, incarnation, State.RUNNING, NOT_YET);
    }

    ClusterDomain sharingKeysSince(int since) {
        return new ClusterDomain(number, home, owner, target, epoch, incarnation, state, since);
    }

    ClusterDomain home(String machine) {
        return new ClusterDomain(number, machine, owner, target, epoch, incarnation, state, sharesKeysSince);
    }

    ClusterDomain moving(String machine) {
        return new ClusterDomain(number, home, owner, machine, epoch, incarnation, State.MOVING, sharesKeysSince);
    }

    /** As before it was given to a target. */
    ClusterDomain withdrawn() {
        return ended(switch (state) {
            case MOVING -> State.RUNNING;
            case RESTORING -> State.SAVED;
            case RECOVERING -> State.CRASHED;
            default -> state;
        });
    }

    ClusterDomain restoring(String machine) {
        return new ClusterDomain(number, home, owner, machine, epoch, incarnation,
                state == State.CRASHED ? State.RECOVERING : State.RESTORING, sharesKeysSince);
    }

    /** The only place that raises the epoch: the new owner has confirmed. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public ClusterDomain runBy(String machine) {
        boolean older = state == State.CRASHED || state == State.RECOVERING;
        return new ClusterDomain(number, home, machine, "", epoch + 1, incarnation + (older ? 1 : 0), State.RUNNING,
                sharesKeysSince);
    }

    /** The machine that ran it does so no longer. */
    ClusterDomain vacant(boolean saved) {
        return ended(saved ? State.SAVED : State.CRASHED);
    }

    ClusterDomain lost() {
        return ended(State.LOST);
    }

    private ClusterDomain ended(State next) {
        return new ClusterDomain(number, home, owner, "", epoch, incarnation, next, sharesKeysSince);
    }

    /** As links see it. */
    Location location() {
        return new Location(isRunning() ? owner : "", epoch, incarnation);
    }
}
