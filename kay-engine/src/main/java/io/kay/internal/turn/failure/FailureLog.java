package io.kay.internal.turn.failure;

import java.time.Duration;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.LimitExceededException;
import io.kay.Panic;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.guard.StoredName;
import io.kay.internal.guard.Text;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.lifecycle.LogLimit.Rule;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.Routing;
import io.kay.internal.route.Tracing;
import io.kay.internal.turn.TurnState;
import io.kay.route.ContextPropagator.Scope;

/** Words the log lines for the calls of one partition that throw. Parked messages and panics have lines of their own. Owner only. */
final class FailureLog {

    private static final Logger FAILURES = LoggerFactory.getLogger(HandlerFailedException.class);
    private static final Logger REFUSALS = LoggerFactory.getLogger(RefusedException.class);
    private static final Logger LIMITS = LoggerFactory.getLogger(LimitExceededException.class);
    private static final Logger CONFLICTS = LoggerFactory.getLogger(RequestConflictException.class);
    private static final Logger BROWSERS = LoggerFactory.getLogger(Panic.class);

    private static final Rule FAILED = new Rule(10, Duration.ofSeconds(10), FAILURES::error);
    private static final Rule UNHEARD = new Rule(10, Duration.ofSeconds(1), REFUSALS::warn);
    private static final Rule EXCEEDED = new Rule(1, Duration.ofSeconds(1), LIMITS::warn);
    private static final Rule CONFLICT = new Rule(1, Duration.ofSeconds(1), CONFLICTS::warn);
    private static final Rule SKIPPED = new Rule(1, Duration.ofSeconds(1), BROWSERS::error);

    private final TurnState turn;
    private final String type;
    private final LogLimit limit;
    private final @Nullable Tracing tracing;

    FailureLog(TurnState turn, Routing routing) {
        this.turn = turn;
        this.type = turn.type().name();
        this.limit = routing.logLimit();
        this.tracing = routing.tracing();
    }

    /** Logs an undone call. The subject names what was being handled, and the outcome says what becomes of that. */
    void failed(Throwable thrown, long instance, String subject, String outcome) {
        limit.write(FAILED,
                "{} more calls of " + type + " for " + subject + " have failed with "
                        + thrown.getClass().getSimpleName()
                        + " and are undone; the meter kay.failures counts all",
                () -> {
                    Scope scope = enterTrace();
                    UserCode.log(() -> FAILURES.error("{} {} threw on {}. The call is undone; {}", type,
                            new Id<>(instance), subject, outcome, Text.loggable(thrown)));
                    leaveTrace(scope);
                });
    }

    /** Logs the refusal of a birth or question for which nobody waits. */
    void unheard(RefusedException refusal, MessageType sent) {
        limit.write(UNHEARD,
                type + " refused {} more births or questions; use findOrSpawn, trySpawn or ask to get each reason",
                () -> {
                    if (sent.codec().kind() == MessageCodec.Kind.SPAWNING) {
                        REFUSALS.warn("A birth of {} was refused, so messages to it are dead letters: {}", type,
                                Text.message(refusal));
                    } else {
                        REFUSALS.warn("{} refused {}, which was sent instead of asked: {}", type,
                                sent.codec().type().getSimpleName(), Text.message(refusal));
                    }
                });
    }

    void exceeded(Throwable thrown, long instance, Class<?> message) {
        limit.write(EXCEEDED, "{} more calls of " + type + " have met a limit",
                () -> LIMITS.warn("{} {} refused {} and is rolled back", type, new Id<>(instance),
                        StoredName.of(message),
                        Text.loggable(thrown)));
    }

    void conflict(Throwable thrown, long instance) {
        limit.write(CONFLICT, type + " refused {} more messages whose request ids were taken",
                () -> CONFLICTS.warn("{} {} refused a message: {}", type, new Id<>(instance), Text.message(thrown)));
    }

    void skipped(Throwable thrown, long instance, Class<?> message) {
        limit.write(SKIPPED, type + " has skipped {} more messages of browsers",
                () -> BROWSERS.error("{} {} threw on {} of a page of a browser; the message is skipped", type,
                        new Id<>(instance), StoredName.of(message), Text.loggable(thrown)));
    }

    /** Gives the thread the context of the failed message again, so that what it logs has the trace id. */
    @Nullable
    Scope enterTrace() {
        return tracing == null ? null : tracing.restore(turn.runner().outbox().trace());
    }

    void leaveTrace(@Nullable Scope scope) {
        if (tracing != null) {
            tracing.close(scope, null);
        }
    }
}
