package io.kay;

/**
 * An inbox stayed full for as long as an external sender may wait, or the message would add to a full memory or to a
 * listener's full backlog. Or a transaction needed an instance that was away, paused, or locked for too long.
 * The message has had no effect.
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
