package io.kay.internal.turn;

import io.kay.internal.row.RowView;

/**
 * A handler call of a watched instance.
 *
 * @param number 1 for the first call since the watch began
 * @param nanos time since the watch began
 * @param messageBytes approximate memory of the message
 */
public record HandlerCall(long number, long nanos, long messageBytes, CallReport report) {

    long bytes() {
        RowView restored = report.restored();
        return messageBytes + report.before().bytes() + report.after().bytes() + report.sent().bytes()
                + (restored == null ? 0 : restored.bytes());
    }
}
