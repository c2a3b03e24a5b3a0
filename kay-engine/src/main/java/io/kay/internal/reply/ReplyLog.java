package io.kay.internal.reply;

import org.jspecify.annotations.Nullable;

/** Decides when the replies of one partition take effect, so that a replay can keep their places. Owner only. */
public interface ReplyLog<R> {

    /** Takes the outcome of one reply, and passes it to {@code PendingReplies.complete} in due course. */
    interface Awaited {

        /** The reply has come. */
        void arrived(@Nullable Object value, @Nullable Throwable failure);
    }

    /** The running handler begins to wait for a reply. */
    Awaited expect(R reply);
}
