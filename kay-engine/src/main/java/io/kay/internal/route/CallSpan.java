package io.kay.internal.route;

import org.jspecify.annotations.Nullable;

import io.kay.message.TraceContext;
import io.kay.route.ContextPropagator.Scope;

/** The span of one call, which stays open between the runs of its handler. One thread at a time. */
public final class CallSpan {

    private final Tracing tracing;
    private @Nullable Scope scope;
    private boolean suspended;
    private @Nullable Class<?> message;
    private @Nullable TraceContext inner;

    /** What the last run has thrown. */
    private @Nullable Throwable thrown;

    CallSpan(Tracing tracing) {
        this.tracing = tracing;
    }

    /** The context of what the last run has sent and called. */
    public @Nullable TraceContext inner() {
        return inner;
    }

    boolean isRunning() {
        return scope != null && !suspended;
    }

    /** Begins a run. It is one of a new call if the message differs, as when the follower of a birth comes next. */
    void enter(TraceContext parent, String actorType, Class<?> handled) {
        if (scope != null && suspended && message == handled) {
            tracing.resume(scope);
        } else {
            close(null);
            message = handled;
            scope = tracing.handle(parent, actorType, handled);
            inner = scope == null ? null : tracing.capture();
        }
        suspended = false;
        thrown = null;
    }

    void suspend(@Nullable Throwable failure) {
        thrown = failure;
        suspended = scope != null && tracing.suspend(scope);
        if (!suspended) {
            close(null);
        }
    }

    /** Ends the span, if it is open. What its last run has thrown comes before the given failure. */
    public void close(@Nullable Throwable failure) {
        if (scope != null && suspended) {
            tracing.resume(scope);
        }
        tracing.close(scope, thrown == null ? failure : thrown);
        scope = null;
        suspended = false;
        thrown = null;
    }
}
