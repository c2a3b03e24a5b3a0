package io.kay.route;

import org.jspecify.annotations.Nullable;

import io.kay.message.TraceContext;

/**
 * Moves the context of a thread to the threads that work for it. What it throws is logged. Any thread.
 *
 * <p>Without Spring, give one to the builder of the system. In Spring, {@code kay.tracing.enabled} installs one that
 * carries the trace and the MDC. It needs {@code io.micrometer:context-propagation}, which Micrometer Tracing brings.
 * Without a propagator, nothing is captured or sent; if it fails, the message is handled all the same.
 *
 * <p>The handler of a message, question, birth or broadcast runs in the context of its sender, and so is its panic
 * logged. Offloaded work, and the functions and messages of {@code thenSend} and {@code orElseSend}, have the context
 * of the handler that offloaded or asked. A continuation of an external {@code ask} has that of the asker, unless it
 * has an executor. A handler passes on the context with which it began: its own MDC entries and spans do not travel.
 *
 * <p>A callee runs in the context of the handler or lambda that calls it. All runs of a handler for one call share a
 * scope, if that can be {@linkplain Scope#suspend suspended}. After a conflict, the callees get new ones.
 *
 * <p>Timers, alarms and messages from pages have no context, and neither have messages that are restored from a
 * snapshot or commit. A message loses its context if it is put aside for a paused instance, or because it has
 * overtaken its recipient's birth. So may the rest of an interrupted broadcast, and the pages of {@code askNext}. A
 * context ends at a machine that has tracing off, and above 8 KiB it does not leave its machine. Messages with a
 * context are not batched: each takes a block of its own.
 *
 * <p>With Spring's propagator, each handler is an observation {@code kay.handler} with the keys {@code kay.recipient}
 * and {@code kay.message}, and a broadcast has one for each batch of instances. A context ends after a chain of 100
 * handlers or continuations. Other machines get the tracer's headers and the whole MDC. The values of other
 * {@code ThreadLocalAccessor}s stay in their process, and travel only together with an observation, a span or an MDC
 * entry. Spring Security's context never travels.
 */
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

    /** The time for which a thread has a context. Only that thread, until it is suspended. */
    interface Scope {

        /**
         * Gives the thread its former context.
         *
         * @param failure what the handler threw, if anything
         */
        void close(@Nullable Throwable failure);

        /**
         * Gives the thread its former context, but keeps the span open, as the handler may run again for the same call.
         *
         * @return false if it has done nothing. The scope is then closed, and each run gets one of its own
         */
        default boolean suspend() {
            return false;
        }

        /** Gives the calling thread the context of a suspended scope, also if that is only to be closed. */
        default void resume() {}
    }
}
