package io.kay.internal.turn;

import org.jspecify.annotations.Nullable;

import io.kay.RefusedException;
import io.kay.internal.route.SentMessages;
import io.kay.internal.row.RowView;

/**
 * One call of a watched instance, however often its handler has run.
 *
 * @param message the record, or a text that stands for an alarm or an unreadable message
 * @param thrown what the handler threw, null if nothing
 * @param after the state as the handler left it
 * @param restored the state once the call was rolled back; null if what it has changed stays
 * @param sender the {@link io.kay.internal.message.Origin} of the message
 * @param callerType as in {@link CallContext}
 */
public record CallReport(long instance, Object message, boolean died, @Nullable Throwable thrown, RowView before,
        RowView after, @Nullable RowView restored, int sender, int callerType, SentMessages sent) {

    /** Stands for the end of a callee that has returned, but whose transaction has not kept its effects. */
    public static final class RolledBack extends RuntimeException {

        private static final long serialVersionUID = 1L;

        public RolledBack() {
            super("The handler returned, but its transaction has undone the call", null, false, false);
        }
    }

    /** The same call without any effect. */
    public CallReport undone(Throwable reason) {
        RowView shown = reason instanceof RefusedException ? before : after;
        return new CallReport(instance, message, false, reason, before, shown, before, sender, callerType,
                new SentMessages());
    }

    /** The same call, after which its instance has been given a state. */
    CallReport rolledBackTo(RowView state) {
        return new CallReport(instance, message, died, thrown, before, after, state, sender, callerType, sent);
    }
}
