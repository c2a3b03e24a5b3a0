package io.kay.commits;

import org.jspecify.annotations.Nullable;

import io.kay.JournalException;

/**
 * A commit could not be written, did not come in time, or cannot be read. The call that gets this was not acknowledged;
 * {@link #mayTakeEffect} tells whether it was sent nevertheless.
 *
 * <ul>
 * <li>While commits fail, each new call gets this exception at once, even a question, and takes no effect. A browser
 *     finds the inbox full.
 * <li>A {@code send} that gets no commit within {@code kay.commits.timeout} gets this exception, and may take effect.
 * <li>An answer that is held beyond the timeout of its ask becomes an {@link io.kay.AskTimeoutException} instead, and
 *     the question may take effect. Other results are held for the default timeout of asks.
 * <li>If the system stops or loses its directory before the commit, the call gets this exception or an
 *     {@link io.kay.ActorSystemStoppedException}. It may take effect, but offloaded work that was held back never runs.
 *     Setting or cancelling a timer after the stop gets the latter, and takes no effect.
 * <li>A sender that is interrupted goes on waiting for its commit, and stays interrupted.
 * </ul>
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
