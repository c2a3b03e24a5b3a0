package io.kay;

import org.jspecify.annotations.Nullable;

/**
 * A journal of an earlier release cannot be read. Commits fail with the subclass
 * {@code io.kay.commits.CommitException}.
 */
public non-sealed class JournalException extends KayException {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param message what went wrong and what to do
     * @param cause the reason, null if there is none
     */
    public JournalException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Made by kay.
     *
     * @param message what went wrong and what to do
     */
    public JournalException(String message) {
        super(message);
    }
}
