package io.kay;

/** External text is no id or key, or not one of the requested kind. The message may be shown to the sender of the text. */
public final class InvalidIdException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    /**
     * Text that cannot be used.
     *
     * @param message says what the text means and what is expected; it may be shown to the sender of the text
     */
    public InvalidIdException(String message) {
        super(message);
    }

    /** Text that does not have the form of an id. It is not quoted: it may be a key that was given by mistake. */
    static InvalidIdException notAnId(String text) {
        return new InvalidIdException("Not an id: a text of " + text.length()
                + " chars; an id is written domain.type.slot.version, such as 0.2.17.1");
    }
}
