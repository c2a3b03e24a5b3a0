package io.kay;

/**
 * The instance remembers the {@linkplain io.kay.annotation.RequestId request id} of a question from a message with other
 * content, or of another class. The handler was not called, and the first request keeps its outcome.
 */
public final class RequestConflictException extends RefusedException {

    private static final long serialVersionUID = 1L;

    /**
     * For kay, and for tests of code that handles failures.
     *
     * @param reason names the class of the message, but neither its id nor its content
     */
    public RequestConflictException(String reason) {
        super(reason);
    }
}
