package io.kay.route;

import org.jspecify.annotations.Nullable;

import io.kay.message.TraceContext;

/** Moves the context of a thread to the threads that work for it. What it throws is logged. Any thread. */
public interface ContextPropagator {

    /** {@return the context of the calling thread; null if it has none} */
    @Nullable
    TraceContext capture();

    /**
     * Gives the calling thread a context.
     *
     * @param context captured in this process
     * @return what takes it away again
     */
    Scope restore(TraceContext context);

    /**
     * Gives the calling thread the context for a handler.
     *
     * @param context of the sender, in any process
     * @param actorType the name of the recipient's type
     * @param message the class of the message
     * @return what is closed after the handler
     */
    Scope handle(TraceContext context, String actorType, Class<?> message);

    /** The time for which a thread has a context. Only that thread. */
    interface Scope {

        /**
         * Gives the thread its former context.
         *
         * @param failure what the handler threw, if anything
         */
        void close(@Nullable Throwable failure);
    }
}
