package io.kay;

/** No answer came within the timeout of the ask. The question may still be handled. */
public final class AskTimeoutException extends KayException {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param message what went wrong and what to do
     */
    public AskTimeoutException(String message) {
        super(message);
    }

    /** {@return true} A timeout does not withdraw the question. */
    @Override
    public boolean mayTakeEffect() {
        return true;
    }
}
