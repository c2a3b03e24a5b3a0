package io.kay.turn.failure;

import io.kay.ResumeAction;
import io.kay.panic.PanicCase;

/** Records how the panics of one partition are resolved. Owner only. */
public interface PanicLog {

    /** That of a system without a journal. */
    PanicLog NONE = new PanicLog() {};

    /** A handler has thrown, and its instance is as it left it. */
    default void panicked(PanicCase panic) {}

    /**
     * Records a resolution that is about to be carried out.
     *
     * @return the journal's ticket
     * @throws io.kay.JournalException if it must not be carried out
     */
    default long resolving(PanicCase panic, ResumeAction action) {
        return 0;
    }

    /**
     * Waits until a resolution is durable. After the turn.
     *
     * @throws io.kay.JournalException if it could not be written
     */
    default void await(long ticket) {}
}
