package io.kay.internal.guard;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What failures with one cause have in common. It has none of the application's values, so the text of the exception,
 * which differs by instance, is no part of it.
 *
 * @param kind such as {@code panic} or {@code task}
 * @param name of the actor type, listener or task
 * @param message the class of what was being handled
 * @param exception the class of what was thrown; empty if nothing was
 * @param place where it was thrown; empty if that is unknown
 */
public record Fingerprint(String kind, String name, String message, String exception, String place) {

    /** Code that throws on behalf of its caller, such as {@code Math.addExact} or a list of the state. */
    private static final Pattern LIBRARY = Pattern.compile("(java|javax|jdk|sun|kotlin|org\\.springframework"
            + "|com\\.google\\.common|io\\.kay\\.(state|message|dispatch|turn|guard))\\.");

    private static final int MAX_PLACE = 300;
    private static final int ID_DIGITS = 16;

    /** The innermost frame outside the JDK and common libraries, or else the innermost one. Empty without frames. */
    public static String place(Throwable thrown) {
        return place(Arrays.stream(Text.stackTrace(thrown)).map(String::valueOf));
    }

    /** The same for frames as {@link StackTraceElement#toString} writes them, the innermost first. */
    public static String place(Stream<String> frames) {
        // A frame that was stored lacks its class loader and module, which end with a slash.
        var plain = frames.map(frame -> frame.substring(frame.lastIndexOf('/') + 1)).toList();
        return Text.line(plain.stream()
                .filter(frame -> !LIBRARY.matcher(frame).lookingAt())
                .findFirst()
                .orElse(plain.isEmpty() ? "" : plain.getFirst()), MAX_PLACE);
    }

    /** A name for addresses, such as {@code panic-5f0c2a9be1d34c77}, which is the same on each machine. */
    public String id() {
        byte[] parts = String.join("\n", name, message, exception, place).getBytes(StandardCharsets.UTF_8);
        return kind + "-" + UUID.nameUUIDFromBytes(parts).toString().replace("-", "").substring(0, ID_DIGITS);
    }
}
