package io.kay.internal.runs;

import io.kay.ActorSystem;
import io.kay.internal.runs.Protocol.Envelope;
import io.kay.internal.runs.Protocol.Outcome;
import io.kay.internal.runs.Protocol.Request;

/**
 * The parts of one run in one process, which it has as a driver and as a follower.
 *
 * @param ordinal as in an {@link Envelope}
 * @param identity as the model in an {@link Envelope}
 */
record Seat(ActorSystem system, Model model, int ordinal, String identity, Machines machines, Controls controls,
        Member member) {

    Envelope envelope(long attempt, Request request) {
        return new Envelope(ordinal, identity, attempt, request);
    }

    /** The outcome of a failure. */
    Outcome failed(String problem) {
        return new Outcome(controls.tick(), controls.readings(), "The run " + model.name() + " " + problem);
    }

    /**
     * Ends the run as it has ended on another machine. A process that has restarted thus passes through the runs of a sweep
     * that the others have finished. Their instances are gone, so only records can give it their results.
     */
    void adopt(Outcome outcome) {
        boolean useless = outcome.failure() == null && !controls.hasStarted() && model.records().isEmpty();
        controls.end(!useless ? outcome
                : failed("has ended at tick " + outcome.tick() + " without this machine, and has no records that give"
                        + " its result. To run it anew, start all machines again"),
                null);
    }
}
