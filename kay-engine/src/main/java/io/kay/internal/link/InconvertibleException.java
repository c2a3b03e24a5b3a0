package io.kay.internal.link;

/** A value of one version of the application has no counterpart in another. The text says why, and quotes no value. */
public final class InconvertibleException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InconvertibleException(String reason) {
        super(reason, null, false, false);
    }
}
