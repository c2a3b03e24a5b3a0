package io.kay.runs;

import org.jspecify.annotations.Nullable;

/**
 * The start of a run, a tick or a checkpoint has failed. All machines get the same text, and the one that drives also has
 * the cause.
 */
public final class RunFailedException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    /**
     * Made by kay.
     *
     * @param message which run has failed, when and why
     * @param cause what was thrown in this process, if anything
     */
    public RunFailedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
