package io.kay.internal.storage.migration;

import java.io.ByteArrayOutputStream;
import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.message.Decimals;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.TextBytes;
import io.kay.message.Block;

/**
 * Turns {@link ValueTrees} into stored bytes. The processor checks the text of a {@code @Backfill} too, but not in a
 * library that was compiled without it. The text of each {@link SnapshotException} is a clause that follows the name of
 * the field.
 */
final class BackfillValue {

    private static final Pattern SIMPLE_DURATION = Pattern.compile("(-?\\d+)(ms|s|m|h|d)");

    private BackfillValue() {}

    /** The bytes of a field in a row or an element, or the content of its tail. */
    static byte[] ofField(StateField field, @Nullable Object tree) {
        if (tree != null && field.kind() == FieldKind.BYTES) {
            byte[] bytes = ofComponent(FieldSchemas.of(field), tree);
            return field.isPacked() ? bytes : Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length);
        }
        if (!(tree instanceof String text)) {
            return new byte[0];
        }
        return parsed(text, JavaTypes.of(field), () -> switch (field.kind()) {
            case STRING -> TextBytes.encode(text);
            case DECIMAL -> TextBytes.encode(new BigDecimal(text).toString());
            case ENUM -> constant(field.constants(), text);
            case TEXT -> {
                byte[] bytes = new byte[field.size()];
                RowAccess.setText(MemorySegment.ofArray(bytes), 0, text, (bytes.length - Integer.BYTES) / 2,
                        field.name());
                yield bytes;
            }
            default -> fixed(field.kind(), text);
        });
    }

    /** The bytes of a component in a message. */
    static byte[] ofComponent(Schema schema, @Nullable Object tree) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        write(schema, tree, out);
        return out.toByteArray();
    }

    private static void write(Schema schema, @Nullable Object tree, ByteArrayOutputStream out) {
        switch (schema) {
            case Schema.Named named -> write(named.stored(), tree, out);
            case Schema.Option option -> {
                out.write(tree == null ? 0 : 1);
                if (tree != null) {
                    write(option.element(), tree, out);
                }
            }
            case Schema _ when tree instanceof String text ->
                out.writeBytes(parsed(text, JavaTypes.of(schema), () -> component(schema, text)));
            case Schema.Recursion recursion -> write(recursion.record(), tree, out);
            case Schema.Composite whole ->
                whole.components().forEach(part -> write(part.schema(), ValueTrees.part(tree, part.name()), out));
            case Schema.Sequence(Schema element) -> counted(tree, out).forEach(each -> {
                write(element, each, out);
                out.writeBytes(new byte[element.isEmpty() ? 1 : 0]);
            });
            case Schema.Mapping mapping -> counted(tree, out).forEach(entry -> {
                write(mapping.key(), ValueTrees.elements(entry).getFirst(), out);
                write(mapping.value(), ValueTrees.elements(entry).getLast(), out);
            });
            case Schema.Fixed fixed when tree instanceof HandleBits(long first, long second) -> out.write(
                    MemorySegment.ofArray(new long[] {first, second}).toArray(RowAccess.BYTE), 0, fixed.bytes());
            case Schema.Fixed fixed -> out.writeBytes(new byte[fixed.bytes()]);
            case Schema.Enumeration _ -> out.writeBytes(new byte[Short.BYTES]);
            case Schema.Text _ -> write(schema, "", out);
            case Schema.Decimal _ -> write(schema, "0", out);
        }
    }

    /** Writes the size of a collection, and returns its elements. */
    private static List<?> counted(@Nullable Object tree, ByteArrayOutputStream out) {
        List<?> elements = ValueTrees.elements(tree);
        out.writeBytes(fixed(FieldKind.INT, Integer.toString(elements.size())));
        return elements;
    }

    static String misfit(String text, String type) {
        return "has @Backfill(\"" + text + "\"), which does not fit its type (" + type
                + "); correct or remove the annotation";
    }

    private static byte[] parsed(String text, String type, Supplier<byte[]> parsing) {
        try {
            return parsing.get();
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw new SnapshotException(misfit(text, type), e);
        }
    }

    private static byte[] component(Schema schema, String text) {
        return switch (schema) {
            case Schema.Fixed fixed -> fixed(fixed.kind(), text);
            case Schema.Enumeration enumeration -> constant(enumeration.constants(), text);
            case Schema.Text _ -> {
                byte[] bytes = new byte[Block.stringBound(text)];
                Block block = new Block(MemorySegment.ofArray(bytes));
                block.putString(text);
                yield Arrays.copyOf(bytes, block.cursor());
            }
            case Schema.Decimal _ -> {
                BigDecimal number = new BigDecimal(text);
                byte[] bytes = new byte[Decimals.bound(number, text)];
                Decimals.put(new Block(MemorySegment.ofArray(bytes)), number);
                yield bytes;
            }
            default -> throw new IllegalArgumentException(schema.show());
        };
    }

    private static byte[] constant(List<String> constants, String text) {
        require(constants.contains(text));
        byte[] bytes = new byte[Short.BYTES];
        MemorySegment.ofArray(bytes).set(RowAccess.SHORT, 0, (short) constants.indexOf(text));
        return bytes;
    }

    private static byte[] fixed(FieldKind kind, String text) {
        byte[] bytes = new byte[kind.size()];
        ByteBuffer out = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
        switch (kind) {
            case BOOLEAN -> {
                require(text.equals("true") || text.equals("false"));
                out.put((byte) (text.equals("true") ? 1 : 0));
            }
            case CHAR -> {
                require(text.length() == 1);
                out.putChar(text.charAt(0));
            }
            case BYTE -> out.put(Byte.parseByte(text));
            case SHORT -> out.putShort(Short.parseShort(text));
            case INT -> out.putInt(Integer.parseInt(text));
            case LONG -> out.putLong(Long.parseLong(text));
            case FLOAT -> out.putFloat(Float.parseFloat(text));
            case DOUBLE -> out.putDouble(Double.parseDouble(text));
            case LOCAL_DATE -> out.putLong(LocalDate.parse(text).toEpochDay());
            case INSTANT -> {
                Instant instant = Instant.parse(text);
                out.putLong(instant.getEpochSecond()).putInt(instant.getNano());
            }
            case DURATION -> {
                Duration duration = duration(text);
                out.putLong(duration.getSeconds()).putInt(duration.getNano());
            }
            case UUID -> {
                UUID uuid = UUID.fromString(text);
                require(uuid.toString().equalsIgnoreCase(text)); // fromString pads one that was cut
                out.putLong(uuid.getMostSignificantBits()).putLong(uuid.getLeastSignificantBits());
            }
            default -> require(false);
        }
        return bytes;
    }

    static Duration duration(String text) {
        Matcher simple = SIMPLE_DURATION.matcher(text);
        return !simple.matches() ? Duration.parse(text)
                : Duration.of(Long.parseLong(simple.group(1)), switch (simple.group(2)) {
                    case "ms" -> ChronoUnit.MILLIS;
                    case "s" -> ChronoUnit.SECONDS;
                    case "m" -> ChronoUnit.MINUTES;
                    case "h" -> ChronoUnit.HOURS;
                    default -> ChronoUnit.DAYS;
                });
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw new IllegalArgumentException();
        }
    }
}
