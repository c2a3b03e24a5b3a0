package io.kay.internal.turn.failure;

import io.kay.ResumeAction;
import io.kay.internal.panic.PanicCase;

/** Tells the replay of a journal about the panics of one partition. Owner only. */
public interface PanicLog {

    /** That of a system that replays nothing. */
    PanicLog NONE = new PanicLog() {};

    /** A handler has thrown, and its instance is as it left it. */
    default void panicked(PanicCase panic) {}

    /** A resolution is about to be carried out. */
    default void resolving(PanicCase panic, ResumeAction action) {}
}
