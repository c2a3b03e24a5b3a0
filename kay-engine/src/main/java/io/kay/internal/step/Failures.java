package io.kay.internal.step;

import org.jspecify.annotations.Nullable;

import io.kay.KayException;
import io.kay.PanickedException;
import io.kay.failure.HandlerFailedException;

/**
 * The messages of a step that were not handled.
 *
 * @param first the earliest failure. One that has paused an instance goes before others, as the caller must resolve it
 */
record Failures(long count, PanickedException first) {

    static Failures sum(@Nullable Failures earlier, Failures later) {
        if (earlier == null) {
            return later;
        }
        boolean replaces = earlier.pauses() != later.pauses() ? later.pauses()
                : later.first.panic().time().isBefore(earlier.first.panic().time());
        return new Failures(earlier.count + later.count, replaces ? later.first : earlier.first);
    }

    boolean pauses() {
        return !(first instanceof HandlerFailedException);
    }

    /** What the caller of the step gets. */
    PanickedException ofStep(String step) {
        String text = "The step of " + step + " has ended with "
                + (count == 1 ? "1 failure: " : count + " failures. " + (pauses() ? "Among them: " : "The first: "))
                + first.getMessage();
        return KayException.inDoubt(pauses() ? new PanickedException(text, first.panic())
                : new HandlerFailedException(text, first.panic()));
    }
}
