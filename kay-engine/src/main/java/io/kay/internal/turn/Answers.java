package io.kay.internal.turn;

import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.PanickedException;
import io.kay.QueuedBehindPanicException;
import io.kay.RefusedException;
import io.kay.UnknownMessageException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.emit.SubscriptionNumbers;
import io.kay.internal.guard.StoredName;
import io.kay.internal.memory.NoRoom;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.panic.PanicSummary;
import io.kay.internal.reply.FailureSummary;
import io.kay.internal.reply.InstanceOutcome;
import io.kay.internal.reply.PendingReplies;
import io.kay.internal.reply.Throttled;
import io.kay.internal.route.Operation;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Routing;

/**
 * Tells askers what became of their questions. An asker is an external thread, a partition of this system, or another
 * domain. Owner only.
 */
public final class Answers {

    private static final byte[] NO_DESCRIPTION = {};

    private final TurnState turn;
    private final Supplier<Completions> completions;
    private final Routing routing;
    /** The replies that all partitions wait for, by lane. */
    private final List<PendingReplies> askers;

    public Answers(TurnState turn, Routing routing, List<PendingReplies> askers) {
        this.turn = turn;
        this.completions = turn::completions;
        this.routing = routing;
        this.askers = askers;
    }

    /** What a handler has returned, which must not be null unless its question allows that. */
    @SuppressWarnings("NullAway") // such a null is only passed to the codec and to the asker
    public static Object present(@Nullable Object answer, RegisteredType<?> type, MessageType asked) {
        if (answer == null && !asked.question().mayAnswerNull()) {
            throw new NullPointerException(type.name() + " answered null to " + asked.codec().name()
                    + "; an answer must not be null: use an empty text or list, Id.none(), or a record that says so."
                    + " Or mark the type of the answer @Nullable");
        }
        return answer;
    }

    /** A handler has answered. */
    public void answer(MessageType question, int asker, long number, Object answer) {
        deliver(question, asker, number, answer, Completions.ANY_ROW);
    }

    /** The handler of a row has just returned an answer, which follows from no other row. */
    public void answer(MessageType question, int asker, long number, Object answer, int row) {
        if (SubscriptionNumbers.isOfSubscription(asker, number)) {
            turn.emissions().openWhenKept(asker, number, turn.store().id(row));
        }
        deliver(question, asker, number, answer, turn.watermark().commitOf(row));
    }

    private void deliver(MessageType question, int asker, long number, Object answer, long ofRow) {
        if (asker == Envelope.ASKED_FROM_OUTSIDE) {
            turn.completions().answer(completions, number, AnswerCopy.of(routing.blocks(), question, answer), ofRow);
        } else {
            turn.runner().outbox().answer(asker, question, number, answer);
        }
    }

    /** Who has a key, or was born: the answer to a question about an instance; 0 if nobody. */
    public void instance(MessageType question, int asker, long number, long id) {
        if (SubscriptionNumbers.isOfSubscription(asker, number)) {
            turn.emissions().openWhenKept(asker, number, id);
        }
        if (asker == Envelope.ASKED_FROM_OUTSIDE) {
            turn.completions().answer(completions, number, new Id<>(id), Completions.ANY_ROW);
        } else {
            tell(question, asker, number, Envelope.INSTANCE, new InstanceOutcome(new Id<>(id), ""));
        }
    }

    /** An instance was not born, as another one has its key. */
    public void taken(MessageType birth, int asker, long number, long owner) {
        String type = turn.type().name();
        if (asker == Envelope.ASKED_FROM_OUTSIDE) {
            turn.completions().fail(completions, number, new KeyTakenException(type, new Id<>(owner)));
        } else {
            tell(birth, asker, number, Envelope.KEY_TAKEN, new InstanceOutcome(new Id<>(owner), type));
        }
    }

    /** A handler refused the birth or the answer that it was asked for. */
    public void refused(MessageType asked, int asker, long number, RefusedException refusal) {
        if (asker == Envelope.ASKED_FROM_OUTSIDE) {
            turn.completions().fail(completions, number, refusal);
        } else {
            noAnswer(asked, asker, number, Envelope.REFUSED, InstanceOutcome.describe(refusal));
        }
    }

