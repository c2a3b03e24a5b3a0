package io.kay.internal.route;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.MessageTypes;
import io.kay.message.TraceContext;
import io.kay.route.ContextPropagator.Scope;

/** Passes the context of a block on to the handlers of one partition, and to what they send. Owner only. */
public final class TurnTrace {

    private final Tracing tracing;
    private final String actorType;
    private final MessageTypes messages;
    private @Nullable Outbox outbox;
    private @Nullable TraceContext ofBlock;
    private @Nullable CallSpan call;
    private @Nullable CallSpan ofWaiting;

    public TurnTrace(Tracing tracing, String actorType, MessageTypes messages) {
        this.tracing = tracing;
        this.actorType = actorType;
        this.messages = messages;
    }

    /** A turn begins. It inherits nothing from one that was cut short. */
    public void begin(Outbox ofWorker) {
        outbox = ofWorker;
        useSpan(null);
        reads(null);
    }

    /** The next messages have this context. Those that are forwarded keep it. */
    public void reads(@Nullable TraceContext context) {
        ofBlock = context;
        sendIn(context);
    }

    /** A handler is about to be called for a message. Returns whether it has a context. */
    public boolean beforeCall(short tag) {
        if (ofBlock == null) {
            return false;
        }
        if (call == null) {
            call = ofWaiting == null ? new CallSpan(tracing) : ofWaiting;
        }
        call.enter(ofBlock, actorType, messages.of(tag).codec().type());
        sendIn(call.inner());
        return true;
    }

    /** The handler has returned or thrown. Its span stays open if it may run again. */
    public void afterCall(@Nullable Throwable failure, boolean mayRunAgain) {
        if (call != null && call.isRunning()) {
            if (mayRunAgain) {
                call.suspend(failure);
            } else {
                call.close(failure);
                call = null;
            }
            sendIn(ofBlock);
        }
    }

    /** The context of the message that is read. */
    public @Nullable TraceContext ofMessage() {
        return ofBlock;
    }

    /** Hands over the span of the run that has just been suspended; without such a run, one that has yet to begin. */
    public CallSpan takeSpan() {
        CallSpan taken = call;
        if (taken == null || taken.isRunning() || ofWaiting != null) {
            return new CallSpan(tracing);
        }
        call = null;
        return taken;
    }

    /** The next runs use the span of a call that has waited; null ends that. */
    public void useSpan(@Nullable CallSpan span) {
        ofWaiting = span;
        call = null;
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
