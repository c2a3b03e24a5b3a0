package io.kay.internal.turn;

/** Is thrown in the place of a handler that is set aside, by {@code kay.failures.park} or as it was stuck. */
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

    private SetAsideException() {
        super("Its handler has exceeded kay.failures.stuck for this instance. It is not called until you retry a parked"
                + " message of this class, or restart", null, false, false);
    }

    /** For a handler that has halted the process before. */
    public static SetAsideException stuck() {
        return new SetAsideException();
    }
}
