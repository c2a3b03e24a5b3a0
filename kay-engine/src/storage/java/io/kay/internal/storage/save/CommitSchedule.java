package io.kay.internal.storage.save;

import java.time.Duration;
import java.util.OptionalLong;

import io.kay.internal.commit.Commits;
import io.kay.internal.lifecycle.Pauses;
import io.kay.internal.lifecycle.TimeSource;

/** Says when the next commit is wanted, and how long to wait after a failure. Under the lock of its {@link Committer}. */
final class CommitSchedule {

    private static final Pauses PAUSES = Pauses.doubling(Duration.ofMillis(50), Duration.ofSeconds(2));

    private final Commits commits;
    private final TimeSource time;
    /** The earliest time at which the open commit can have changed; empty if it was unchanged at the last look. */
    private OptionalLong changeSeen = OptionalLong.empty();
    private long failedAt;
    private long retryNanos;

    CommitSchedule(Commits commits, TimeSource time) {
        this.commits = commits;
        this.time = time;
    }

    /**
     * Nanoseconds until a commit is wanted, or {@link Committer#NEVER}.
     *
     * @param running whether changes for which nobody waits count too
     */
    long demandDelay(boolean running) {
        if (commits.isWanted()) {
            return 0;
        }
        if (!running || !commits.hasChanged()) {
            changeSeen = OptionalLong.empty();
            return Committer.NEVER;
        }
        if (changeSeen.isEmpty()) {
            changeSeen = OptionalLong.of(time.nanoTime());
        }
        return Math.max(0, commits.interval().toNanos() - (time.nanoTime() - changeSeen.getAsLong()));
    }

    /** Nanoseconds until what has failed may be tried again. */
    long retryDelay() {
        return retryNanos == 0 ? 0 : Math.max(0, retryNanos - (time.nanoTime() - failedAt));
    }

    /** Nobody looks for changes while a commit is written, so that time counts towards the interval. */
    void cutMade() {
        changeSeen = OptionalLong.of(time.nanoTime());
    }

    /** The cut has waited long for its handlers already, so the delay does not grow. */
    void cutFailed() {
        failedAt = time.nanoTime();
        retryNanos = PAUSES.first().toNanos();
    }

    void snapshotHelped() {
        retryNanos = 0;
    }

    void snapshotFailed() {
        failedAt = time.nanoTime();
        retryNanos = PAUSES.next(retryNanos);
    }
}
