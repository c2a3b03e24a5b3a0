package io.kay.internal.message.schema;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.kay.Answer;
import io.kay.internal.row.FieldKind;

/**
 * Compares encoded messages by their values: 10.50 is 10.5, -0.0 is 0.0, and maps and sets have no order. It reads
 * them by their schema, so it runs no user code. Any thread.
 */
public final class MessageValues {

    private final ByteBuffer bytes;

    private MessageValues(byte[] payload) {
        this.bytes = ByteBuffer.wrap(payload).order(ByteOrder.nativeOrder());
    }

    /**
     * Whether two payloads of one class have equal values, and the same bytes after them.
     *
     * @param declaredSchema of the class, with the names of records that contain themselves
     */
    public static boolean areEqual(String declaredSchema, byte[] one, byte[] other) {
        if (Arrays.equals(one, other)) {
            return true;
        }
        Schema schema = SchemaParser.ofLoaded(declaredSchema);
        return DeepValues.call(() -> new MessageValues(one).all(schema).equals(new MessageValues(other).all(schema)));
    }

    /** The values of a payload as lists, maps, numbers, handles and buffers. Stored hashes of requests follow from them. */
    public static Object of(String declaredSchema, byte[] payload) {
        Schema schema = SchemaParser.ofLoaded(declaredSchema.replace(" with a key", ""));
        return DeepValues.call(() -> new MessageValues(payload).value(schema));
    }

    private List<Object> all(Schema schema) {
        return List.of(value(schema), take(bytes.remaining()));
    }

    /** The next value, as an object whose {@code equals} compares as described. */
    private Object value(Schema schema) {
        return switch (schema) {
            case Schema.Fixed fixed when fixed.kind() == FieldKind.DOUBLE -> bytes.getDouble() + 0.0; // -0.0 + 0.0 is 0.0
            case Schema.Fixed fixed when fixed.kind() == FieldKind.FLOAT -> bytes.getFloat() + 0.0f;
            case Schema.Fixed fixed when fixed.kind() == FieldKind.ANSWER ->
                Answer.ofBits(bytes.getLong(), bytes.getLong());
            case Schema.Fixed fixed -> take(fixed.bytes());
            case Schema.Enumeration _ -> bytes.getShort();
            case Schema.Text _ -> {
                int header = bytes.getInt();
                yield take((header >>> 1) << (header & 1));
            }
            case Schema.Decimal _ -> {
                int scale = bytes.getShort();
                byte[] unscaled = new byte[bytes.getInt()];
                bytes.get(unscaled);
                yield new BigDecimal(new BigInteger(unscaled), scale).stripTrailingZeros();
            }
            case Schema.Sequence sequence -> elements(sequence.element());
            case Schema.Mapping mapping -> unordered(mapping.key(), mapping.value());
            case Schema.Option option -> bytes.get() == 0 ? List.of() : List.of(value(option.element()));
            case Schema.Composite composite ->
                composite.components().stream().map(component -> value(component.schema())).toList();
            case Schema.Named(String name, Schema.Sequence(Schema element)) when name.equals("Set")
                    && !element.isEmpty() ->
                unordered(element);
            case Schema.Named named -> value(named.stored());
            case Schema.Recursion recursion -> value(recursion.record());
        };
    }

    private Object elements(Schema element) {
        int size = bytes.getInt();
        if (element.isEmpty()) {
            return take(size);
        }
        if (element instanceof Schema.Fixed fixed && fixed.kind() != FieldKind.DOUBLE
                && fixed.kind() != FieldKind.FLOAT) {
            return take(size * fixed.bytes());
        }
        List<Object> elements = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            elements.add(value(element));
        }
        return elements;
    }

    /** Counts the entries, as keys that differ in spelling are equal here. */
    private Object unordered(Schema... partsOfEntry) {
        Map<Object, Integer> entries = new HashMap<>();
        for (int left = bytes.getInt(); left > 0; left--) {
            entries.merge(Arrays.stream(partsOfEntry).map(this::value).toList(), 1, Integer::sum);
        }
        return entries;
    }

    private ByteBuffer take(int length) {
        ByteBuffer taken = bytes.slice(bytes.position(), length);
        bytes.position(bytes.position() + length);
        return taken;
    }
}
