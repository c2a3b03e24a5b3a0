package io.kay;

/**
 * No answer came within the timeout of the ask. The question may still be handled.
 *
 * <p>The message says why the answer is missing. It names the recipient, whether that is alive, and what its partition
 * is doing. So does the {@code TimeoutException} of {@code get(5, SECONDS)} and of {@code orTimeout} on a future of
 * kay.
 */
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
