package io.kay.internal.query.heap;

/**
 * A query cannot have the heap that it needs, or lacks a read view. {@code QueryRun} decides what follows, so no user sees
 * it.
 */
public final class Shortage extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** What would help. */
    public enum Kind {
        BUSY, TOO_LARGE, OF_VIEW, OUTRUN
    }

    public final Kind kind;

    Shortage(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    /** Other queries have the heap, or its read view is lost. */
    public static Shortage busy(String message) {
        return new Shortage(Kind.BUSY, message);
    }

    /** It needs more than any query may have. */
    public static Shortage tooLarge(String message) {
        return new Shortage(Kind.TOO_LARGE, message);
    }

    /** Changes have overtaken it, and it has no read view, or one without the large value that it reads. */
    public static Shortage ofView() {
        return new Shortage(Kind.OF_VIEW, "Changes have overtaken the query");
    }

    /** Handlers have changed more rows than its read view can copy. */
    public static Shortage outrun() {
        return new Shortage(Kind.OUTRUN, "Changes have outrun the query");
    }

    /** Whether it can begin again at once, with a better view. */
    public boolean isOfView() {
        return kind == Kind.OF_VIEW || kind == Kind.OUTRUN;
    }

    /** Whether waiting helps. */
    public boolean isPassing() {
        return kind != Kind.TOO_LARGE;
    }
}
