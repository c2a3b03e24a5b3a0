package io.kay.internal.row;

/** The kinds of value a row can hold. Numbers are in native byte order and need no alignment. */
public enum FieldKind {

    BOOLEAN(1), BYTE(1), SHORT(2), CHAR(2), INT(4), LONG(8), FLOAT(4), DOUBLE(8),
    /** The ordinal of an enum constant as an unsigned short; the field lists the constants. */
    ENUM(2),
    /** The bits of an {@code Id}. */
    ID(8),
    /** An {@code Instant}: seconds since 1970 as a long, then nanoseconds as an int. */
    INSTANT(12),
    /** A {@code Duration}: seconds as a long, then nanoseconds as an int. */
    DURATION(12),
    /** A {@code LocalDate}: days since 1970 as a long. */
    LOCAL_DATE(8),
    /** A {@code UUID}: its upper and its lower half, each as a long. */
    UUID(16),
    /** An {@code Answer}: its two halves, each as a long. */
    ANSWER(16),
    /** An {@code Alarm}: microseconds since 1970 as a long, zero if it is not set. */
    ALARM(8),
    /** The length as an int, then two bytes per {@code char}, up to the field's maximum. */
    TEXT(4),
    /** A growing list of ints in a tail, like all that follow except {@link #EXTERNAL}; see {@link Tails}. */
    INT_LIST(8), LONG_LIST(8), DOUBLE_LIST(8), ID_LIST(8),
    /** A growing list of records; the field describes the record. */
    RECORD_LIST(8),
    /** Records sorted by the {@code long} stored before each. */
    LONG_MAP(8),
    /** Records sorted by the bits of the {@code Id} stored before each. */
    ID_MAP(8),
    /** Texts, or records with {@link ElementTexts}, in a {@link SlottedPage}. */
    TEXT_LIST(8),
    /** Values in a {@link SlottedPage}, sorted by a text; the field describes them. */
    TEXT_MAP(8),
    /** Values as in a {@link #TEXT_LIST}, sorted by a {@code long} or by the bits of an {@code Id}. */
    LONG_TEXT_MAP(8), ID_TEXT_MAP(8),
    /** An unbounded {@code String}. */
    STRING(8),
    /** A {@code BigDecimal}, as its text; zero if that is empty. Or one of the {@link DecimalWords}. */
    DECIMAL(8),
    /** A {@code byte[]}. */
    BYTES(8),
    /** The handle of an object on the Java heap. */
    EXTERNAL(4);

    private final int size;

    FieldKind(int size) {
        this.size = size;
    }

    /** Size of one value in a row, in bytes; for {@link #TEXT}, of an empty one. */
    public int size() {
        return size;
    }

    /** Whether values are stored in a tail, unless {@link StateField#hasTail} says otherwise. */
    public boolean hasTail() {
        return compareTo(INT_LIST) >= 0 && this != EXTERNAL;
    }

    /** The kind that this list or map would have if its elements had a fixed size. */
    public FieldKind withFixedElements() {
        return this == TEXT_LIST ? RECORD_LIST : this == LONG_TEXT_MAP ? LONG_MAP : this == ID_TEXT_MAP ? ID_MAP : this;
    }

    /** Whether the tail is a {@link SlottedPage}. */
    public boolean isSlotted() {
        return this == TEXT_LIST || this == TEXT_MAP || this == LONG_TEXT_MAP || this == ID_TEXT_MAP;
    }
}
