package io.kay;

/**
 * The system was stopped. Either it refused the call, or it stopped before the answer came. In the second case the call
 * {@linkplain #mayTakeEffect may take effect}, for example after a restart from the last snapshot.
 */
public final class ActorSystemStoppedException extends KayException {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param message what went wrong and what to do
     */
    public ActorSystemStoppedException(String message) {
        super(message);
    }
}
