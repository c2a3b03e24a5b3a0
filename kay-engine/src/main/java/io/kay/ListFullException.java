package io.kay;

/**
 * A handler added an element to a list that has as many as its {@link io.kay.annotation.MaxLength} allows. The list is
 * unchanged. If the handler does not catch it, its message is refused as {@link LimitExceededException} describes,
 * whatever components it has. In an alarm or the continuation of a reply, it is a failure like any other exception.
 */
public final class ListFullException extends LimitExceededException {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param message the list and its bound
     */
    public ListFullException(String message) {
        super(message);
    }
}
