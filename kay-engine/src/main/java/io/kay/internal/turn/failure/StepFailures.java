package io.kay.internal.turn.failure;

import io.kay.PanickedException;
import io.kay.internal.guard.StoredName;
import io.kay.internal.memory.NoRoom;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.FailureSummary;
import io.kay.internal.reply.Throttled;
import io.kay.internal.turn.TurnState;

/** Tells the step of the running handler, if it has one, of failures that reach no code of the application. Owner only. */
public final class StepFailures {

    private StepFailures() {}

    /** A message or a birth is parked without automatic retries. */
    public static void parked(TurnState turn, long instance, MessageType message, Throwable cause) {
        unhandled(turn, instance, message, cause, "The message is parked, and kay does not retry it");
    }

    static void dropped(TurnState turn, long instance, MessageType message, Throwable cause) {
        unhandled(turn, instance, message, cause, "The message is dropped");
    }

    private static void unhandled(TurnState turn, long instance, MessageType message, Throwable cause, String fate) {
        if (turn.steps().current() != null) {
            Class<?> type = message.codec().type();
            note(turn, instance, StoredName.of(type), cause,
                    " did not handle " + type.getSimpleName() + " because of " + name(cause) + ". " + fate);
        }
    }

    /** The reply for which an instance has waited has failed, and has no {@code orElseSend}. */
    public static void unheard(TurnState turn, long asker, String question, Throwable cause) {
        if (cause instanceof PanickedException ofHandler) { // it names the handler that was asked
            turn.steps().noteFailure(ofHandler);
        } else if (turn.steps().current() != null) {
            note(turn, asker, question, cause,
                    " has no orElseSend for its reply to " + question + ", which has failed with " + name(cause));
        }
    }

    private static void note(TurnState turn, long instance, String subject, Throwable cause, String whatTypeDid) {
        String type = turn.type().name();
        turn.steps()
                .noteFailure(FailureSummary.failure(type + whatTypeDid, turn.time().micros() / 1000, type, instance,
                        subject, cause));
    }

    /** Only kay's own texts are known to hold no values. */
    private static String name(Throwable cause) {
        return cause instanceof Throttled || NoRoom.is(cause) ? "a limit (" + cause.getMessage() + ")"
                : cause.getClass().getName();
    }
}
