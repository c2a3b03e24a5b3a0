package io.kay.internal.storage.save;

import java.util.function.Consumer;

import io.kay.internal.storage.file.SnapshotWriter;
import io.kay.internal.storage.remote.Pace;

/**
 * What the commit log does at each step of a snapshot, whose cut is then a commit too. The default methods are for a
 * system that has none. The thread that takes snapshots.
 */
interface SnapshotCommits {

    SnapshotCommits NONE = new SnapshotCommits() {};

    /**
     * Makes the cut.
     *
     * @param cutting makes it, and runs its argument first thing in it
     * @return the number of commits that the log has up to the cut
     */
    default long cut(boolean isLast, boolean thin, Consumer<Runnable> cutting, CopyMemory copies,
            SnapshotWriter writer) {
        cutting.accept(() -> {});
        return 0;
    }

    /** All files of the snapshot are written. */
    default void written(String name, Pace pace) {}

    /** The snapshot is the newest one. */
    default void complete(long number) {}

    /** The snapshot is complete or has failed. */
    default void end() {}

    /** Whether the frames that other domains have not confirmed are stored even without a last snapshot. Any thread. */
    default boolean keepsUnconfirmedFrames() {
        return false;
    }

    /** Those of a system with a commit log. */
    record Of(Committer committer) implements SnapshotCommits {

        @Override
        public long cut(boolean isLast, boolean thin, Consumer<Runnable> cutting, CopyMemory copies,
                SnapshotWriter writer) {
            copies.allowHeap(); // a system that refuses work until this is complete may never free any memory
            long logged = committer.cutSnapshot(isLast, thin, cutting);
            committer.writeSnapshot(writer);
            return logged;
        }

        @Override
        public void written(String name, Pace pace) {
            committer.uploadSnapshot(name, pace);
        }

        @Override
        public void complete(long number) {
            committer.completeSnapshot(number);
        }

        @Override
        public boolean keepsUnconfirmedFrames() {
            return true;
        }

        @Override
        public void end() {
            committer.endSnapshot();
        }
    }
}
