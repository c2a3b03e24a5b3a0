package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.row.FieldAccess;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.Tails;
import io.kay.internal.row.ValueCodec;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.Pair;

/**
 * The hashes in indexes. Values that a query takes for equal have the same one. Their key is random, and never leaves
 * the process. Any thread, except where a row is involved.
 */
public final class ValueHash {

    private static final long[] KEY = new SecureRandom().longs(2).toArray();

    /** Stripping the zeros of a decimal takes the square of its length, so only its first digits count. */
    private static final MathContext FIRST_DIGITS = new MathContext(100, RoundingMode.DOWN);
    /** No query has a number with such an exponent, and rounding one could overflow it. */
    private static final int HUGE_SCALE = 1 << 30;

    /** An absent value is stored as zero. Its own hash keeps it out of the candidates for zero. */
    private static final int ABSENT = of(-1, -1);

    private ValueHash() {}

    /** The hash of a field of a row. */
    static int ofRow(StateField field, Tails tails, MemorySegment chunk, long row) {
        if (FieldAccess.isAbsent(tails, chunk, row, field)) {
            return ABSENT;
        }
        if (field.kind() != FieldKind.STRING) {
            return of(field, Objects.requireNonNull(FieldAccess.value(tails, chunk, row, field)));
        }
        int bytes = FieldAccess.count(tails, chunk, row, field);
        return bytes == 0 ? ofText(MemorySegment.NULL, 0, 0)
                : ofText(FieldAccess.tail(tails, chunk, row, field), FieldAccess.start(tails, chunk, row, field),
                        bytes);
    }

    /** The hash of a value of a field, as a result or a checked condition has it. */
    public static int of(StateField field, @Nullable Object value) {
        return switch (value) {
            case null -> ABSENT;
            case String text when field.kind() == FieldKind.STRING -> {
                byte[] bytes = ValueCodec.TEXT.encode(text);
                yield ofText(MemorySegment.ofArray(bytes), 0, bytes.length);
            }
            case String text -> ofChars(text);
            case BigDecimal decimal when hasDecimals(field) -> ofDecimal(decimal);
            // Both zeros become one, and so do all NaNs.
            case Float _,Double _ -> of(Double.doubleToLongBits(((Number) value).doubleValue() + 0.0));
            case Number whole -> of(whole.longValue());
            case Boolean flag -> of(flag ? 1 : 0);
            case Character letter -> of(letter.charValue());
            case Id<?> id -> of(id.bits());
            case LocalDate date -> of(date.toEpochDay());
            case Instant instant -> of(instant.getEpochSecond(), instant.getNano());
            case Duration duration -> of(duration.toSeconds(), duration.toNanosPart());
            case UUID uuid -> of(uuid.getMostSignificantBits(), uuid.getLeastSignificantBits());
            case Pair<?, ?> withZone -> of(field, withZone.first());
            // An element of a list is read as results show it, but a condition has the stored value.
            default -> of(field, Form.ofJdk(value.getClass())
                    .orElseThrow(() -> new IllegalArgumentException(field.name() + " is of a kind without an index"))
                    .toStored(value));
        };
    }

    private static boolean hasDecimals(StateField field) {
        return (field.holdsPlainValues() ? field.element().getFirst() : field).kind() == FieldKind.DECIMAL;
    }

    private static SipHash begin(long word) {
        return new SipHash(KEY[0], KEY[1]).add(word);
    }

    private static int of(long word) {
        return (int) begin(word).finish();
    }

    private static int of(long high, long low) {
        return (int) begin(high).add(low).finish();
    }

    private static int ofDecimal(BigDecimal value) {
        return value.signum() == 0 || Math.abs((long) value.scale()) > HUGE_SCALE ? of(0)
                : ofChars(value.round(FIRST_DIGITS).stripTrailingZeros().toString());
    }

    private static int ofChars(String text) {
        SipHash hash = begin(text.length());
        long word = 0;
        for (int i = 0; i < text.length(); i++) {
            word = (word << Character.SIZE) | text.charAt(i);
            if ((i + 1) % (Long.BYTES / Character.BYTES) == 0) {
                hash.add(word);
            }
        }
        return (int) hash.add(word).finish();
    }

    /** A text as a tail has it, where equal texts have equal bytes. */
    private static int ofText(MemorySegment memory, long start, int bytes) {
        SipHash hash = begin(bytes);
        int at = 0;
        for (; at + Long.BYTES <= bytes; at += Long.BYTES) {
            hash.add(memory.get(RowAccess.LONG, start + at));
        }
        long rest = 0;
        for (; at < bytes; at++) {
            rest = (rest << Byte.SIZE) | Byte.toUnsignedInt(memory.get(RowAccess.BYTE, start + at));
        }
        return (int) hash.add(rest).finish();
    }
}
