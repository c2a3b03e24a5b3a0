package io.kay.turn;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.LimitExceededException;
import io.kay.ListFullException;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.guard.Text;
import io.kay.message.Envelope;
import io.kay.message.MessageCodec;
import io.kay.message.MessageType;
import io.kay.route.DeadLetters;
import io.kay.route.EncodedMessage;

/**
 * Ends the handler calls of one partition that failed because a value did not fit, or a request id was taken.
 * That is no panic: any client could pause
 * the system with a long text, and no retry would succeed. Owner only.
 */
final class ExceededLimits {

    private static final Logger LOG = LoggerFactory.getLogger(LimitExceededException.class);
    private static final Logger CONFLICTS = LoggerFactory.getLogger(RequestConflictException.class);

    private final TurnState turn;
    private final DeadLetters deadLetters;
    private final ReportLimit limit;
    private final CarriedHandles handles;

    ExceededLimits(TurnState turn, PartitionServices services) {
        this.turn = turn;
        this.deadLetters = services.deadLetters();
        this.limit = new ReportLimit(services.time());
        this.handles = new CarriedHandles(turn, new HandleAnswers(turn, services), services);
    }

    /** Whether a message may have brought a value that did not fit. One of fixed size can only fill a list. */
    static boolean isCause(MessageType handled, Throwable thrown) {
        if (handled.codec().requestIdName() != null) { // the id may be taken, or the instance's table full
            return thrown instanceof LimitExceededException || thrown instanceof RequestConflictException;
        }
        return thrown instanceof ListFullException
                || (thrown instanceof LimitExceededException && handled.size() == MessageCodec.VARIABLE);
    }

    /** What the asker is told. */
    static RefusedException refusal(Throwable exceeded) {
        if (exceeded instanceof RefusedException already) {
            return already;
        }
        RefusedException refusal = new RefusedException(String.valueOf(exceeded.getMessage()));
        refusal.initCause(exceeded);
        return refusal;
    }

    /**
     * Rolls the instance back and reports the message.
     *
     * @param asked whether somebody gets the refusal; otherwise the message is a dead letter
     */
    RefusedException refuse(Throwable exceeded, long instance, EncodedMessage handled, boolean asked) {
        turn.undo(turn.store().find(instance));
        turn.dispatcher().leave();
        if (asked) {
            turn.counters().handled++;
        } else {
            turn.counters().dead++;
            deadLetters.dead(turn.type().name(), instance, null, handled.type(),
                    EncodedMessage.open(handled.letter(Envelope.MESSAGE, instance)), 0);
            handles.refused(instance, handled, exceeded);
        }
        if (!(exceeded instanceof RequestConflictException)) {
            limit.report(
                    others -> LOG.warn("{} {} refused {} and is rolled back, as were {} others since the last report",
                            turn.type().name(), new Id<>(instance), handled.type().codec().type().getName(), others,
                            Text.loggable(exceeded)));
        } else if (!asked) {
            limit.report(others -> CONFLICTS.warn("{} {} refused a message, and {} others since the last report: {}",
                    turn.type().name(), new Id<>(instance), others, Text.message(exceeded)));
        }
        return refusal(exceeded);
    }
}
