package io.kay.internal.turn;

/** Ends the run of a handler that must wait, as for the answer to a call. The run is undone, and repeated later. */
public final class Suspended extends Error {

    @SuppressWarnings("StaticAssignmentOfThrowable") // it has no stack trace, and takes no suppressed exceptions
    public static final Suspended SIGNAL = new Suspended();

    private static final long serialVersionUID = 1L;

    private Suspended() {
        super("The handler waits for a call and will run again; do not catch this", null, false, false);
    }
}
