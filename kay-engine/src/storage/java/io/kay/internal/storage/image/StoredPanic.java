package io.kay.internal.storage.image;

import static io.kay.internal.storage.image.ShownValues.readText;
import static io.kay.internal.storage.image.ShownValues.writeText;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Objects;
import java.util.SequencedMap;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.internal.guard.Text;
import io.kay.internal.message.Envelope;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.panic.RestoredCause;
import io.kay.internal.panic.RollbackFormat;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.StateBefore;
import io.kay.internal.storage.file.Manifest;

/**
 * An open panic as it is stored: the state for a rollback, then what never changes.
 *
 * @param panic of its message, only the subject is stored here
 * @param letter the message with its envelope; empty if there is none
 * @param before null if there is no state to roll back to
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record StoredPanic(Panic panic, PanicEvidence.Kind kind, byte[] letter, StateBefore.@Nullable Image before) {

    private static final int MAX_CAUSES = 10;

    static StoredPanic of(EngineImage.PanicImage image) {
        PanicCase open = image.panic();
        PanicEvidence evidence = image.evidence();
        EncodedMessage message = evidence.encoded();
        byte kind = open.isBirth() ? Envelope.SPAWN : Envelope.MESSAGE;
        return new StoredPanic(open.panic(), evidence.kind(),
                message == null ? new byte[0] : message.letter(kind, evidence.instance().bits()), image.before());
    }

    /** The size of the first part of its bytes. */
    int stateBytes() {
        DataOutputStream counter = new DataOutputStream(OutputStream.nullOutputStream());
        writeState(counter);
        return counter.size();
    }

    /** Writes that part, which may be as large as the instance. */
    void writeState(OutputStream out) {
        try {
            RollbackFormat.write(new DataOutputStream(out), before);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The second part of its bytes. */
    byte[] evidence() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            writeText(out, panic.time().toString());
            writeText(out, panic.scope().name());
            out.writeLong(panic.id().bits());
            writeText(out, panic.subject());
            ShownValues.write(out, panic.before());
            ShownValues.write(out, panic.after());
            write(out, Text.loggable(panic.cause()), MAX_CAUSES);
            out.writeInt(panic.partition());
            out.writeLong(panic.turn());
            writeText(out, panic.worker());
            writeText(out, kind.name());
            out.write(letter);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void write(DataOutputStream out, Throwable thrown, int causes) throws IOException {
        writeText(out, thrown instanceof RestoredCause ? String.valueOf(thrown.getMessage()) : Text.of(thrown));
        StackTraceElement[] trace = Text.stackTrace(thrown);
        out.writeInt(trace.length);
        for (StackTraceElement frame : trace) {
            writeText(out, frame.getClassName());
            writeText(out, frame.getMethodName());
            writeText(out, Objects.requireNonNullElse(frame.getFileName(), "Unknown Source"));
            out.writeInt(frame.getLineNumber());
        }
        Throwable cause = causes == 0 ? null : thrown.getCause();
        out.writeBoolean(cause != null);
        if (cause != null) {
            write(out, cause, causes - 1);
        }
    }

    /** Reads a panic of an actor type, which is given as it was then. */
    static StoredPanic read(long number, InputStream bytes, Manifest.Type type) {
        try (DataInputStream in = new DataInputStream(bytes)) {
            StateBefore.Image before = RollbackFormat.read(in, type.layout());
            Panic panic = new Panic(number, Instant.parse(readText(in)), PanicScope.valueOf(readText(in)), type.name(),
                    new Id<>(in.readLong()), readText(in), fields(in), fields(in), cause(in), in.readInt(),
                    in.readLong(), readText(in));
            return new StoredPanic(panic, PanicEvidence.Kind.valueOf(readText(in)),
                    RollbackFormat.bytes(in, in.available()), before);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @SuppressWarnings("unchecked") // it was written from such a map
    private static SequencedMap<String, Object> fields(DataInputStream in) throws IOException {
        return (SequencedMap<String, Object>) ShownValues.read(in);
    }

    private static Throwable cause(DataInputStream in) throws IOException {
        String text = readText(in);
        StackTraceElement[] trace = new StackTraceElement[in.readInt()];
        for (int i = 0; i < trace.length; i++) {
            trace[i] = new StackTraceElement(readText(in), readText(in), readText(in), in.readInt());
        }
        return new RestoredCause(text, trace, in.readBoolean() ? cause(in) : null);
    }
}
