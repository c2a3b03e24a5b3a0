package io.kay.events.attempt;

import java.time.Duration;
import java.util.List;

import io.kay.RefusedException;
import io.kay.events.runtime.Reasons;
import io.kay.internal.lifecycle.Pauses;

/** How often and when a method is called again. */
public record Retries(int attempts, Pauses pauses, Duration timeout,
        List<Class<? extends Throwable>> noRetryFor) {

    /** A refusal is a decision, so it would only be made again. */
    boolean forbidsRetry(Throwable thrown) {
        return Reasons.causes(thrown)
                .anyMatch(cause -> cause instanceof RefusedException
                        || noRetryFor.stream().anyMatch(type -> type.isInstance(cause)));
    }

    /** The longest time for which an alarm is set. */
    public Duration longestWait() {
        return timeout.compareTo(pauses.longest()) > 0 ? timeout : pauses.longest();
    }
}
