package io.kay.runs;

/**
 * What a run does at one moment, as one machine knows it.
 *
 * @param name the name of the run
 * @param tick the number of ticks that have ended
 * @param state what it does
 * @param reason what it waits for, or why it has failed; empty in the other states
 * @param driver the name of the machine that drives it; empty in a single process, and until that is known
 * @param drives whether this process drives it, and so writes its files
 */
public record RunStatus(String name, long tick, State state, String reason, String driver, boolean drives) {

    /** What a run does. */
    public enum State {
        /** It takes ticks, or waits for its pace. */
        RUNNING,
        /** It rests between two ticks, as it was paused or has been asked for no more. */
        PAUSED,
        /** It starts, or waits for a machine. */
        WAITING,
        /** Its start, a tick or a checkpoint has failed. */
        FAILED,
        /** It was closed, or its system has stopped. */
        CLOSED
    }
}
