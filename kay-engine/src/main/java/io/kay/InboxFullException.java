package io.kay;

/**
 * An inbox, or the queue of awaited answers, stayed full for as long as an external sender may wait. Or the message
 * would add to a full memory, or to the full backlog of a listener or task. Or a transaction needed an instance that
 * was away, paused, or locked for too long. The message has had no effect.
 *
 * <p>The full inbox need not be the message's own: it may be one to which its handler sends.
 *
 * <p>When the memory is full, a one-way message that needs more is handled from a reserve, and further messages of its
 * class get this exception. So does a question whose handler would send one, while repeating timers skip them. If a
 * birth is refused in this way, so is {@code send(birth, message)} to a living instance; send to its key instead. A
 * handler that returns a {@code Fate} may use the reserve too.
 *
 * <p>Work that multiplies inside kay, such as a broadcast that enlarges every instance, can use up the reserve. Its
 * type is paused when parked messages take a sixteenth of the memory, or when 100 instances wait for their
 * {@code spawn}. It goes on once there is room. Under the policy {@code panic}, a handler without room panics with an
 * {@code OutOfMemoryError}.
 */
public final class InboxFullException extends KayException {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param message what went wrong and what to do
     */
    public InboxFullException(String message) {
        super(message);
    }
}
