package io.kay.internal.transaction.rule;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.extension.Spelling;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;

/**
 * One stored value within a {@link UniqueRule}: a field, or a component of one. Claims are digests of its texts,
 * so those must never change.
 *
 * @param member the name in the annotation that it belongs to
 * @param field loses its form, so that it is read as it is stored
 * @param spelling null unless it is a text that people type; the key in an address is compared as keys are
 * @param ofKey whether it is part of the instance's key, which no handler sets
 */
public record UniquePart(String member, StateField field, @Nullable Spelling spelling, boolean ofKey) {

    public UniquePart {
        field = new StateField(field.name(), field.kind(), field.offset(), field.size(), field.constants(),
                field.elementBytes(), field.element(), field.formerly(), field.inRow(), null, field.presentAt(), null);
    }

    /** Says how its values become claims. Stored instances claim anew when that changes. */
    String signature() {
        String kind = switch (field.kind()) {
            case BYTE, SHORT, INT, LONG, FLOAT, DOUBLE, DECIMAL -> "number";
            case TEXT, STRING -> spelling == null ? "code" : "text";
            case ENUM -> field.mayBeAbsent() ? "enum" : "enum from " + field.constants().stream().limit(1).toList();
            default -> field.kind().name().toLowerCase(Locale.ROOT);
        };
        return field.name() + " " + kind + (ofKey ? " of key" : field.mayBeAbsent() ? " or null" : "");
    }

    /** The text that all equal values have; empty for null and for blanks. A number keeps it when its type is widened. */
    String text(@Nullable Object value) {
        return switch (value) {
            case null -> "";
            case String text -> spelling == null ? text : spelling.canonical(text);
            case BigDecimal number -> number.stripTrailingZeros().toString();
            case Float number -> text(number.doubleValue());
            case Double number -> Double.isFinite(number) ? text(new BigDecimal(number)) : number.toString();
            case Number whole -> text(BigDecimal.valueOf(whole.longValue()));
            case Character letter -> Integer.toString(letter);
            case Boolean truth -> truth ? "1" : "0";
            case Instant time -> seconds(time.getEpochSecond(), time.getNano());
            case Duration time -> seconds(time.toSeconds(), time.toNanosPart());
            case LocalDate date -> Long.toString(date.toEpochDay());
            case Id<?> id -> id.isNone() ? "" : Long.toString(id.bits());
            case UUID uuid -> uuid.equals(new UUID(0, 0)) ? "" : uuid.toString();
            case byte[] bytes -> HexFormat.of().formatHex(bytes);
            default -> throw new IllegalArgumentException(field.name() + " stores no " + value.getClass().getName());
        };
    }

    private static String seconds(long whole, int nanos) {
        return nanos == 0 ? Long.toString(whole) : whole + "+" + nanos;
    }

    /** Whether a {@link #text} differs from what the part has at birth. */
    boolean isSet(String text) {
        return !ofKey && !text.isEmpty() && (field.mayBeAbsent() || switch (field.kind()) {
            case TEXT, STRING -> true;
            case ENUM -> !text.equals(field.constants().getFirst());
            default -> !text.equals("0");
        });
    }

    /** Whether a handler can change it without writing to a tail. */
    public boolean changesInRow() {
        return field.kind() != FieldKind.STRING || field.mayBeAbsent();
    }

    /** Compares its bytes in two copies of a row. */
    public boolean differs(byte[] before, byte[] after) {
        int end = field.offset() + field.size();
        return !Arrays.equals(before, field.offset(), end, after, field.offset(), end)
                || (field.mayBeAbsent() && before[field.presentAt()] != after[field.presentAt()]);
    }
}
