package io.kay.internal.runs;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.runs.Reading;

/** Turns the records of the {@link Protocol} into bytes and back. Each value is a tag and its content. */
final class Wire {

    private static final int NULL = 0;
    private static final int BOOLEAN = 1;
    private static final int INT = 2;
    private static final int LONG = 3;
    private static final int DOUBLE = 4;
    private static final int DECIMAL = 5;
    private static final int TEXT = 6;
    private static final int BYTES = 7;
    private static final int LIST = 8;
    /** The tag of the first of {@link #CLASSES}. */
    private static final int CLASS = 9;

    /** Bytes can make objects of no other classes than these. */
    private static final List<Class<?>> CLASSES =
            Stream.concat(Stream.of(Reading.class), Stream.of(Protocol.class.getDeclaredClasses()))
                    .sorted(Comparator.comparing(Class::getName))
                    .toList();

    private Wire() {}

    static byte[] write(Object message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            write(message, new DataOutputStream(bytes));
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("A " + message.getClass().getSimpleName() + " cannot be written", e);
        }
        return bytes.toByteArray();
    }

    private static void write(@Nullable Object value, DataOutputStream out)
            throws IOException, ReflectiveOperationException {
        switch (value) {
            case null -> out.write(NULL);
            case Boolean flag -> tag(BOOLEAN, out).writeBoolean(flag);
            case Integer number -> tag(INT, out).writeInt(number);
            case Long number -> tag(LONG, out).writeLong(number);
            case Double number -> tag(DOUBLE, out).writeDouble(number);
            case BigDecimal number -> writeBytes(number.toString().getBytes(StandardCharsets.UTF_8), tag(DECIMAL, out));
            case String text -> writeBytes(text.getBytes(StandardCharsets.UTF_8), tag(TEXT, out));
            case byte[] bytes -> writeBytes(bytes, tag(BYTES, out));
            case List<?> list -> {
                tag(LIST, out).writeInt(list.size());
                for (Object element : list) {
                    write(element, out);
                }
            }
            case Enum<?> constant -> {
                Class<?> type = constant.getDeclaringClass();
                tag(CLASS + CLASSES.indexOf(type), out).write(List.of(type.getEnumConstants()).indexOf(constant));
            }
            default -> {
                tag(CLASS + CLASSES.indexOf(value.getClass()), out);
                for (RecordComponent component : value.getClass().getRecordComponents()) {
                    write(component.getAccessor().invoke(value), out);
                }
            }
        }
    }

    private static DataOutputStream tag(int tag, DataOutputStream out) throws IOException {
        out.write(tag);
        return out;
    }

    private static void writeBytes(byte[] bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    static <T> T read(byte[] bytes, Class<T> type) {
        try {
            return type.cast(Objects.requireNonNull(read(ByteBuffer.wrap(bytes))));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("A " + type.getSimpleName() + " cannot be read", e);
        }
    }

    private static @Nullable Object read(ByteBuffer in) throws ReflectiveOperationException {
        int tag = in.get();
        return switch (tag) {
            case NULL -> null;
            case BOOLEAN -> in.get() != 0;
            case INT -> in.getInt();
            case LONG -> in.getLong();
            case DOUBLE -> in.getDouble();
            case DECIMAL -> new BigDecimal(new String(readBytes(in), StandardCharsets.UTF_8));
            case TEXT -> new String(readBytes(in), StandardCharsets.UTF_8);
            case BYTES -> readBytes(in);
            case LIST -> readAll(in.getInt(), in);
            default -> readObject(CLASSES.get(tag - CLASS), in);
        };
    }

    private static Object readObject(Class<?> type, ByteBuffer in) throws ReflectiveOperationException {
        if (type.isEnum()) {
            return type.getEnumConstants()[in.get()];
        }
        Class<?>[] components =
                Stream.of(type.getRecordComponents()).map(RecordComponent::getType).toArray(Class<?>[]::new);
        return type.getDeclaredConstructor(components).newInstance(readAll(components.length, in).toArray());
    }

    private static List<@Nullable Object> readAll(int count, ByteBuffer in) throws ReflectiveOperationException {
        List<@Nullable Object> values = new ArrayList<>();
        while (values.size() < count) {
            values.add(read(in));
        }
        return values;
    }

    private static byte[] readBytes(ByteBuffer in) {
        int length = in.getInt();
        Objects.checkFromIndexSize(0, length, in.remaining());
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
