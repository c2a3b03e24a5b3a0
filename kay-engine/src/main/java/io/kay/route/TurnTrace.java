package io.kay.route;

import org.jspecify.annotations.Nullable;

import io.kay.message.MessageTypes;
import io.kay.message.TraceContext;
import io.kay.route.ContextPropagator.Scope;

/** Passes the context of a block on to the handlers of one partition, and to what they send. Owner only. */
public final class TurnTrace {

    private final Tracing tracing;
    private final String actorType;
    private final MessageTypes messages;
    private @Nullable Outbox outbox;
    private @Nullable TraceContext ofBlock;
    private @Nullable Scope call;

    public TurnTrace(Tracing tracing, String actorType, MessageTypes messages) {
        this.tracing = tracing;
        this.actorType = actorType;
        this.messages = messages;
    }

    /** A turn begins. It inherits nothing from one that was cut short. */
    public void begin(Outbox ofWorker) {
        outbox = ofWorker;
        call = null;
        reads(null);
    }

    /** The next messages have this context. Those that are forwarded keep it. */
    public void reads(@Nullable TraceContext context) {
        ofBlock = context;
        sendIn(context);
    }

    /** A handler is about to be called for a message. Returns whether it has a context. */
    public boolean beforeCall(short tag) {
        afterCall(null);
        if (ofBlock == null) {
            return false;
        }
        call = tracing.handle(ofBlock, actorType, messages.of(tag).codec().type());
        sendIn(call == null ? null : tracing.capture());
        return true;
    }

    /** The handler has returned or thrown. */
    public void afterCall(@Nullable Throwable failure) {
        if (call != null) {
            tracing.close(call, failure);
            call = null;
            sendIn(ofBlock);
        }
    }

    /** The context of what is sent now. */
    public @Nullable TraceContext current() {
        return outbox == null ? null : outbox.trace();
    }

    /** Continues in the context of an earlier handler, or in none, until the result is closed. */
    public Scope resume(@Nullable TraceContext context) {
        TraceContext before = current();
        sendIn(context);
        Scope scope = tracing.restore(context);
        return failure -> {
            tracing.close(scope, failure);
            sendIn(before);
        };
    }

    private void sendIn(@Nullable TraceContext context) {
        if (outbox != null) {
            outbox.trace(context);
        }
    }
}
