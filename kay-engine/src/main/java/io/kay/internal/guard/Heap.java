package io.kay.internal.guard;

import java.io.IOException;
import java.lang.ref.WeakReference;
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

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            List<Field> fields = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .toList();
            return new Shape(fields.stream().mapToLong(field -> width(field.getType())).sum(),
                    fields.stream()
                            .filter(field -> !field.getType().isPrimitive()
                                    && !Modifier.isTransient(field.getModifiers()) && field.trySetAccessible())
                            .toList());
        }
    };

    /**
     * The fields of a class.
     *
     * @param bytes what the fields themselves take
     * @param parts those whose objects can be counted, which the closed ones of the JDK's classes cannot
     */
    private record Shape(long bytes, List<Field> parts) {}

    private Heap() {}

    /** Whether some more bytes fit even if all garbage stays. */
    public static boolean isPlentiful(long bytes) {
        return used() + bytes <= MAX_BYTES / 5 * 4;
    }

    /**
     * Whether a quarter of the heap stays free beside some more bytes. Only a collection tells garbage from living
     * objects, so this asks for one where the heap is about to need it anyway. If the JVM makes none, nothing is known
     * of other objects, and the caller may have half of the heap.
     *
     * @param held the bytes that the caller has on the heap already
     */
    public static boolean hasRoom(long held, long more) {
        long most = MAX_BYTES / 4 * 3;
        if (isPlentiful(more)) {
            return true;
        } else if (more > most) {
            return false;
        }
        boolean collected = collect();
        return used() + more <= most || (!collected && held + more <= MAX_BYTES / 2);
    }

    /** Returns whether a collection took place. With most collectors, DisableExplicitGC does not stop the command. */
    private static boolean collect() {
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        try {
            var _ = DiagnosticCommands.run("gcRun");
        } catch (IOException _) { // not HotSpot
            System.gc();
        }
        return garbage.refersTo(null);
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** Estimates the bytes of a copy of a value. It stops counting once they exceed the heap. */
    public static long sizeOf(@Nullable Object value) {
        return sizeOf(value, DEPTH);
    }

    /**
     * Estimates the texts and the arrays of primitives that a lambda has captured, also within records. Any other object
     * may be shared, such as a bean, and other threads may be changing it.
     */
    public static long sizeOfCaptures(Object lambda) {
        return sizeOfData(lambda, DEPTH);
    }

    private static long sizeOfData(@Nullable Object value, int depth) {
        if (value == null || depth == 0) {
            return 0;
        }
        Class<?> type = value.getClass();
        if (type == String.class || (type.isArray() && type.componentType().isPrimitive())) {
            return sizeOf(value, depth);
        }
        long bytes = 0;
        if (value instanceof Record || type.isHidden()) {
            for (Field field : SHAPES.get(type).parts()) {
                bytes += sizeOfData(read(field, value), depth - 1);
            }
        }
        return bytes;
    }

    private static long sizeOf(@Nullable Object value, int depth) {
        if (value == null || value instanceof Enum || value instanceof Boolean || depth == 0) {
            return 0;
        }
        return HEADER + switch (value) {
            case String text -> 2L * HEADER + (long) text.length() * (isLatin1(text) ? 1 : 2);
            case Optional<?> optional -> sizeOf(optional.orElse(null), depth - 1);
            case Collection<?> elements -> sum(elements, elements instanceof Set ? ENTRY : REFERENCE, depth);
            case Map<?, ?> map -> sum(map.keySet(), ENTRY, depth) + sum(map.values(), 0, depth);
            case Object[] elements -> sum(Arrays.asList(elements), REFERENCE, depth);
            default -> value.getClass().isArray() ? width(value.getClass().componentType()) * Array.getLength(value)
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

    private static boolean isLatin1(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xFF) {
                return false;
            }
        }
        return true;
    }

    /** The bytes of a field or of an array's element. */
    private static long width(Class<?> type) {
        return switch (type.getName()) {
            case "long", "double" -> Long.BYTES;
            case "int", "float" -> Integer.BYTES;
            case "short", "char" -> Short.BYTES;
            case "byte", "boolean" -> Byte.BYTES;
            default -> REFERENCE;
        };
    }

    private static long ofFields(Object value, int depth) {
        Shape shape = SHAPES.get(value.getClass());
        long bytes = shape.bytes();
        for (Field field : shape.parts()) {
            bytes += sizeOf(read(field, value), depth - 1);
        }
        return bytes;
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " was made accessible, but cannot be read", e);
        }
    }
}
