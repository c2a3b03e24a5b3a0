package io.kay.events.runtime;

import java.util.stream.Stream;

import io.kay.internal.guard.BlankedMessages;

/** Why a call has failed, as a text that can be stored. */
public final class Reasons {

    private static final int MAX_CHARS = 500;

    private Reasons() {}

    /** One line of bounded length without hidden values, which begins with the name of the exception's class. */
    public static String of(Throwable thrown) {
        String message;
        try {
            String blanked = BlankedMessages.of(thrown);
            message = blanked == null ? thrown.getMessage() : blanked;
        } catch (RuntimeException _) { // it is the application's code
            message = null;
        }
        String text = thrown.getClass().getName() + (message == null ? "" : ": " + message);
        return (text.length() > MAX_CHARS ? text.substring(0, MAX_CHARS) + "…" : text).replaceAll("[\\p{Cc}\\p{Cs}]+",
                " ");
    }

    /** An exception and its causes. They may form a ring, so it ends after some. */
    public static Stream<Throwable> causes(Throwable thrown) {
        return Stream.iterate(thrown, cause -> cause != null, Throwable::getCause).limit(32);
    }
}
