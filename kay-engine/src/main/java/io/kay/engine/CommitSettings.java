package io.kay.engine;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.kay.guard.Durations;

/**
 * What the builder was told about commits. See {@link ActorSystemBuilder} for the meaning of each.
 *
 * @param timeout null for the default
 */
record CommitSettings(@Nullable Duration timeout) {

    static final CommitSettings DEFAULT = new CommitSettings(null);

    /** A sender that does not want to wait for room must still wait for a flush. */
    private static final Duration SHORTEST_DEFAULT_TIMEOUT = Duration.ofSeconds(1);

    CommitSettings timeout(Duration value) {
        return new CommitSettings(Durations.requirePositive("commitTimeout", value));
    }

    /** How long a sender waits for its commit, given how long it waits for room in an inbox. */
    Duration timeoutOr(Duration inboxWait) {
        if (timeout != null) {
            return timeout;
        }
        return inboxWait.compareTo(SHORTEST_DEFAULT_TIMEOUT) < 0 ? SHORTEST_DEFAULT_TIMEOUT : inboxWait;
    }
}
