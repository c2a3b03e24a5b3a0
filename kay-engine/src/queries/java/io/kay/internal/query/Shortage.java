package io.kay.internal.query;

/**
 * A query cannot have the heap that it needs, or lacks a read view. {@link QueryRun} decides what follows, so no user sees
 * it.
 */
final class Shortage extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean passing;
    private final boolean ofView;

    private Shortage(String message, boolean passing, boolean ofView) {
        super(message, null, false, false);
        this.passing = passing;
        this.ofView = ofView;
    }

    /** Other queries have the heap, or its read view is lost. */
    static Shortage busy(String message) {
        return new Shortage(message, true, false);
    }

    /** It needs more than any query may have. */
    static Shortage tooLarge(String message) {
        return new Shortage(message, false, false);
    }

    /** Transactions have overtaken it, and it has no read view, or one without the large value that it reads. */
    static Shortage ofView() {
        return new Shortage("Transactions have overtaken the query", true, true);
    }

    /** Whether it can begin again at once, with a better view. */
    boolean isOfView() {
        return ofView;
    }

    /** Whether waiting helps. */
    boolean isPassing() {
        return passing;
    }
}
