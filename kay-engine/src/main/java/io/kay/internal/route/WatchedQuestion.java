package io.kay.internal.route;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

/**
 * Something that watchers ask again and again: one question to one recipient, as it was when it was prepared, or how
 * often the result of a query has changed. Any thread.
 *
 * @param <R> type of the answer
 */
public interface WatchedQuestion<R> {

    /** Equal if one ask can serve both, as for the same bytes of the same question to the same recipient. */
    Object identity();

    /**
     * Asks once. An answer with the known bytes need not wait at the output gate, so it means only that there is nothing
     * new: show it to nobody who has seen another one last. Any other outcome is that of an ordinary ask.
     *
     * @param known an earlier answer, {@linkplain #encode encoded}
     */
    CompletableFuture<R> recheck(byte[] known);

    /** The bytes of an answer. Throws whatever its user code throws. */
    byte[] encode(@Nullable R answer);

    /** A new copy of an answer. Throws whatever its user code throws. */
    R decode(byte[] answer);

    /** Runs user code where it holds up nothing else. */
    Executor callbacks();
}
