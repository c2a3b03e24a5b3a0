package io.kay.web;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;

/** Reads the header {@code Idempotency-Key} as a request id. No error quotes it. */
final class IdempotencyHeader {

    static final String NAME = "Idempotency-Key";

    /** Says nothing of a new key: the client may be retrying a request whose key was lost on the way. */
    static final String ADVICE = "Give each request a key of its own, and repeat that key with every retry";

    private static final int MAX_LENGTH = 255;
    /** A string of structured fields, RFC 8941. */
    private static final Pattern QUOTED =
            Pattern.compile("\"((?:[ -~&&[^\"\\\\]]|\\\\[\"\\\\]){1," + MAX_LENGTH + "})\"");
    /** Without commas, by which a proxy joins repeated headers. */
    private static final Pattern BARE = Pattern.compile("[!-~&&[^\",]]{1," + MAX_LENGTH + "}");

    private IdempotencyHeader() {}

    /** The argument for a parameter that is annotated {@link IdempotencyKey}. */
    static @Nullable Object argument(List<String> headers, MethodParameter parameter) {
        Object id = read(headers, parameter.nestedIfOptional().getNestedParameterType());
        if (id == null && !parameter.isOptional()) {
            throw missing();
        }
        return parameter.getParameterType() == Optional.class ? Optional.ofNullable(id) : id;
    }

    static IdempotencyKeyException missing() {
        return new IdempotencyKeyException("is missing. " + ADVICE);
    }

    /** The id in all headers of this name, as a value of the type; null if there is none. */
    static @Nullable Object read(List<String> headers, Class<?> type) {
        if (headers.isEmpty()) {
            return null;
        }
        if (headers.size() > 1) {
            throw new IdempotencyKeyException("is given more than once. Send one");
        }
        String text = unquoted(headers.getFirst());
        if (text.isBlank()) {
            throw new IdempotencyKeyException("is blank. " + ADVICE);
        }
        if (type == String.class) {
            return text;
        }
        if (type != UUID.class && type != long.class && type != Long.class) {
            throw new IllegalStateException(
                    "@IdempotencyKey is on a " + type.getName() + "; declare a UUID, a String or a long");
        }
        try {
            Object id = type == UUID.class ? UUID.fromString(text) : Long.valueOf(text);
            if (id.toString().equalsIgnoreCase(text)) { // both parsers would read different keys as one id
                return id;
            }
        } catch (IllegalArgumentException _) {
            // Its text quotes the key.
        }
        throw new IdempotencyKeyException(type == UUID.class ? "must be a UUID of 36 characters"
                : "must be a whole number of 64 bits, without leading zeros");
    }

    private static String unquoted(String header) {
        Matcher quoted = QUOTED.matcher(header);
        if (quoted.matches()) {
            return quoted.group(1).replaceAll("\\\\(.)", "$1");
        }
        if (!BARE.matcher(header).matches()) {
            throw new IdempotencyKeyException("must have 1 to " + MAX_LENGTH
                    + " printable ASCII characters, in quotes if there are spaces or commas");
        }
        return header;
    }
}
