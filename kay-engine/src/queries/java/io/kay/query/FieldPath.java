package io.kay.query;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAccessor;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.api.Internal;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.form.ConverterTrial;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.JdkForms;
import io.kay.internal.row.form.Pair;
import io.kay.internal.row.form.ValueTexts;

/**
 * What a name in a query leads to.
 *
 * @param name such as {@code position.x}, {@code lines.product}, {@code stock['pear']} or {@code size(lines)}
 * @param part what it is of the stored field
 * @param stored the field of the row
 * @param value describes one value; its offset counts from the row, or from an element's value
 * @param key that of the only entry of a map whose value it reads; else null
 * @param form the converter of the value; null if it is stored as itself
 */
@Internal
public record FieldPath(String name, Part part, StateField stored, StateField value, @Nullable Object key,
        @Nullable Form form) {

    FieldPath(String name, Part part, StateField stored, StateField value) {
        this(name, part, stored, value, null, null);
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
        /** A field that can only be selected: bytes, an answer handle, a companion, a packed value. */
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
        if (part == Part.KEYS) {
            return isStoredAsText() && element instanceof String text ? parse(text) : element;
        }
        Object found = element;
        String inside = value.isFlag() ? value.subject() : value.name();
        if (element instanceof Map && !inside.equals(StateField.PLAIN)) {
            for (String step : inside.split("\\.", -1)) {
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
        return form != null && form.isShownAsItself() ? form.type() : storedType();
    }

    Class<?> storedType() {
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

    /** {@return whether it is nullable, or lies in a value that is} */
    public boolean mayBeAbsent() {
        return value.mayBeAbsent();
    }

    /** {@return whether it stands for a nullable record or class, whose parts have paths of their own} */
    public boolean isWhole() {
        return part != Part.SCALAR && value.isFlag();
    }

    /** {@return whether results have a class of {@code java.time} in place of the stored value} */
    public boolean isShownAsItself() {
        return form != null && form.isShownAsItself();
    }

    /** {@return whether it is stored as its text without being one, as decimals in elements and some keys are} */
    public boolean isStoredAsText() {
        return part == Part.KEYS ? stored.kind() == FieldKind.TEXT_MAP && !isText()
                : part == Part.VALUES && kind() == FieldKind.DECIMAL;
    }

    /**
     * {@return the value with a text, as a result has it}
     *
     * @param text as it is stored
     */
    public Object parse(String text) {
        return kind() == FieldKind.DECIMAL ? RowAccess.decimal(text) : ValueTexts.parse(type(), text);
    }

    /**
     * {@return the stored value by which a value compares}
     *
     * @param given of the declared class; any other is returned as it is
     */
    public Object toStored(Object given) {
        if (form != null && form.isOfJdk() && form.type() == Date.class && given instanceof Date date) {
            return JdkForms.instantOf(date);
        }
        Object converted = form != null && form.type().isInstance(given)
                ? ConverterTrial.toCompare(form, given, "a condition on " + name)
                : given;
        return converted instanceof Pair<?, ?> pair ? pair.first() : converted;
    }

    /**
     * {@return the value that a field of times has at an instant, in UTC}
     *
     * @param time any instant
     */
    public TemporalAccessor at(Instant time) {
        try {
            return (TemporalAccessor) type().getMethod("from", TemporalAccessor.class)
                    .invoke(null, time.atZone(ZoneOffset.UTC));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(name + " is no point in time", e);
        }
    }

    /**
     * Checks that the order of the stored values is that of the declared ones.
     *
     * @throws InvalidQueryException if it is not
     */
    public void requireOrder() {
        if (isWhole()) {
            throw new InvalidQueryException(name + " has several parts, and no order; use one of its parts", name);
        }
        if (form != null && !form.keepsOrder()) {
            throw new InvalidQueryException(name + " is a " + form.type().getSimpleName() + ", which has no order in"
                    + " queries; compare it by = or in" + (form.isOfJdk() ? ""
                            : ", or put @KeepsOrder on its converter if the stored values have the same order"),
                    name);
        }
    }
}
