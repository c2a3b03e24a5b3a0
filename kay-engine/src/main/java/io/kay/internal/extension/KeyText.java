package io.kay.internal.extension;

import java.lang.IllegalArgumentException;
import java.util.Arrays;
import java.util.UUID;

/** A key, or one component of a record that is a key, as the modules store it in texts. */
public final class KeyText {

    private KeyText() {}

    public static String of(Object value) {
        return value instanceof Enum<?> constant ? constant.name() : value.toString();
    }

    /** Throws an {@link IllegalArgumentException} if the text is no value of the class. */
    public static Object parse(Class<?> type, String text) {
        if (type == Long.class || type == long.class) {
            return Long.valueOf(text);
        } else if (type == Integer.class || type == int.class) {
            return Integer.valueOf(text);
        } else if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants())
                    .filter(constant -> of(constant).equals(text))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(type.getSimpleName() + " has no constant " + text));
        }
        return type == UUID.class ? UUID.fromString(text) : text;
    }
}
