package io.kay.internal.message;

/** Bytes are no message that a codec could read. Nothing of them was used. */
public final class MalformedMessageException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean exceedsLimit;

    /**
     * Says what is wrong, without quoting the bytes.
     *
     * @param component the record and the component at fault, such as {@code Item.name}
     */
    public MalformedMessageException(String component, String problem) {
        this(component, problem, false);
    }

    private MalformedMessageException(String component, String problem, boolean exceedsLimit) {
        super(component + ": " + problem);
        this.exceedsLimit = exceedsLimit;
    }

    static MalformedMessageException pastLimit(String component, String problem) {
        return new MalformedMessageException(component, problem, true);
    }

    /** Whether a value is out of range or nested too deeply. A sender can do that without breaking the format. */
    public boolean exceedsLimit() {
        return exceedsLimit;
    }
}
