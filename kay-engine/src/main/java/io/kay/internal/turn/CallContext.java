package io.kay.internal.turn;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.Origin;
import io.kay.internal.route.CallSpan;
import io.kay.message.TraceContext;

/**
 * What a watch and a trace need of a call that runs outside the inbox, or several times. It is never stored.
 *
 * @param sender the {@link Origin} of its message
 * @param callerType the number of the actor type that calls; negative if it is not a callee of a handler
 * @param trace the context of its sender
 */
public record CallContext(int sender, int callerType, @Nullable TraceContext trace, @Nullable CallSpan span) {

    /** While nobody looks. */
    public static final CallContext NONE = new CallContext(Origin.UNKNOWN, -1, null, null);

    /** The context of what its handler sends and calls. */
    public @Nullable TraceContext inner() {
        return span == null ? null : span.inner();
    }

    /** No run follows. */
    public void end(@Nullable Throwable failure) {
        if (span != null) {
            span.close(failure);
        }
    }
}