    /** A request was handled, but this build cannot give its answer. */
    public void unreadable(MessageType asked, int asker, long number) {
        if (asker == Envelope.ASKED_FROM_OUTSIDE) {
            turn.completions()
                    .fail(completions, number, KayException.inDoubt(new UnknownMessageException(unreadable(asked))));
        } else {
            noAnswer(asked, asker, number, Envelope.UNKNOWN, new byte[1]); // a payload says that it was handled
        }
    }

    public static String unreadable(MessageType asked) {
        return "This " + asked.codec().type().getSimpleName()
                + " was handled, but by a build that answers it in another"
                + " way; ask the instance for its state";
    }

    private void tell(MessageType question, int asker, long number, byte outcome, InstanceOutcome instance) {
        noAnswer(question, asker, number, outcome, instance.bytes());
    }

    private void noAnswer(MessageType question, int asker, long number, byte outcome, byte[] description) {
        turn.runner().outbox().noAnswer(asker, question.tag(), question.essential(), number, outcome, description);
    }

    /**
     * No instance can answer.
     *
     * @param reason says so to a person
     */
    public void noInstance(MessageType question, int asker, long number, String reason) {
        if (asker == Envelope.ASKED_FROM_OUTSIDE) {
            turn.completions()
                    .fail(completions, number, new NoSuchInstanceException(reason, turn.type().name()));
        } else {
            noAnswer(question, asker, number, Envelope.NO_INSTANCE, NO_DESCRIPTION);
        }
    }

    /** The handler threw at a question of a guest, and nothing is paused. */
    public void failed(MessageType question, int asker, long number) {
        if (Envelope.isAway(asker)) { // else the guest is gone since a restart
            noAnswer(question, asker, number, Envelope.PANICKED, NO_DESCRIPTION);
        }
    }

    /**
     * What askers are told if the handler of an instance threw, and its call is undone. For a question to many, pass it
     * through {@link KayException#inDoubt}.
     */
    public static HandlerFailedException failure(TurnState turn, long instance, MessageType handled, Throwable thrown) {
        Class<?> message = handled.codec().type();
        String text = thrown instanceof Throttled || NoRoom.is(thrown)
                ? message.getSimpleName() + " was not done. " + thrown.getMessage()
                : "The handler of " + turn.type().name() + " for " + message.getSimpleName() + " threw "
                        + thrown.getClass().getName() + ", and that call is undone";
        return FailureSummary.failure(text,
                turn.time().micros() / 1000, turn.type().name(), instance, StoredName.of(message), thrown);
    }

    /** A question or an awaited birth has {@linkplain #failure failed}, and nothing is paused. */
    public void failed(MessageType asked, int asker, long number, HandlerFailedException failure) {
        if (asker == Envelope.ASKED_FROM_OUTSIDE) {
            turn.completions().fail(completions, number, FailureSummary.forAsker(failure));
        } else if (Envelope.isAway(asker) && OtherDomains.isGuest(Envelope.domain(asker))) {
            failed(asked, asker, number); // a page learns not even the class of the cause
        } else {
            noAnswer(asked, asker, number, FailureSummary.outcome(failure), FailureSummary.of(failure));
        }
    }

    /** A panic prevents the answer. */
    public void panicked(MessageType question, int asker, long number, boolean isEssential, PanickedException reason) {
        if (asker == Envelope.ASKED_FROM_OUTSIDE) {
            turn.completions().fail(completions, number, reason);
        } else if (Envelope.isAway(asker)) {
            turn.runner()
                    .outbox()
                    .noAnswer(asker, question.tag(), isEssential, number, Envelope.PANICKED,
                            PanicSummary.of(reason));
        } else {
            PendingReplies waiting = askers.get(asker);
            Operation failure = waiting.failure(number, reason);
            if (!isEssential && !(reason instanceof QueuedBehindPanicException) && !waiting.mailbox().isPaused()) {
                // Its own handler threw. That must come before the task that fails all asks behind the panic.
                turn.completions().announce(() -> waiting.mailbox().execute(failure::run, failure::abandon));
                return;
            }
            try {
                turn.runner().outbox().operation(waiting.mailbox(), isEssential, failure);
            } catch (OutOfMemoryError e) { // the asker must learn of it, even if out of order with messages
                waiting.mailbox().execute(failure::run, failure::abandon);
            }
        }
    }
}
