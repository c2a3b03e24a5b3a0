package io.kay.internal.commit;

import org.jspecify.annotations.Nullable;

/**
 * A part of a system whose changes are in commits. It is called at a cut: all workers stand between two handlers, what
 * they sent is published, and neither links nor external threads write.
 */
public interface CommitPart {

    /**
     * Writes what has changed since the last cut, and nothing if nothing has. If this or another part throws, the commit
     * is dropped, and the next call is {@link #reset}.
     */
    void write(CommitOutput out);

    /**
     * Takes the place of {@link #write} if a snapshot alone stands for the commit: at the first cut of a run, and after a
     * failure. Forgets all changes, and tracks from here.
     */
    void reset();

    /**
     * At the cut of each snapshot, after {@link #write} or {@link #reset}: captures what later commits build on, as far
     * as a snapshot lacks it. These commits must also fit the earlier ones, as the snapshot may fail.
     *
     * @return null if there is nothing
     */
    default @Nullable Base base() {
        return null;
    }

    /** Sections that are stored in a snapshot, and restored as if they were the first commit after it. */
    interface Base {

        /** Called at most once, on the snapshot's thread, while the system runs. */
        void write(CommitOutput out);

        /** Called once, however the snapshot ends. */
        default void release() {}
    }
}
