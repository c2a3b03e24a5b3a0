package io.kay.query;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.api.Internal;
import io.kay.state.FieldKind;
import io.kay.state.StateField;

/**
 * What a name in a query leads to.
 *
 * @param name such as {@code position.x}, {@code lines.product}, {@code stock['pear']} or {@code size(lines)}
 * @param part what it is of the stored field
 * @param stored the field of the row
 * @param value describes one value; its offset counts from the row, or from an element's value
 * @param key that of the only entry of a map whose value it reads; else null
 */
@Internal
public record FieldPath(String name, Part part, StateField stored, StateField value, @Nullable Object key) {

    FieldPath(String name, Part part, StateField stored, StateField value) {
        this(name, part, stored, value, null);
    }

    /** What a path reads of a stored field. */
    public enum Part {
        /** The field, which is one comparable value. */
        SCALAR,
        /** The number of elements of a list or map. */
        SIZE,
        /** A list or map as a whole. */
        COLLECTION,
        /** Each key of a map. */
        KEYS,
        /** Each value of a list or map, or one component of each. */
        VALUES,
        /** A field that can only be selected: bytes, an answer handle, a companion. */
        OPAQUE
    }

    static String sizeOf(String collection) {
        return "size(" + collection + ")";
    }

    /** {@return the kind of one value} */
    public FieldKind kind() {
        return value.kind();
    }

    /** {@return whether an instance has exactly one comparable value, so that it can order and group} */
    public boolean isSingle() {
        return part == Part.SCALAR || part == Part.SIZE;
    }

    /** {@return whether it reads the elements of a list or map} */
    public boolean isOfElements() {
        return part == Part.KEYS || part == Part.VALUES;
    }

    /**
    * {@return what it reads of one element or key}
    *
    * @param element as a result has it, where a record is a map
    */
    public @Nullable Object partOf(@Nullable Object element) {
        Object found = element;
        if (element instanceof Map) {
            for (String step : value.name().split("\\.", -1)) {
                found = found instanceof Map<?, ?> record ? record.get(step) : found;
            }
        }
        return found;
    }

    /** {@return whether its values are texts} */
    public boolean isText() {
        return kind() == FieldKind.TEXT || kind() == FieldKind.STRING;
    }

    /** {@return the class of a value in a result, where an enum constant is its name} */
    public Class<?> type() {
        return switch (kind()) {
            case BOOLEAN, EXTERNAL -> Boolean.class;
            case BYTE -> Byte.class;
            case SHORT -> Short.class;
            case CHAR -> Character.class;
            case INT -> Integer.class;
            case LONG -> Long.class;
            case FLOAT -> Float.class;
            case DOUBLE -> Double.class;
            case DECIMAL -> BigDecimal.class;
            case ENUM, TEXT, STRING, ANSWER -> String.class;
            case ID -> Id.class;
            case INSTANT, ALARM -> Instant.class;
            case DURATION -> Duration.class;
            case LOCAL_DATE -> LocalDate.class;
            case UUID -> UUID.class;
            case BYTES -> byte[].class;
            case INT_LIST, LONG_LIST, DOUBLE_LIST, ID_LIST, RECORD_LIST, TEXT_LIST -> List.class;
            case LONG_MAP, ID_MAP, TEXT_MAP, LONG_TEXT_MAP, ID_TEXT_MAP -> Map.class;
        };
    }
}
