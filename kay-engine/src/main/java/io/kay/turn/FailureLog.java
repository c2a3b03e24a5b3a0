package io.kay.turn;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.failure.HandlerFailedException;
import io.kay.guard.Text;
import io.kay.guard.UserCode;
import io.kay.route.ContextPropagator.Scope;
import io.kay.route.Tracing;
import io.kay.timer.Timers;

/**
 * Logs the undone calls of one partition: the first ones of each period with their causes, and the number of the others
 * when the period is over. A flood of one kind of failure does not hide the first of another kind. A message that is
 * parked or becomes a panic is logged there instead. Owner only.
 */
final class FailureLog {

    private static final Logger LOG = LoggerFactory.getLogger(HandlerFailedException.class);
    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final int FIRST = 10;
    private static final int MAX_KINDS = 20;

    private final TurnState turn;
    private final Timers timers;
    private final @Nullable Tracing tracing;
    /** Of the current period. */
    private final Set<Kind> kinds = new HashSet<>();
    private long count;
    private long hidden;

    private record Kind(String subject, Class<?> cause) {}

    FailureLog(TurnState turn, Timers timers) {
        this.turn = turn;
        this.timers = timers;
        this.tracing = timers.routing().tracing();
    }

    /**
     * Logs a failure, if there is room.
     *
     * @param subject what the handler was handling, without values
     * @param outcome what becomes of that
     */
    void failed(Throwable thrown, long instance, String subject, String outcome) {
        if (count++ == 0) {
            timers.after(PERIOD, () -> turn.mailbox().execute(this::endPeriod, _ -> {}));
        }
        boolean isNew = kinds.size() < MAX_KINDS && kinds.add(new Kind(subject, thrown.getClass()));
        if (count > FIRST && !isNew) {
            hidden++;
            return;
        }
        Scope scope = enterTrace();
        UserCode.log(() -> LOG.error("{} {} threw on {}. The call is undone; {}", turn.type().name(),
                new Id<>(instance), subject, outcome, Text.loggable(thrown)));
        leaveTrace(scope);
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

    private void endPeriod() {
        long others = hidden;
        count = 0;
        hidden = 0;
        kinds.clear();
        if (others > 0) {
            LOG.error("{} more calls of {} have failed within {} s and are undone; the meter kay.failures counts all",
                    others, turn.type().name(), PERIOD.toSeconds());
        }
    }
}
