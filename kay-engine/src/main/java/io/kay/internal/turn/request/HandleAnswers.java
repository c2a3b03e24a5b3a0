package io.kay.internal.turn.request;

import java.time.Duration;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Answer;
import io.kay.RefusedException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.guard.StoredName;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.reply.EncodedRefusal;
import io.kay.internal.reply.KeptOutcome;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.PayloadConverter;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.Answers;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.TurnState;

/** Sends what the handlers of one partition answer by a handle to where that leads. Owner only. */
public final class HandleAnswers {

    private static final Logger LOG = LoggerFactory.getLogger(Answer.class);
    private static final LogLimit.Rule DROPPED = new LogLimit.Rule(1, Duration.ofSeconds(1), LOG::warn);

    private final TurnState turn;
    private final Answers answers;
    private final Registry registry;
    private final PayloadConverter refusals;
    private final LogLimit logLimit;
    private final OwedAnswers owed;

    HandleAnswers(TurnState turn, PartitionServices services) {
        this.turn = turn;
        this.answers = new Answers(turn, services.routing(), services.replies());
        this.registry = services.routing().registry();
        this.refusals = services.routing().refusals();
        this.logLimit = services.routing().logLimit();
        this.owed = new OwedAnswers(turn, this, registry.messages());
    }

    public OwedAnswers owed() {
        return owed;
    }

    /** Refuses a question whose handles would be taken for those of another one. */
    void requireDistinct(MessageCodec<?> question) {
        MessageType found = registry.messages().questionOf(question.nameHash());
        if (found != null && found.codec().type() != question.type()) {
            throw new IllegalArgumentException(StoredName.of(question.type()) + " and " + found.codec().name()
                    + " have names with the same hash, so answers cannot tell them apart; rename one of them");
        }
    }

    /** The handle of an ask, from the values in its envelope. */
    public Answer<?> of(MessageType asked, int asker, long number) {
        if (asker == Envelope.ASKED_FROM_OUTSIDE && number == PendingAsks.NOBODY) {
            return AnswerHandles.unasked();
        }
        return AnswerHandles.toAsker(asked.codec().nameHash(),
                Envelope.isAway(asker) ? asker : Envelope.askerOf(registry.domain(), asker), number);
    }

    /** See {@link io.kay.World#answer}. */
    @SuppressWarnings("NullAway") // only the codec of an answer that may be null gets null
    public void answer(Answer<?> handle, @Nullable Object given) {
        turn.watermark().raise(); // the handle may have come from a partition whose change is not durable
        MessageType asked = question(handle);
        Object value = given == null && (asked == null || asked.question().answersNothing()) ? true : given;
        if (value == null && !asked.question().mayAnswerNull()) {
            throw new NullPointerException(
                    "An answer must not be null: use an empty text or list, Id.none(), or a record that says so");
        }
        if (asked != null && AnswerHandles.leadsToRecord(handle)) {
            send(handle, KeptOutcome.answered(asked, value));
        } else if (asked != null) {
            answers.answer(asked, asker(handle), handle.high(), value);
        }
    }

    /** See {@link io.kay.World#refuse}. */
    public void refuse(Answer<?> handle, Object reason) {
        turn.watermark().raise();
        RefusedException refusal = new RefusedException(Objects.requireNonNull(reason, "A refusal needs a reason"));
        EncodedRefusal.requireEncodable(refusal);
        MessageType asked = question(handle);
        if (asked != null && AnswerHandles.leadsToRecord(handle)) {
            send(handle, KeptOutcome.of(asked, refusal));
        } else if (asked != null) {
            answers.refused(asked, asker(handle), handle.high(), refusal);
        }
    }

    /** As {@link #refuse}, in the place of an instance that has ended. It does not replace a failure of the handle. */
    void abandon(Answer<?> handle, String reason) {
        turn.watermark().raise();
        MessageType asked = question(handle);
        if (asked != null && AnswerHandles.leadsToRecord(handle)) {
            send(handle, KeptOutcome.abandoned(asked, reason));
        } else if (asked != null) {
            answers.refused(asked, asker(handle), handle.high(), new RefusedException(reason));
        }
    }

    /** See {@link CarriedHandles}. */
    void fail(Answer<?> handle, HandlerFailedException failure, boolean isFinal) {
        turn.watermark().raise();
        MessageType asked = question(handle);
        if (asked != null && AnswerHandles.leadsToRecord(handle)) {
            send(handle, KeptOutcome.failed(asked, failure, isFinal));
        } else if (asked != null) {
            answers.failed(asked, asker(handle), handle.high(), failure);
        }
    }

    /** Gives an asker the outcome of its request; null if it was handled without one. */
    void tell(Answer<?> asker, @Nullable KeptOutcome outcome) {
        MessageType asked = question(asker);
        if (asked == null) {
            return;
        }
        HandlerFailedException failure = outcome == null ? null : outcome.failure();
        if (failure != null) {
            answers.failed(asked, asker(asker), asker.high(), failure);
        } else if (outcome != null && outcome.refused()) {
            answers.refused(asked, asker(asker), asker.high(), refusal(asked, outcome));
        } else if (outcome != null && outcome.isAnswerTo(asked)) {
            answers.answer(asked, asker(asker), asker.high(), outcome.answer(asked));
        } else {
            answers.unreadable(asked, asker(asker), asker.high());
        }
    }

    /** The refusal that a request id has remembered. */
    RefusedException refusal(MessageType asked, KeptOutcome outcome) {
        return outcome.refusal(asked, refusals);
    }

    /** Fails an ask without remembering it. */
    void fail(Answer<?> asker, RefusedException refusal) {
        MessageType asked = question(asker);
        if (asked != null) {
            answers.refused(asked, asker(asker), asker.high(), refusal);
        }
    }

    private void send(Answer<?> handle, KeptOutcome outcome) {
        LateAnswer late = new LateAnswer(handle, outcome.bytes());
        Outbox outbox = turn.runner().outbox();
        outbox.send(AwaitedRequests.recipient(handle), outbox.find(late), late);
    }

    /** The question of a handle; null if its answer is dropped. */
    private @Nullable MessageType question(Answer<?> handle) {
        if (AnswerHandles.leadsNowhere(handle) || isOfFormerBuild(handle)) {
            return null;
        }
        MessageType asked = registry.messages().questionOf(AnswerHandles.question(handle));
        if (asked == null) {
            logLimit.write(DROPPED, "{} more answers of " + turn.type().name() + " to unknown questions are dropped",
                    () -> LOG.warn("{} answered a question whose class this build does not have. The answer"
                            + " is dropped; give a renamed question @Formerly", turn.type().name()));
        }
        return asked;
    }

    /** Whether a handle leads to a record although no type keeps any, or to a partition that there no longer is. */
    private boolean isOfFormerBuild(Answer<?> handle) {
        return AnswerHandles.leadsToRecord(handle) ? !registry.messages().contains(LateAnswer.class)
                : !Envelope.isAway(asker(handle)) && asker(handle) >= registry.mailboxes().size();
    }

    /** The asker in terms of this domain. */
    private int asker(Answer<?> handle) {
        int asker = AnswerHandles.asker(handle);
        return Envelope.domain(asker) == registry.domain() ? Envelope.home(asker) : asker;
    }
}
