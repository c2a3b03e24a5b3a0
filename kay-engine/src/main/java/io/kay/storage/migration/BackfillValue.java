package io.kay.storage.migration;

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
import java.util.Locale;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.kay.SnapshotException;
import io.kay.message.Block;
import io.kay.message.Decimals;
import io.kay.message.schema.Schema;
import io.kay.state.FieldKind;
import io.kay.state.RowAccess;
import io.kay.state.StateField;
import io.kay.state.TextBytes;

/**
 * Turns the text of a {@code @Backfill} into stored bytes. The processor checks that text too, but not in a library that
 * was compiled without it. The text of each {@link SnapshotException} is a clause that follows the name of the field.
 */
final class BackfillValue {

    private static final Pattern SIMPLE_DURATION = Pattern.compile("(-?\\d+)(ms|s|m|h|d)");

    private BackfillValue() {}

    /** The bytes of a field in a row or an element, or the content of its tail. */
    static byte[] ofField(StateField field, String text) {
        return parsed(text, field.kind().name().toLowerCase(Locale.ROOT), () -> switch (field.kind()) {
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
    static byte[] ofComponent(Schema schema, String text) {
        return parsed(text, schema.show(), () -> component(schema, text));
    }

    private static byte[] parsed(String text, String type, Supplier<byte[]> parsing) {
        try {
            return parsing.get();
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw new SnapshotException("has @Backfill(\"" + text + "\"), which does not fit its type (" + type
                    + "); correct or remove the annotation", e);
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
            case Schema.Option option -> {
                byte[] present = component(option.element(), text);
                byte[] bytes = new byte[1 + present.length];
                ByteBuffer.wrap(bytes).put((byte) 1).put(present);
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

    private static Duration duration(String text) {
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
