package io.kay.guard;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Tells whether many objects fit into the heap. A full heap stalls all threads for minutes before one of them fails, so
 * a call that would fill it is better refused. Any thread.
 */
public final class Heap {

    public static final long MAX_BYTES = Runtime.getRuntime().maxMemory();

    /** Deeper parts are not counted, as an object with a converter may refer to itself. */
    private static final int DEPTH = 6;
    private static final int HEADER = 16;
    private static final int REFERENCE = 4;
    /** An entry of a linked hash table, with its slot. */
    private static final int ENTRY = 48;

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                    .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                            && field.trySetAccessible())
                    .toList();
        }
    };

    private Heap() {}

    /** Whether some more bytes fit even if all garbage stays. */
    public static boolean isPlentiful(long bytes) {
        return used() + bytes <= MAX_BYTES / 5 * 4;
    }

    /**
     * Whether a quarter of the heap stays free beside some more bytes. Only a collection tells garbage from living
     * objects, so this asks for one where the heap is about to need it anyway.
     */
    public static boolean hasRoom(long bytes) {
        long most = MAX_BYTES / 4 * 3;
        if (isPlentiful(bytes)) {
            return true;
        } else if (bytes <= most) {
            System.gc();
        }
        return used() + bytes <= most;
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** Estimates the bytes of a copy of a value. It stops counting once they exceed the heap. */
    public static long sizeOf(@Nullable Object value) {
        return sizeOf(value, DEPTH);
    }

    private static long sizeOf(@Nullable Object value, int depth) {
        if (value == null || value instanceof Enum || value instanceof Boolean || depth == 0) {
            return 0;
        }
        return HEADER + switch (value) {
            case String text -> 2L * HEADER + text.length();
            case Optional<?> optional -> sizeOf(optional.orElse(null), depth - 1);
            case Collection<?> elements -> sum(elements, elements instanceof Set ? ENTRY : REFERENCE, depth);
            case Map<?, ?> map -> sum(map.keySet(), ENTRY, depth) + sum(map.values(), 0, depth);
            case Object[] elements -> sum(Arrays.asList(elements), REFERENCE, depth);
            case byte[] bytes -> bytes.length;
            default -> value.getClass().isArray() ? (long) Integer.BYTES * Array.getLength(value)
                    : ofFields(value, depth);
        };
    }

    private static long sum(Collection<?> elements, int each, int depth) {
        long bytes = 0;
        for (Object element : elements) {
            bytes += each + sizeOf(element, depth - 1);
            if (bytes > MAX_BYTES) {
                break;
            }
        }
        return bytes;
    }

    /** The fields of the JDK's classes are closed, and mostly take a word or two. */
    private static long ofFields(Object value, int depth) {
        long bytes = 0;
        for (Field field : FIELDS.get(value.getClass())) {
            try {
                bytes += REFERENCE + (field.getType().isPrimitive() ? 0 : sizeOf(field.get(value), depth - 1));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(field + " was made accessible, but cannot be read", e);
            }
        }
        return Math.max(Long.BYTES, bytes);
    }
}
