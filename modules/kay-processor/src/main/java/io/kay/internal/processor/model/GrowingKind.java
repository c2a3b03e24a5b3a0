package io.kay.internal.processor.model;

import java.util.Arrays;
import java.util.Optional;

import com.palantir.javapoet.ClassName;

/** The kinds of state that lie outside the row; each constant is called as in {@code io.kay.internal.row.FieldKind}. */
public enum GrowingKind {

    INT_LIST("IntList", 8), LONG_LIST("LongList", 8), DOUBLE_LIST("DoubleList", 8), ID_LIST("IdList", 8),
    RECORD_LIST("RecordList", 8), LONG_MAP("LongMap", 8), ID_MAP("IdMap", 8), TEXT_LIST("TextList", 8),
    TEXT_MAP("TextMap", 8),
    /** What a {@code LongMap} or an {@code IdMap} of texts is stored as. */
    LONG_TEXT_MAP("LongTextMap", 8), ID_TEXT_MAP("IdTextMap", 8),
    /** A {@code byte[]}, which is replaced and not changed in place. */
    BYTES("", 8), EXTERNAL("External", 4);

    private final String simpleName;
    private final int rowBytes;

    GrowingKind(String simpleName, int rowBytes) {
        this.simpleName = simpleName;
        this.rowBytes = rowBytes;
    }

    /** The kind that a type of the user's stands for, empty if it is none. */
    public static Optional<GrowingKind> of(ClassName type) {
        return Arrays.stream(values()).filter(kind -> kind.isView() && kind.type().equals(type)).findFirst();
    }

    /** The type that the user writes. */
    private ClassName type() {
        return ClassName.get("io.kay", simpleName);
    }

    /** The class of the view. */
    public ClassName view() {
        return ClassName.get("io.kay.internal.row", "Row" + simpleName);
    }

    /** The superclass of the view of a list with a bound. */
    public ClassName boundedView() {
        return ClassName.get("io.kay.internal.row", "Bounded" + simpleName);
    }

    /** Whether it is seen through a view that changes it in place, and so has no setter. */
    public boolean isView() {
        return !simpleName.isEmpty();
    }

    /** Whether its last type argument says what it holds. */
    public boolean hasElements() {
        return this == RECORD_LIST || this == LONG_MAP || this == ID_MAP || this == TEXT_MAP;
    }

    /** The kind of such a map if its values are texts. */
    public GrowingKind ofTexts() {
        return switch (this) {
            case RECORD_LIST -> TEXT_LIST;
            case LONG_MAP -> LONG_TEXT_MAP;
            case ID_MAP -> ID_TEXT_MAP;
            default -> this;
        };
    }

    /** Bytes it takes in the row. */
    int rowBytes() {
        return rowBytes;
    }
}
