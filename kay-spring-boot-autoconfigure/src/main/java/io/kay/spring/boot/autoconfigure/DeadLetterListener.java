package io.kay.spring.boot.autoconfigure;

import io.kay.DeadLetter;

/**
 * Receives the dead letters of the auto-configured actor system. Beans of this type are called in their order. Without
 * any, dead letters are only counted, and under the policy undo a message to a key that nobody has is parked. With one,
 * such a message is a dead letter, and the listener must take care of it.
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
