package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Map;

import io.kay.SnapshotException;
import io.kay.internal.message.Decimals;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.ValueCodec;
import io.kay.message.Block;

/**
 * Reads, converts and writes values without parts. Such a value is a leaf of the {@link ValueTrees}: its text, which for
 * a constant is its name, or {@link HandleBits}. The schemas here have neither a form nor an option. Any thread.
 */
final class Scalars {

    private Scalars() {}

    /** Reads the value at the cursor of a block. */
    static Object read(Schema schema, Block block) {
        return switch (schema) {
            case Schema.Fixed fixed -> {
                byte[] bytes = new byte[fixed.bytes()];
                for (int i = 0; i < bytes.length; i++) {
                    bytes[i] = block.nextByte();
                }
                yield fixed(fixed.kind(), bytes);
            }
            case Schema.Text _ -> block.nextString();
            case Schema.Decimal _ -> Decimals.next(block).toString();
            case Schema.Enumeration all -> all.constants().get(Short.toUnsignedInt(block.nextShort()));
            default -> throw new IllegalArgumentException(schema.show() + " has parts");
        };
    }

    /** Reads the value of a field, as {@link FieldBytes#get} gives it. */
    static Object read(StateField field, byte[] bytes) {
        return switch (field.kind()) {
            case TEXT -> RowAccess.getText(MemorySegment.ofArray(bytes), 0);
            case STRING -> ValueCodec.TEXT.decode(bytes);
            case DECIMAL -> bytes.length == 0 ? "0" : ValueCodec.TEXT.decode(bytes);
            case ENUM ->
                field.constants().get(Short.toUnsignedInt(MemorySegment.ofArray(bytes).get(RowAccess.SHORT, 0)));
            default -> fixed(field.kind(), bytes);
        };
    }

    private static Object fixed(FieldKind kind, byte[] bytes) {
        if (kind != FieldKind.ID && kind != FieldKind.ANSWER) {
            return StateReader.fixed(kind, bytes).toString();
        }
        MemorySegment bits = MemorySegment.ofArray(Arrays.copyOf(bytes, 2 * Long.BYTES));
        return new HandleBits(bits.get(RowAccess.LONG, 0), bits.get(RowAccess.LONG, Long.BYTES));
    }

    /**
     * Converts a value exactly, in either direction of {@link Conversions#scalarMayBecome}. The caller renames a
     * constant first.
     *
     * @throws SnapshotException if the other type lacks the value; its text follows the name of the value, and quotes
     *     only a constant
     */
    static Object convert(Object value, Schema from, Schema to) {
        if (to instanceof Schema.Enumeration all && !all.constants().contains(value)) {
            throw new SnapshotException(from instanceof Schema.Enumeration ? "is " + value
                    + ", which is no longer a constant. If it was renamed, give its successor @Formerly(\"" + value
                    + "\"); otherwise restore it"
                    : value.equals("") ? "is an empty text. Give @Formerly(\"\") to the constant that it shall become"
                            : "is a text that is none of " + all.constants()
                                    + ". Add that constant, or name the text in the @Formerly of one");
        } else if (to instanceof Schema.Enumeration || to instanceof Schema.Text || from.equals(to)) {
            return value;
        }
        try {
            return number((String) value, kind(from), kind(to));
        } catch (ArithmeticException | NumberFormatException _) {
            throw new SnapshotException("has a value that does not fit " + JavaTypes.of(to));
        }
    }

    private static FieldKind kind(Schema number) {
        return number instanceof Schema.Fixed fixed ? fixed.kind() : FieldKind.DECIMAL;
    }

    private static String number(String text, FieldKind from, FieldKind to) {
        double real = from == FieldKind.FLOAT ? Float.parseFloat(text) : Double.parseDouble(text);
        return switch (to) {
            case BYTE -> Byte.toString(new BigDecimal(text).byteValueExact());
            case SHORT -> Short.toString(new BigDecimal(text).shortValueExact());
            case INT -> Integer.toString(new BigDecimal(text).intValueExact());
            case LONG -> Long.toString(new BigDecimal(text).longValueExact());
            case DOUBLE -> Double.toString(real);
            case FLOAT -> {
                if (Double.compare((float) real, real) != 0) {
                    throw new ArithmeticException();
                }
                yield Float.toString((float) real);
            }
            default -> text;
        };
    }

    /** Converts a stored value that has a name in errors, and renames it if it is a former constant. */
    static Object convert(String name, Object value, Schema from, Schema to, Map<String, String> renamed) {
        try {
            return convert(value instanceof String text ? renamed.getOrDefault(text, text) : value, from, to);
        } catch (SnapshotException e) {
            throw new SnapshotException(name + " " + e.getMessage());
        }
    }

    /** The bytes of a value in a message. */
    static byte[] encode(Schema schema, Object value) {
        return BackfillValue.ofComponent(schema, value);
    }
}
