package io.kay.turn;

/** Is thrown in the place of a handler that {@code kay.failures.park} keeps from being called. */
public final class SetAsideException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Has no stack trace, as nothing has gone wrong here.
     *
     * @param entry as the setting has it
     */
    public SetAsideException(String entry) {
        super("kay.failures.park contains " + entry + ", so its handler is not called", null, false, false);
    }
}
