package io.kay.internal.query.filter;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.ValueOrder;
import io.kay.internal.row.StateField;
import io.kay.query.FieldPath;
import io.kay.query.Operator;

/** Compares a value that is stored as its text, and so has to be parsed: a decimal in an element, or a key of a map. */
final class ParsingFilter extends ValueFilter<ParsingFilter.Constant> {

    record Constant(StateField field, @Nullable Object value) implements Comparable<Constant> {
        @Override
        public int compareTo(Constant other) {
            return ValueOrder.compare(field, value, other.value);
        }
    }

    private final FieldPath field;
    private final TextView text;

    private ParsingFilter(FieldPath field, TextView text, Operator operator, List<? extends @Nullable Object> values) {
        super(operator, values.stream().map(value -> new Constant(field.value(), value)));
        this.field = field;
        this.text = text;
    }

    /** Equality needs no parsing if each value has only one text. */
    static Filter of(FieldPath field, TextView text, Operator operator, List<? extends @Nullable Object> values) {
        return operator == Operator.IN && field.form() == null && !Number.class.isAssignableFrom(field.type())
                ? new TextFilter(text, operator, values.stream().map(Objects::toString).toList())
                : new ParsingFilter(field, text, operator, values);
    }

    @Override
    int compare(Batch batch, int row, Constant constant) {
        char[] chars = new char[text.moveTo(batch, row)];
        for (int i = 0; i < chars.length; i++) {
            chars[i] = text.charAt(i);
        }
        return ValueOrder.compare(field.value(), field.toStored(field.parse(new String(chars))), constant.value);
    }
}
