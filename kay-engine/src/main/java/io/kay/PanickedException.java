package io.kay;

/**
 * The question was not answered because a handler panicked: its own or an earlier one. The text holds no values of
 * messages or state; {@link #panic()} does.
 *
 * <p>A question that is refused because its recipient is paused already is not sent. Any other
 * {@linkplain #mayTakeEffect may take effect}.
 *
 * <p>The subclass {@code io.kay.failure.HandlerFailedException} is for failures that pause nothing. Applications should
 * make no subclasses.
 */
public non-sealed class PanickedException extends KayException {

    private static final long serialVersionUID = 1L;

    private final transient Panic panic;

    /**
     * Made by kay for what the panic does not let through.
     *
     * @param panic the panic
     */
    public PanickedException(Panic panic) {
        this(describe(panic), panic);
    }

    /**
     * Made by kay where a panic pauses nothing.
     *
     * @param message what happened
     * @param panic the panic
     */
    public PanickedException(String message, Panic panic) {
        super(message, panic.cause());
        this.panic = panic;
    }

    static String describe(Panic panic) {
        return "A handler of " + panic.type() + " panicked on " + panic.subject() + "; " + stillStanding(panic)
                + " handles only essential messages until panic " + panic.number() + " is resolved";
    }

    private static String stillStanding(Panic panic) {
        return switch (panic.scope()) {
            case SYSTEM -> "the system";
            case TYPE -> "the type";
            case INSTANCE -> "instance " + panic.id();
        };
    }

    /** {@return the panic that caused this} */
    public Panic panic() {
        return panic;
    }
}
