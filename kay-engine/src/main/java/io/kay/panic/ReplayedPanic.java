package io.kay.panic;

/** Thrown by a replay in the place of a handler whose panic was resolved. Neither the log nor listeners hear of it. */
public final class ReplayedPanic extends RuntimeException {

    private static final long serialVersionUID = 1;

    public ReplayedPanic() {
        super("The handler threw before the restart; the journal contains the resolution", null, true, false);
    }
}
