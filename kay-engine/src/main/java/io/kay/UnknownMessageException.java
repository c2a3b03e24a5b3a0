package io.kay;

/** The machine of the recipient runs another build of the application, which cannot read the question or message. */
public final class UnknownMessageException extends KayException {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param message which question or message, and what to do
     */
    public UnknownMessageException(String message) {
        super(message);
    }
}
