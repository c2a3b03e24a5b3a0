package io.kay.internal.dispatch.plain;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.kay.KayException;
import io.kay.KeyTakenException;
import io.kay.RefusedException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.guard.BlankedMessages;

/**
 * Gives the failure of a call the stack trace that it would have if the callee ran on the caller's thread. A worker
 * or a clock has made the exception, and their frames do not say which call has failed. Any thread.
 */
public final class CallerFrames {

    /** The classes that run handlers. Those of the world are left out, as handlers call them. */
    private static final Pattern TURNS = Pattern.compile("io\\.kay\\.internal\\.(turn\\.(?!world\\.)|transaction\\.)");

    private CallerFrames() {}

    /**
     * A copy of a failure with the frames of this thread, below those of the handlers that have passed it on. A refusal
     * stays without frames, as it is no fault and may happen often.
     */
    public static KayException added(KayException failure) {
        if (failure instanceof RefusedException || failure instanceof KeyTakenException
                || BlankedMessages.of(failure) != null) { // a copy would show the hidden values of its text
            return failure;
        }
        Stream<StackTraceElement> passed =
                failure instanceof HandlerFailedException ? ofHandlers(failure.getStackTrace()) : Stream.empty();
        Stream<StackTraceElement> own = belowCall(Arrays.stream(Thread.currentThread().getStackTrace()).skip(2));
        return KayException.withStackTrace(failure, Stream.concat(passed, own).toArray(StackTraceElement[]::new));
    }

    /** The frames of a worker's stack trace that belong to handlers and to what they have called. */
    public static Stream<StackTraceElement> ofHandlers(StackTraceElement[] trace) {
        return belowCall(Arrays.stream(trace)).takeWhile(frame -> !isOfTurn(frame));
    }

    /** Leaves out the frames by which a handler's call has entered the engine again. */
    private static Stream<StackTraceElement> belowCall(Stream<StackTraceElement> frames) {
        return frames.dropWhile(CallerFrames::isOfTurn);
    }

    private static boolean isOfTurn(StackTraceElement frame) {
        return TURNS.matcher(frame.getClassName()).lookingAt();
    }
}
