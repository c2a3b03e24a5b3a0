package io.kay.internal.storage.save;

import java.time.Duration;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;
import io.kay.internal.storage.file.Disk;

/** The threads that take the snapshots of a system. */
public interface SnapshotExecution {

    /** Makes the calls to the file system. */
    default Disk disk() {
        return Disk.REAL;
    }

    /** What paces the snapshots; null if they never rest, as in a simulation. */
    default @Nullable Pacer pacer() {
        return null;
    }

    /** Takes a system's snapshots, one after another. */
    Executor snapshotThread(String system);

    /** Writes the chunks of a system's snapshots; if all its threads are busy, the caller runs the task. */
    Executor chunkWriters(String system);

    /** Has all chunks of a snapshot copied and written. */
    void copyChunks(SnapshotJob job);

    /** Has the steps of a system's commits run when they are due: by default, by the loop on a thread of its own. */
    default void runCommits(String system, Committer committer, Runnable loop) {
        Thread.ofPlatform().name(system + "-commit").daemon().start(UserCode.owned(loop));
    }

    /** Takes no more snapshots, and waits for those already requested. */
    void endSnapshots(Executor thread, Duration patience);
}
