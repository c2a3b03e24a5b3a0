package io.kay.internal.guard;

import org.jspecify.annotations.Nullable;

/** Remembers a failed {@code assert} for the seeded runs, as the engine catches errors or turns them into panics. */
public final class Invariants {

    private static volatile @Nullable AssertionError last; // written by any thread, read by a test after its run

    private Invariants() {}

    /** The detail of an {@code assert}. Keep those off the path of each message: their bytes count against inlining. */
    @SuppressWarnings("StaticAssignmentOfThrowable") // the engine catches errors, so a test could miss this one
    public static AssertionError broken(String invariant) {
        AssertionError broken = new AssertionError("Broken invariant: " + invariant);
        last = broken;
        return broken;
    }

    /** The latest failure in this process. */
    public static @Nullable AssertionError last() {
        return last;
    }
}
