package io.kay.spring.boot.autoconfigure;

import io.kay.DeadLetter;

/**
 * Receives the dead letters of the auto-configured actor system. Beans of this type are called in their order. They only
 * observe: {@link DeadLetter} says which of these messages kay parks.
 */
@FunctionalInterface
public interface DeadLetterListener {

    /**
     * Called on a worker thread: must be quick and must not block. Exceptions are logged.
     *
     * @param letter the message and its address
     */
    void onDeadLetter(DeadLetter letter);
}
