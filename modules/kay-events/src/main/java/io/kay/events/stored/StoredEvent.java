package io.kay.events.stored;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.UUID;

import io.kay.internal.row.TextBytes;

/**
 * An event or a task that waits. It is stored as one line of six parts, with single spaces between them:
 *
 * <pre>
 * 1 Yw8Z0cG1T0a3kq0x9d2R7w mjr1x2k0 com.example.OrderPaid  {"order":7}
 * format, id in Base64, milliseconds in base 36, class, trace in URL encoding (here empty), JSON
 * </pre>
 *
 * @param at when it was published, to the millisecond
 * @param type the name that its class had then
 * @param trace the trace that it continues; empty if none
 * @param json has no line break
 */
public record StoredEvent(UUID id, Instant at, String type, String trace, String json) {

    private static final String FORMAT = "1";

    public String line() {
        byte[] bytes = ByteBuffer.allocate(16)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
        return String.join(" ", FORMAT, Base64.getUrlEncoder().withoutPadding().encodeToString(bytes),
                Long.toString(at.toEpochMilli(), Character.MAX_RADIX), type, URLEncoder.encode(trace, UTF_8), json);
    }

    /** The bytes that a text takes in a message, or in state. */
    public static long bytesOf(String text) {
        return TextBytes.isNarrow(text) ? text.length() : 2L * text.length();
    }

    /** Splits lines that have line feeds between them. */
    public static List<String> lines(String joined) {
        return joined.isEmpty() ? List.of() : List.of(joined.split("\n", -1));
    }

    /** Reads what {@link #line} has written. */
    public static StoredEvent parse(String line) {
        String[] parts = line.split(" ", 6);
        if (parts.length != 6 || !parts[0].equals(FORMAT)) {
            throw new IllegalStateException("A stored event is not in format " + FORMAT
                    + "; run the version of kay that has published it");
        }
        ByteBuffer id = ByteBuffer.wrap(Base64.getUrlDecoder().decode(parts[1]));
        return new StoredEvent(new UUID(id.getLong(), id.getLong()),
                Instant.ofEpochMilli(Long.parseLong(parts[2], Character.MAX_RADIX)), parts[3],
                URLDecoder.decode(parts[4], UTF_8), parts[5]);
    }

    /** A hash of the instance that has published it, or {@link EventJson#NO_PUBLISHER}. */
    public long publisher() {
        return EventJson.publisher(json);
    }

    /** Without the JSON, which may be private. */
    @Override
    public String toString() {
        return type + " " + id;
    }
}
