package io.kay.imports;

import org.jspecify.annotations.Nullable;

import io.kay.KayException;
import io.kay.KeyTakenException;
import io.kay.PanickedException;
import io.kay.QueuedBehindPanicException;
import io.kay.RefusedException;
import io.kay.failure.HandlerFailedException;
import io.kay.hidden.Hidden;
import io.kay.imports.read.Shown;
import io.kay.internal.guard.Text;
import io.kay.internal.row.redact.HiddenValues;

/**
 * What has become of one birth.
 *
 * @param text says why, and quotes no hidden component
 */
record Verdict(Kind kind, @Hidden String text) {

    static final Verdict BORN = new Verdict(Kind.BORN, "");

    private static final Verdict EXISTED = new Verdict(Kind.EXISTED, "");
    private static final int TEXT_CHARS = 300;

    enum Kind {
        BORN, EXISTED, REFUSED, THREW,
        /** Its own handler has panicked. An operator decides whether it is born. */
        PANICKED,
        /** It waits behind the panic of another message, and is handled when that is resolved. */
        QUEUED,
        /** The system did not take it, for a reason that concerns the other rows too. */
        NOT_SENT,
        /** It may be born, or not. */
        IN_DOUBT
    }

    static Verdict of(@Nullable Object birth, Throwable failure) {
        return switch (failure) {
            case KeyTakenException _ -> EXISTED;
            case RefusedException _ -> of(Kind.REFUSED, birth, failure);
            case HandlerFailedException failed when !failed.mayTakeEffect() ->
                // Each later row would fail too, and take the last memory from the rest of the application.
                failed.getCause() instanceof OutOfMemoryError full ? of(Kind.NOT_SENT, birth, full)
                        : of(Kind.THREW, birth, failure);
            case QueuedBehindPanicException _ -> of(Kind.QUEUED, birth, failure);
            case PanickedException panicked when panicked.mayTakeEffect() -> of(Kind.PANICKED, birth, failure);
            case KayException known when !known.mayTakeEffect() -> of(Kind.NOT_SENT, birth, failure);
            default -> of(Kind.IN_DOUBT, birth, failure);
        };
    }

    static Verdict of(Kind kind, @Nullable Object birth, Throwable failure) {
        return new Verdict(kind, textOf(birth, failure));
    }

    static String textOf(@Nullable Object birth, Throwable failure) {
        HiddenValues hidden = new HiddenValues();
        hidden.addRecord(birth);
        hidden.blankIn(failure);
        return Shown.text(String.valueOf(Text.message(failure)), TEXT_CHARS);
    }

    /** Whether the import cannot go on. */
    boolean stops() {
        return kind == Kind.PANICKED || kind == Kind.QUEUED || kind == Kind.NOT_SENT || kind == Kind.IN_DOUBT;
    }

    ImportProblem problem(long line) {
        return kind == Kind.REFUSED
                ? new ImportProblem(line, null, null, "the birth was refused: " + text,
                        "mend the row and repeat the import")
                : new ImportProblem(line, null, null, "the birth has failed: " + text,
                        "the log has the exception; mend the row or the handler, and repeat the import");
    }
}
