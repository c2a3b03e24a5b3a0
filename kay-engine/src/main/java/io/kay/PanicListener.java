package io.kay;

/**
 * Listens to the panics of a system and their resolution. It must be quick and must not wait for the system. An
 * exception it throws is logged and has no other effect.
 *
 * <p>Listeners do not replace each other. Those of the builder, of a customizer and of Spring beans are all called, in
 * this order. The same holds for listeners to dead letters.
 */
public interface PanicListener {

    /**
     * A handler threw, and the panic's scope is paused. Called by the worker it happened on after its turn has ended,
     * before any asker learns of it.
     *
     * @param panic the panic
     */
    default void onPanic(Panic panic) {}

    /**
     * A panic is about to be resolved. Called by the thread that calls {@link ActorSystem#resume}.
     *
     * @param panic the panic
     * @param action how it was resolved
     */
    default void onResume(Panic panic, ResumeAction action) {}

    /**
     * A panic is about to be resolved by {@link ActorSystem#rollBackAndDrop(long)}, on the thread that calls that. Unless
     * overridden, it calls {@link #onResume} with {@link ResumeAction#SKIP_MESSAGE}, as the message is not handled again.
     *
     * @param panic the panic
     */
    default void onRollBackAndDrop(Panic panic) {
        onResume(panic, ResumeAction.SKIP_MESSAGE);
    }
}
