package io.kay.internal.panic;

/** Thrown by a replay in the place of a handler whose panic was resolved. Neither the log nor listeners hear of it. */
public final class ReplayedPanic extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean overdue;

    /** It is overdue if its call has waited behind another panic until after the replay. */
    public ReplayedPanic(boolean overdue) {
        super("The handler threw before the restart; the journal contains the resolution", null, true, false);
        this.overdue = overdue;
    }

    /** Such a panic is resolved after this turn, so users must neither see it nor resolve it otherwise. */
    static boolean isOverdue(Throwable cause) {
        return cause instanceof ReplayedPanic replayed && replayed.overdue;
    }
}
