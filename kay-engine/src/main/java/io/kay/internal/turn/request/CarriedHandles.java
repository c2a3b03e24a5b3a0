package io.kay.internal.turn.request;

import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KayException;
import io.kay.NoSuchInstanceException;
import io.kay.ResumeAction;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.guard.StoredName;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.reply.FailureSummary;
import io.kay.internal.reply.PendingReply;
import io.kay.internal.route.DeadLetters;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.MessageHandles;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.TurnState;
import io.kay.message.Block;

/**
 * Fails the answer handles inside messages that end unhandled, so that their askers do not wait for a timeout. Those get a
 * {@link HandlerFailedException} that may take effect: a refusal would say that nothing was done, but the handlers that
 * passed the handle on have run. If a handle has been answered, its failure comes second and is dropped. Owner only.
 */
public final class CarriedHandles {

    private final TurnState turn;
    private final HandleAnswers answers;
    private final Registry registry;
    private final MessageHandles handles;

    CarriedHandles(TurnState turn, HandleAnswers answers, PartitionServices services) {
        this.turn = turn;
        this.answers = answers;
        this.registry = services.routing().registry();
        this.handles = services.routing().unrouted().handles();
    }

    /** Offers this partition for the messages that have reached no partition. */
    void serve(DeadLetters deadLetters) {
        deadLetters.failHandlesBy((recipient, message) -> turn.mailbox()
                .execute(() -> fail(recipient, message, "has an address that leads to no instance", null, true),
                        _ -> {}));
    }

    /** A message is parked. Its askers are in doubt, and so are those who repeat the request, until a retry answers. */
    public void parked(long recipient, EncodedMessage message, Throwable cause) {
        fail(recipient, message, "has failed and is parked; a retry may still handle it", cause, false);
    }

    /**
     * A message has failed, and will not be tried again. Any partition may say so.
     *
     * @param cause null if it is not at hand
     */
    public void dropped(long recipient, EncodedMessage message, @Nullable Throwable cause) {
        fail(recipient, message, "has failed and was dropped", cause, true);
    }

    /** The message at an offset has found no instance. */
    public void dead(Block block, int offset) {
        if (mayBeIn(block, offset)) {
            fail(Envelope.recipient(block, offset), at(block, offset), "has found no instance", null, true);
        }
    }

    /** A message was refused, and its sender does not learn of that. */
    public void refused(long recipient, EncodedMessage message, Throwable refusal) {
        fail(recipient, message, "was refused", refusal, true);
    }

    /** A panic has been resolved, which drops its message unless that is retried. */
    public void resolved(PanicCase open, ResumeAction action) {
        EncodedMessage message = open.evidence().encoded();
        Id<?> id = open.panic().id();
        boolean retried = action == ResumeAction.RETRY_MESSAGE
                && (turn.store().find(id.bits()) != InstanceStore.NONE || turn.store().unborn(id.bits())
                        || KeySuffix.isNamedBy(id.bits()));
        if (message != null && !retried && !id.isAll()) {
            dropped(id.bits(), message, open.panic().cause());
        }
    }

    /** Whether messages of a class can have handles. */
    public boolean mayBeIn(MessageType type) {
        return handles.mayBeIn(type.tag());
    }

    /**
     * A handler waits for the reply to a question or birth. With {@code orElseSend} it decides itself what becomes of the
     * handles in there, so they fail only if it has none.
     */
    public void asked(PendingReply<?> reply, MessageType type, Object asked) {
        if (!mayBeIn(type)) {
            return;
        }
        EncodedMessage message = EncodedMessage.onHeap(type, asked);
        reply.ifUnheard(reason -> {
            if (reason instanceof KayException failure && !failure.mayTakeEffect()) { // else it may still be handled
                fail(0, message, "has failed, and its sender has no orElseSend", failure, true);
            }
        });
    }

    private boolean mayBeIn(Block block, int offset) {
        return handles.mayBeIn(Envelope.tag(block, offset));
    }

    private EncodedMessage at(Block block, int offset) {
        return EncodedMessage.at(registry.messages().of(Envelope.tag(block, offset)), block, offset);
    }

    private void fail(long recipient, EncodedMessage message, String fate, @Nullable Throwable cause, boolean isFinal) {
        Set<Answer<?>> found = handles.in(message);
        if (found.isEmpty()) {
            return;
        }
        Class<?> carrier = message.type().codec().type();
        RegisteredType<?> type = recipient == 0 ? null : registry.typeAnywhere(recipient);
        String text = "The question was taken, but the " + carrier.getSimpleName() + " that carried its Answer "
                + fate + ". What handlers did before that stays";
        HandlerFailedException failure = KayException.inDoubt(FailureSummary.failure(text,
                turn.time().micros() / 1000, type == null ? "nobody" : type.name(), recipient, StoredName.of(carrier),
                cause == null ? new NoSuchInstanceException(carrier.getSimpleName() + " " + fate) : cause));
        found.forEach(handle -> answers.fail(handle, failure, isFinal));
    }
}
