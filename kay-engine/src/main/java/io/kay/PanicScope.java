package io.kay;

/**
 * What is paused after a handler threw, until the panic is resolved. Essential messages are still handled.
 *
 * <p>Other messages stay queued in their order, and other questions fail with a {@link PanickedException}. Errors of
 * the JVM in a handler, such as a lack of memory or stack, are panics too.
 *
 * <p>A question to all fails when a panic pauses one of its types. Only if its asker is a handler that is paused too,
 * it waits for the resume. Single paused instances do not answer it: {@code collect} then fails with an
 * {@link IncompleteException}, a page of answers counts them in {@link AnswerPage#leftOut}, and a {@code Flux} emits
 * all other answers and then ends with that exception. A query reads a paused instance as it was before the handler,
 * and fails only if the type is paused. A broadcast that a panic has interrupted goes on with the remaining instances
 * after the resume.
 *
 * <p>Messages for a paused instance count against the inbox of its partition. If they fill it, calls to the other
 * instances of that partition fail with an {@link InboxFullException}. The meter {@code kay.inbox.oldest.message.age}
 * shows how long they have waited.
 */
public enum PanicScope {

    /** All instances of all types: nothing that could follow from the error happens. */
    SYSTEM,

    /** All instances of the type whose handler threw. */
    TYPE,

    /**
     * The instance whose handler threw. Once 100 instances of a type are paused, its next panic has scope
     * {@link #TYPE}.
     */
    INSTANCE
}
