package io.kay.commits;

import org.jspecify.annotations.Nullable;

import io.kay.JournalException;

/**
 * A commit could not be written, did not come in time, or cannot be read. The call that gets this was not acknowledged;
 * {@link #mayTakeEffect} tells whether it was sent nevertheless. It is a {@link JournalException}, so that one
 * {@code catch} serves commits and the journal.
 */
public final class CommitException extends JournalException {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param message what went wrong and what to do
     * @param cause the reason, null if there is none
     */
    public CommitException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /**
     * Made by kay.
     *
     * @param message what went wrong and what to do
     */
    public CommitException(String message) {
        super(message);
    }
}
