package io.kay.internal.storage.remote;

/** Spreads background work over time, so that calls never wait behind much of it. Only the thread that does the work. */
public interface Pace {

    /** For work that a caller waits for. */
    Pace FULL_SPEED = new Pace() {};

    /** The usual size of a step, and so the most that a commit finds ahead of it on the disk. */
    int STEP_BYTES = 1 << 20;

    /** Whether speed matters more than the delays of calls at present, so that steps may be large and run in parallel. */
    default boolean isHurried() {
        return true;
    }

    /** Announces so many more bytes of work, for those who watch the progress. */
    default void expect(long bytes) {}

    /** Ends a step, and may rest. The caller must hold no lock and no connection. */
    default void step(long bytes) {}
}
