package io.kay.internal.runs;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.runs.Reading;

/** What the machines of a run tell each other. Nothing of it is stored, and all machines have one release of kay. */
@SuppressWarnings("ArrayRecordComponent") // messages are never compared
final class Protocol {

    static final String SERVICE = "runs/1";
    /** In place of the number of an attempt. */
    static final long NO_ATTEMPT = 0;

    private Protocol() {}

    /**
     * A request with its address.
     *
     * @param ordinal how many runs of the cluster the sender has ended before this one, as in a sweep
     * @param model the name and the identity of the sender's run
     */
    record Envelope(int ordinal, String model, long attempt, Request request) {}

    sealed interface Request {}

    /** A follower asks the driver whether its attempt still holds, and makes it look at the wishes of all. */
    record Hello() implements Request {}

    /** A follower passes on what its application has called. */
    record Command(Verb verb, long argument) implements Request {}

    enum Verb {
        PAUSE, RESUME, STEP, PACE
    }

    /** The driver begins an attempt with the machines that it sees. The reply is {@link Joined}. */
    record Join(String driver, String roster) implements Request {}

    /** Asks whether the member has been in the attempt all the time. The reply is its {@link Wish}. */
    record Confirm() implements Request {}

    /**
     * As {@link Confirm}, and tells how the run stands.
     *
     * @param going whether a tick may follow
     * @param closing whether the driver has been closed, so that nobody should wait for ticks
     * @param waiting what the driver waits for; empty if nothing
     * @param failure one after which the run can be resumed
     */
    record Announce(long tick, List<Reading> readings, boolean going, boolean paused, boolean background,
            boolean closing, String waiting, @Nullable String failure) implements Request {}

    /** Empties the spaces. All instances of the run's types are its own from here on. */
    record Clear() implements Request {}

    record Open(List<Integer> spaces) implements Request {}

    record Seal(List<Integer> spaces) implements Request {}

    /** Seals a space. The reply is {@link Puts}. */
    record Take(int space) implements Request {}

    record Show(int space, List<byte[]> putsOfOthers) implements Request {}

    record Restore(int space, byte[] content) implements Request {}

    /** The driver has given the attempt up. */
    record Drop(String reason) implements Request {}

    /** The run is over. It needs no attempt. */
    record End(Outcome outcome) implements Request {}

    sealed interface Reply {}

    record Done() implements Reply {}

    /** The machine has not started the run yet, or its system stops. */
    record Absent() implements Reply {}

    /** The machine is not in the attempt, or cannot join it. */
    record Out(String reason) implements Reply {}

    /** The machine has tried what was requested, and that has thrown. */
    record Failed(String reason) implements Reply {}

    /**
     * The machine is in the attempt.
     *
     * @param claimed whether an earlier attempt has taken the instances of the run's types for its own
     * @param restored whether kay's storage has brought back a state when the machine started
     * @param ran whether an earlier attempt may have begun a tick
     */
    record Joined(boolean claimed, boolean restored, boolean ran, long tick) implements Reply {}

    record Puts(byte[] bytes) implements Reply {}

    /**
     * How a run has ended. As a reply, it says that the run is over on that machine.
     *
     * @param failure null if it was closed
     */
    record Outcome(long tick, List<Reading> readings, @Nullable String failure) implements Reply {}

    /**
     * What the application on one machine wants of the run.
     *
     * @param wanted the tick of its last {@code until}; -1 if there is none
     * @param reached whether the run has been there, even if it has gone back since
     * @param background whether the run goes on without an {@code until}
     * @param held whether it is paused, or has failed
     * @param stepTo the tick that single steps have asked for
     */
    record Wish(long wanted, boolean reached, boolean background, boolean held, long stepTo,
            Leaving leaving) implements Reply {

        long goal() {
            return background ? Long.MAX_VALUE : wanted;
        }
    }

    enum Leaving {
        NO,
        /** The application has closed the run. */
        CLOSE,
        /** The system stops, but waits a while for the other machines, whose programs may be about to end too. */
        STOP_SOON,
        /** The system stops. */
        STOP;

        boolean stops() {
            return this == STOP || this == STOP_SOON;
        }
    }
}
