package io.kay.turn;

import org.jspecify.annotations.Nullable;

import io.kay.route.SentMessages;
import io.kay.state.RowView;

/**
 * A handler call of a watched instance.
 *
 * @param number 1 for the first call since the watch began
 * @param nanos time since the watch began
 * @param message the record
 * @param messageBytes approximate memory of the message
 * @param died whether the instance died, so that this is the last call
 * @param thrown what the handler threw, null if nothing
 * @param before state before the call
 * @param after state as the call left it
 * @param sender the {@link io.kay.message.Origin} of the message
 * @param sent what the handler sent
 */
public record HandlerCall(long number, long nanos, Object message, long messageBytes, boolean died,
        @Nullable Throwable thrown,
        RowView before, RowView after, int sender, SentMessages sent) {

    long bytes() {
        return messageBytes + before.bytes() + after.bytes() + sent.bytes();
    }
}
