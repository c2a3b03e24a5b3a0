package io.kay.internal.route;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.BlankedMessages;
import io.kay.internal.guard.UserCode;
import io.kay.message.TraceContext;
import io.kay.route.ContextPropagator;
import io.kay.route.ContextPropagator.Scope;

/** Calls a {@link ContextPropagator} so that its failure loses a context, but never a message. Any thread. */
public final class Tracing {

    private final ContextPropagator propagator;

    public Tracing(ContextPropagator propagator) {
        this.propagator = propagator;
    }

    /** The context of the calling thread, if it has one. */
    public @Nullable TraceContext capture() {
        return value("ContextPropagator.capture", UserCode.call(propagator::capture));
    }

    /** Gives the calling thread a context, if there is one, until {@link #close}. */
    public @Nullable Scope restore(@Nullable TraceContext context) {
        return context == null ? null
                : value("ContextPropagator.restore", UserCode.call(() -> propagator.restore(context)));
    }

    @Nullable
    Scope handle(TraceContext context, String actorType, Class<?> message) {
        return value("ContextPropagator.handle", UserCode.call(() -> propagator.handle(context, actorType, message)));
    }

    /** Gives the calling thread its former context. */
    public void close(@Nullable Scope scope, @Nullable Throwable failure) {
        if (scope != null) {
            UserCode.run("ContextPropagator.Scope.close", propagator,
                    () -> scope.close(failure == null ? null : BlankedMessages.applied(failure)));
        }
    }

    boolean suspend(Scope scope) {
        return Boolean.TRUE.equals(value("ContextPropagator.Scope.suspend", UserCode.call(scope::suspend)));
    }

    void resume(Scope scope) {
        UserCode.run("ContextPropagator.Scope.resume", propagator, scope::resume);
    }

    private <T> @Nullable T value(String method, UserCode.Outcome<T> outcome) {
        Throwable failure = outcome.failure();
        if (failure != null) {
            UserCode.report(method, propagator, failure);
        }
        return outcome.value();
    }
}
