package io.kay;

/**
 * A message scheduled to be sent once or repeatedly. Any thread may use it.
 *
 * <p>A timer survives a restart if a snapshot or a commit contains it. For a timer without a {@linkplain
 * NamedTimer name}, downtime does not count: it has the time left that it had at the stop, or after a crash at the last
 * snapshot or commit. A system without actor types keeps no named timers, and neither lists nor
 * saves unnamed ones.
 *
 * <p>With commits, setting and cancelling from outside return when the change is durable, and throw after the stop.
 *
 * <p>A timer fires when its partition has handled the messages before it, even if its own message is essential. That is
 * its recipient's partition. For a timer to many instances or to another domain, it is the partition whose handler set
 * the timer, and otherwise the first partition of an actor type. {@code sendEvery} skips firings while that partition
 * is more than 500 periods behind. Timers that are due within one millisecond may fire together at its end.
 *
 * <p>A timer to an id ends a moment after that instance dies. It sends one dead letter, when it is due or after the
 * next snapshot; beyond 256 such timers of a kind in a partition, they end silently. A timer to an instance of another
 * domain does not learn of its death, so cancel it.
 *
 * <p>Timers lie outside the heap and count against {@code kay.memory-limit}. One takes 34 bytes and its message with
 * the key, rounded up to 8. {@code sendEvery} adds 8, {@code sendAtFixedRate} 16, and a name its length and up to 45.
 * The memory returns once half of a partition's timers have ended. Without room for a timer, a handler fails as in a
 * full memory, and other callers get an {@link InboxFullException}; if another domain is the home of the name, that domain
 * logs an error. A start reads every timer, so each makes it take longer.
 *
 * <p>While the handler of its message publishes events or tasks for a full queue, a repeating timer skips its times. A
 * one-time timer waits, and the later timers of its partition wait behind it.
 */
public interface Timer {

    /**
     * Stops the timer. A message already sent is still delivered. Calling it again has no effect. In a handler, it
     * takes effect when the call has succeeded.
     */
    void cancel();
}
