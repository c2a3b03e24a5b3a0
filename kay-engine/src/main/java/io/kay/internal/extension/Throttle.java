package io.kay.internal.extension;

import java.util.function.BooleanSupplier;

/** Lets a limit act on the running handler, which is about to go beyond it. */
public interface Throttle {

    /** The simple name of the message that is being handled, or that of the actor type for another kind of call. */
    String subject();

    /** Fails the call if that loses nothing, as for a question or an alarm. Returns if its message was acknowledged. */
    void refuse(String reason);

    /** As {@link #refuse}. If the call goes on, further messages of its class are refused for as long as the reason lasts. */
    void refuseAll(String reason, BooleanSupplier lasts);

    /**
     * Precedes each message of about so many bytes that the call sends to a queue. If the queue is full, this acts as
     * {@link #refuseAll}. If even the reserve has no room for an acknowledged call, that call fails as in a full memory.
     */
    void enqueue(StoredQueue queue, long bytes);
}
