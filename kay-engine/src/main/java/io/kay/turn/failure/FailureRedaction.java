package io.kay.turn.failure;

import org.jspecify.annotations.Nullable;

import io.kay.RefusedException;
import io.kay.guard.HiddenComponents;
import io.kay.guard.UserCode;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.message.MessageType;
import io.kay.message.MessageTypes;
import io.kay.redact.HiddenFields;
import io.kay.redact.HiddenValues;
import io.kay.route.EncodedMessage;
import io.kay.store.InstanceStore;
import io.kay.turn.NamedRecipients;
import io.kay.turn.TurnState;

/**
 * Blanks the hidden values of a call in what its handler has thrown, before anything logs, traces or stores that, and
 * before the instance is rolled back. It never throws. Owner only.
 */
public final class FailureRedaction {

    private FailureRedaction() {}

    /** Redacts what the handler of the message at an offset has thrown. */
    public static void apply(TurnState turn, Throwable thrown, MessageTypes messages, NamedRecipients named,
            Block block,
            int offset) {
        var _ = UserCode.attempt(() -> {
            byte kind = Envelope.kind(block, offset);
            // A refusal may be frequent, and only a trace would show one that its asker gets.
            boolean unseen =
                    thrown instanceof RefusedException && kind == Envelope.QUESTION && turn.probe().trace() == null;
            if (!unseen && kind != Envelope.TICK && kind != Envelope.ANSWER && kind != Envelope.OPERATION) {
                MessageType type = messages.of(Envelope.tag(block, offset));
                apply(turn, thrown, named.id(block, offset),
                        HiddenComponents.mayHide(type.codec().type()) ? EncodedMessage.at(type, block, offset) : null);
            }
        });
    }

    /** Redacts what a handler has thrown whose message is not in a block. The message is null for an alarm. */
    public static void apply(TurnState turn, Throwable thrown, long instance, @Nullable EncodedMessage message) {
        var _ = UserCode.attempt(() -> {
            HiddenValues values = new HiddenValues();
            if (UserCode.attempt(() -> collect(turn, instance, message, values)) != null) {
                values.addUnknown(); // as when the constructor of the message is what has thrown
            }
            if (!values.isEmpty() || thrown instanceof RefusedException) {
                values.blankIn(thrown);
            }
        });
    }

    private static void collect(TurnState turn, long instance, @Nullable EncodedMessage message, HiddenValues values) {
        if (message != null && HiddenComponents.mayHide(message.type().codec().type())) {
            values.addRecord(message.type().untyped().read(EncodedMessage.open(message.payload()), 0));
        }
        HiddenFields hidden = HiddenFields.of(turn.type().definition().type());
        int row = hidden.isEmpty() ? InstanceStore.NONE : turn.store().find(instance);
        if (row != InstanceStore.NONE) {
            values.addState(hidden, turn.viewBefore(row).read());
            values.addState(hidden, turn.view(row).read());
        }
    }
}
