package io.kay.scroll;

/** A position or its token is damaged, or does not fit the query. Over HTTP it is status 400, with the message. */
public final class InvalidPositionException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /**
     * A refusal of a position.
     *
     * @param message the cause and the way out, in words for a client
     */
    public InvalidPositionException(String message) {
        super(message);
    }
}
