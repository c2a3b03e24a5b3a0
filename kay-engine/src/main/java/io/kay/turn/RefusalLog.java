package io.kay.turn;

import java.time.Duration;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.RefusedException;
import io.kay.guard.Text;
import io.kay.guard.UserCode;
import io.kay.message.MessageType;
import io.kay.timer.Timers;

/**
 * Logs the refusals of one partition that no asker learns of: the first ones of each second with their reasons, and the
 * number of the others when the second is over. Owner only.
 */
final class RefusalLog {

    private static final Logger LOG = LoggerFactory.getLogger(RefusedException.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final int MAX_REASONS = 10;

    private final TurnState turn;
    private final Timers timers;
    /** Refusals of the current period. */
    private long count;

    RefusalLog(TurnState turn, Timers timers) {
        this.turn = turn;
        this.timers = timers;
    }

    void birth(RefusedException refusal) {
        if (isShown()) {
            UserCode.log(() -> LOG.warn("A birth of {} was refused, so messages to it are dead letters: {}",
                    turn.type().name(), Text.message(refusal)));
        }
    }

    void question(MessageType sent, RefusedException refusal) {
        if (isShown()) {
            UserCode.log(() -> LOG.warn("{} refused {}, which was sent instead of asked: {}", turn.type().name(),
                    sent.codec().type().getSimpleName(), Text.message(refusal)));
        }
    }

    private boolean isShown() {
        if (count++ == 0) {
            timers.after(PERIOD, () -> turn.mailbox().execute(this::endPeriod, _ -> {}));
        }
        return count <= MAX_REASONS;
    }

    private void endPeriod() {
        long others = count - MAX_REASONS;
        count = 0;
        if (others > 0) {
            LOG.warn("{} refused {} more births or questions; use findOrSpawn, trySpawn or ask to get each reason",
                    turn.type().name(), others);
        }
    }
}
