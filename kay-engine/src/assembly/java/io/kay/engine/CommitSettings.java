package io.kay.engine;

import java.time.Duration;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.commits.CommitSync;
import io.kay.internal.guard.Durations;

/**
 * What the builder was told about commits. See {@link ActorSystemBuilder} for the meaning of each.
 *
 * @param timeout null for the default
 */
record CommitSettings(CommitSync sync, Duration interval, @Nullable Duration timeout) {

    static final CommitSettings DEFAULT = new CommitSettings(CommitSync.ALWAYS, Duration.ofMillis(100), null);

    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(1);
    private static final Duration LONGEST_INTERVAL = Duration.ofHours(1);
    /** A sender that does not want to wait for room must still wait for a flush. */
    private static final Duration SHORTEST_DEFAULT_TIMEOUT = Duration.ofSeconds(1);

    CommitSettings sync(CommitSync value) {
        return new CommitSettings(Objects.requireNonNull(value, "commitSync"), interval, timeout);
    }

    CommitSettings interval(Duration value) {
        if (Objects.requireNonNull(value, "commitInterval").compareTo(SHORTEST_INTERVAL) < 0
                || value.compareTo(LONGEST_INTERVAL) > 0) {
            throw new IllegalArgumentException("commitInterval is " + value + "; use 1 ms to 1 hour");
        }
        return new CommitSettings(sync, value, timeout);
    }

    CommitSettings timeout(Duration value) {
        return new CommitSettings(sync, interval, Durations.requirePositive("commitTimeout", value));
    }

    /** Whoever chooses an interval relies on it, so stored state that has no commits is refused. */
    void requireCommits(boolean commits, boolean stores) {
        if (sync == CommitSync.INTERVAL && !commits && stores) {
            throw new IllegalArgumentException("commitSync is INTERVAL, but commits are off, so no commit would follow"
                    + " within " + interval + ". Call commits(true), or remove the call of commitSync");
        }
    }

    void requireUsableOnPods() {
        if (sync == CommitSync.INTERVAL) {
            throw new IllegalArgumentException(
                    "kay.commits.sync (builder: commitSync) is interval, but on pods each call"
                            + " is a message to another domain, and so waits for its commit. Set it to always");
        }
    }

    /** How long a sender waits for its commit, given how long it waits for room in an inbox. */
    Duration timeoutOr(Duration inboxWait) {
        if (timeout != null) {
            return timeout;
        }
        return inboxWait.compareTo(SHORTEST_DEFAULT_TIMEOUT) < 0 ? SHORTEST_DEFAULT_TIMEOUT : inboxWait;
    }
}
