package io.kay.simulation;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.simulation.Specimen.Colour;
import io.kay.simulation.Specimen.Deed;

/** The values of each field of a {@link Specimen}, chosen to be awkward for a hash table, and which of them are equal. */
@SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
enum Palette {

    // "Aa" and "BB" have one hashCode. The two forms of é are different texts, and so are a lone surrogate and "?".
    TEXT(n -> "user" + n + (n % 2 == 0 ? "@example.com" : "@пример.рф"), List.of("A", "a\0\0"), "", "a", "Aa", "BB",
            "a\0",
            "\u00e9", "e\u0301", "日本語", "😀", "\ud83d", "?", "x".repeat(300) + "1", "x".repeat(300) + "2", "\u0161"),
    CODE(n -> (n % 2 == 0 ? "c" : "ж") + n, List.of("twelve chars and more", "A"), "", "a", "twelve chars", "twelve",
            "a\0",
            "\u00e9", "日本語", "😀", "\u0161"),
    WHOLE(n -> n << 32, List.of(new BigDecimal("1.5"), new BigDecimal("1.00"), new BigDecimal("18446744073709551617")),
            0L, 1L, -1L, Long.MIN_VALUE, Long.MAX_VALUE, 0xFFFFFFFFL, 1L << 53, (1L << 53) + 1),
    SMALL(n -> (short) n, List.of(65_535, 65_537), (short) 0, (short) 1, (short) -1, Short.MIN_VALUE, Short.MAX_VALUE),
    TINY(n -> (byte) n, List.of(255, 257), (byte) 0, (byte) 1, (byte) -1, Byte.MIN_VALUE),
    REAL(n -> n / 10.0, List.of(1, 0.1f), 0.0, 1.0, -0.0, Double.NaN, Double.longBitsToDouble(0xFFF8000000000001L),
            Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, 0.1, -1.0),
    SINGLE(n -> n / 10f, List.of(1, 0.1), 0f, 1f, -0f, Float.NaN, Float.intBitsToFloat(0xFFC00001), 0.1f, -1f,
            Float.POSITIVE_INFINITY),
    // Up to 16 digits are in the row, and more in a tail. So equal values lie in both.
    PRICE(n -> BigDecimal.valueOf(n, 1).setScale(n % 3 == 0 ? 20 : 2), List.of(100, 1.5, new BigDecimal("1E-900")),
            Stream.of("0", "1.5", "1.50", "1.50000000000000000000", "0.00", "0E-200", "100", "1E+2", "-1.5",
                    "1234567890123456789012345.5", "1234567890123456789012345.500", "1E+130", "1000E+127",
                    "9999999999999999")
                    .map(BigDecimal::new)
                    .toArray()),
    COLOUR(n -> Colour.values()[(int) (n % 3)], List.of("GREEN"), (Object[]) Colour.values()),
    UUID(n -> new UUID(n, n), List.of(new UUID(2, 1)), new UUID(0, 0), new UUID(0, 1), new UUID(1, 0),
            new UUID(-1, -1)),
    FRIEND(n -> Id.parse("0.1." + n + ".1"), List.of(Id.parse("3.1.7.1")), Id.none(), Id.parse("0.1.7.1"),
            Id.parse("0.1.7.2"), Id.parse("1.1.7.1")),

    GRADE(n -> (int) -n, List.of(0xFFFFFFFFL, 1.5), 0, 1, -1, Integer.MIN_VALUE),
    BATCH(n -> n, List.of(-2), 0L, 1L, -1L),
    RANK(n -> -n, List.of(1.5), 0L, 1L, -1L, (long) Integer.MIN_VALUE, 0xFFFFFFFFL),
    REGION(n -> "region " + n, List.of("North"), "", "north", "south"),
    FLAG(n -> n % 2 == 0, List.of(true), false, true),
    LETTER(n -> (char) -n, List.of('A'), '\0', 'a', '\u0161', '\uffff'),
    SEEN(n -> Instant.ofEpochSecond(n / 2, n % 2), List.of(Instant.MIN), Instant.EPOCH, Instant.ofEpochSecond(0, 1),
            Instant.ofEpochSecond(1), Instant.ofEpochSecond(0, -1), Instant.MAX),
    SPAN(n -> Duration.ofMillis(-n), List.of(Duration.ofDays(1)), Duration.ZERO, Duration.ofNanos(-1),
            Duration.ofSeconds(-1)),
    DAY(LocalDate::ofEpochDay, List.of(LocalDate.MIN), LocalDate.EPOCH, LocalDate.ofEpochDay(-1), LocalDate.MAX),
    /** A component of a record. */
    SPOT_X(n -> (int) n, List.of(1.5), 0, 1, -1),
    /** The key of an address. */
    OWNER(n -> n, List.of(1.5), 0L, 1L, -1L),
    /** The instance's own key, which needs no index. Nothing writes it. */
    NAME(n -> n, List.of(1.5, new BigDecimal("2.0"), new BigDecimal("18446744073709551617")), 0L, 1L, -1L);

    static final List<Palette> OF_TRAIT = List.copyOf(EnumSet.range(TEXT, FRIEND));
    static final List<Palette> OF_LAST_BUILDS = List.copyOf(EnumSet.range(RANK, OWNER));
    static final int PICKS = 1 << Specimen.PICK_BITS;
    /** The picks below it give all instances the same value. With this one a few share it, with the next none. */
    static final int OF_FEW = PICKS - 2;

    private final String field = name().toLowerCase(Locale.ROOT).replace('_', '.');
    private final LongFunction<Object> rare;
    /** What only queries name: values that no instance has or can have, and other forms of those that some have. */
    final List<?> foreign;
    private final List<Object> common;

    Palette(LongFunction<Object> rare, List<?> foreign, Object... common) {
        this.rare = rare;
        this.foreign = foreign;
        this.common = List.of(common);
    }

    String field() {
        return field;
    }

    Object value(int pick, long serial) {
        return pick < OF_FEW ? common.get(pick % common.size()) : rare.apply(pick == OF_FEW ? serial / 5 : serial);
    }

    void write(Deed deed, long serial, Consumer<Object> setter) {
        if ((deed.fields() >> ordinal() & 1) != 0) {
            setter.accept(value(deed.pick(), serial));
        }
    }

    /** An object that equals that of another value exactly if a query takes the two for equal. */
    Object canonical(Object value) {
        return switch (value) {
            case Number number when this == REAL -> number.doubleValue() + 0.0;
            case Number number when this == SINGLE -> number.floatValue() + 0f;
            case BigDecimal decimal -> decimal.stripTrailingZeros();
            case Double real -> BigDecimal.valueOf(real).stripTrailingZeros();
            case Number whole -> BigDecimal.valueOf(whole.longValue()).stripTrailingZeros();
            case Enum<?> constant -> constant.name();
            default -> value;
        };
    }
}
