package io.kay.internal.turn;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.RefusedException;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.guard.UserCode;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.internal.row.redact.HiddenValues;

/**
 * Blanks the hidden values of a call in what its handler has thrown, before anything logs, traces or stores that, and
 * before the instance is rolled back. It never throws. Owner only.
 */
final class FailureRedaction {

    private FailureRedaction() {}

    static void apply(TurnState turn, Throwable thrown, long instance, Supplier<@Nullable EncodedMessage> message) {
        var _ = UserCode.attempt(() -> {
            HiddenValues values = new HiddenValues();
            if (UserCode.attempt(() -> collect(turn, instance, message.get(), values)) != null) {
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
