package io.kay.internal.panic;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Thrown;

/** Stands for what a handler of an earlier process threw, whose class may be gone: it has its text and stack trace. */
public final class RestoredCause extends RuntimeException implements Thrown.Substitute {

    private static final long serialVersionUID = 1;

    public RestoredCause(String text, StackTraceElement[] trace, @Nullable Throwable cause) {
        super(text, cause);
        setStackTrace(trace);
    }
}
