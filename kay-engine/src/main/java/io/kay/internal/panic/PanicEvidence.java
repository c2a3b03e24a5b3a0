package io.kay.internal.panic;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.RowView;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.redact.HiddenFields;

/**
 * The evidence recorded when a handler threw.
 *
 * @param instance the handler's instance, {@link Id#none()} if there is none
 * @param message the handled message, for people; a text if it was no message or cannot be read
 * @param encoded the handled message, for a retry; null if it was no message
 * @param kind the kind of the message
 * @param state the exact state before the handler, null if there was no instance or it is rolled back already
 * @param before that state for people, null if there was no instance or no memory to read it
 * @param after the state as the handler left it, null under the same conditions
 */
public record PanicEvidence(Throwable cause, Id<?> instance, Object message, @Nullable EncodedMessage encoded,
        Kind kind,
        @Nullable StateBefore state, @Nullable RowView before, @Nullable RowView after) {

    /** The kind of message that panicked. */
    public enum Kind {
        /** A message or question, which can be retried. */
        MESSAGE,
        /** A birth, which can be retried. */
        BIRTH,
        /** An alarm. Rolling its instance back makes it due again, so it can be retried without a message. */
        ALARM,
        /** A reply that an instance waited for. It is gone and cannot be retried. */
        REPLY,
        /** Anything else; cannot be retried. */
        OTHER
    }

    /** Evidence for a failure outside an instance's handler. */
    public static PanicEvidence without(Throwable cause, String what) {
        return new PanicEvidence(cause, Id.none(), what, null, Kind.OTHER, null, null, null);
    }

    /** The same evidence for an instance that was since rolled back further. */
    public PanicEvidence setBack(StateBefore earlier) {
        return new PanicEvidence(cause, instance, message, encoded, kind, earlier, before, after);
    }

    SequencedMap<String, Object> showBefore(Class<?> actor) {
        return show(before, actor);
    }

    SequencedMap<String, Object> showAfter(Class<?> actor) {
        return show(after, actor);
    }

    /** A failure here must not hide the panic. */
    private SequencedMap<String, Object> show(@Nullable RowView view, Class<?> actor) {
        if (view != null) {
            try {
                return HiddenFields.of(actor).maskState(view.read());
            } catch (Throwable whileLooking) {
                noteFailure(cause, whileLooking);
            }
        }
        return new LinkedHashMap<>();
    }

    /** Adds a suppressed exception to the cause if part of the evidence could not be gathered. */
    @SuppressWarnings("ReferenceEquality") // an exception's equals would be user code
    public static void noteFailure(Throwable cause, Throwable whileLooking) {
        if (!cause.equals(whileLooking)) {
            cause.addSuppressed(whileLooking);
        }
    }
}
