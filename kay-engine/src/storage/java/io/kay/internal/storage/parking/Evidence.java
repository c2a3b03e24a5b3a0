package io.kay.internal.storage.parking;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Text;
import io.kay.internal.guard.Thrown;
import io.kay.internal.row.RowView;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.internal.storage.image.ShownValues;
import io.kay.internal.turn.Bytes;
import io.kay.message.TraceContext;

/**
 * What people want to know about the last failure of a message. It needs no layout, so it outlives all upgrades.
 *
 * @param micros when it failed, since 1970
 * @param trace the {@linkplain io.kay.message.TraceContext#text context} of the message; empty if it had none
 * @param before an excerpt of the state before the call
 * @param changed those of these fields that the call has changed
 * @param deeperMessages the texts of the causes in its stack trace. Since snapshot format 8 they fill the rest of its
 *     bytes, so a further component needs a new version. Older evidence ends before them
 */
record Evidence(long micros, String causeClass, String causeMessage, String trace, SequencedMap<String, Object> before,
        SequencedMap<String, Object> changed, List<String> deeperMessages) {

    /** These keep 100,000 parked messages of a type with large instances at a few hundred megabytes. */
    private static final int TEXT_LENGTH = 200;
    private static final int STATE_BYTES = 2048;
    private static final int TRACE_LENGTH = 1024;
    private static final String LEFT_OUT = "(too large to keep)";
    /** The trace ids of W3C's and B3's headers, and of the MDC. */
    private static final Pattern TRACE_ID =
            Pattern.compile("(?i)(?:traceparent=\\p{XDigit}{2}-|\\bb3=|trace-?id=)(\\p{XDigit}{16,32})");

    static Evidence of(long micros, Throwable cause, @Nullable TraceContext trace, @Nullable RowView before,
            @Nullable RowView after, HiddenFields hidden) {
        SequencedMap<String, Object> was = before == null ? new LinkedHashMap<>() : before.read();
        SequencedMap<String, Object> changed = after == null || before == null ? new LinkedHashMap<>() : after.read();
        changed.entrySet().removeIf(field -> Objects.deepEquals(field.getValue(), was.get(field.getKey())));
        SequencedMap<String, Object> shownBefore = hidden.maskState(was);
        SequencedMap<String, Object> shownChanged = hidden.maskState(changed);
        shorten(shownBefore, shownChanged);
        return new Evidence(micros, Thrown.classOf(cause), text(cause),
                trace == null || trace.text().length() > TRACE_LENGTH ? "" : trace.text(), shownBefore, shownChanged,
                StackTraces.causesOf(cause).stream().map(Evidence::text).toList());
    }

    private static String text(Throwable thrown) {
        return Text.line(Objects.requireNonNullElse(Thrown.of(thrown).message(), ""), TEXT_LENGTH);
    }

    /** Changed fields get the room first. */
    private static void shorten(Map<String, Object> before, Map<String, Object> changed) {
        int room = STATE_BYTES;
        for (String name : Stream.concat(changed.keySet().stream(), before.keySet().stream()).distinct().toList()) {
            int bytes = size(name) + size(before.get(name)) + (changed.containsKey(name) ? size(changed.get(name)) : 0);
            if (bytes <= room) {
                room -= bytes;
            } else if (room > 0) {
                before.replace(name, LEFT_OUT);
                changed.replace(name, LEFT_OUT);
                room -= size(name) + size(LEFT_OUT);
            } else {
                before.remove(name);
                changed.remove(name);
            }
        }
    }

    private static int size(@Nullable Object value) {
        return Bytes.of(out -> ShownValues.write(out, value)).length;
    }

    byte[] bytes() {
        return Bytes.of(out -> {
            out.writeLong(micros);
            out.writeUTF(causeClass);
            out.writeUTF(causeMessage);
            out.writeUTF(trace);
            ShownValues.write(out, before);
            ShownValues.write(out, changed);
            for (String text : deeperMessages) {
                out.writeUTF(text);
            }
        });
    }

    @SuppressWarnings("unchecked") // written as maps by name
    static Evidence read(byte[] bytes) {
        return Bytes.parse(bytes, in -> new Evidence(in.readLong(), in.readUTF(), in.readUTF(), in.readUTF(),
                (SequencedMap<String, Object>) ShownValues.read(in),
                (SequencedMap<String, Object>) ShownValues.read(in), remainingTexts(in)));
    }

    private static List<String> remainingTexts(DataInputStream in) throws IOException {
        List<String> texts = new ArrayList<>();
        while (in.available() > 0) {
            texts.add(in.readUTF());
        }
        return texts;
    }

    /** The id of the trace in the text of a context. */
    static Optional<String> traceId(String context) {
        return TRACE_ID.matcher(context).results().findFirst().map(found -> found.group(1));
    }

    /** The context in which a retry is sent. */
    @Nullable
    TraceContext context() {
        return trace.isEmpty() ? null : new TraceContext(trace, null);
    }
}
