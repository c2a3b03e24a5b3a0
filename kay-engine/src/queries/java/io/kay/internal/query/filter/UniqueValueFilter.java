package io.kay.internal.query.filter;

import java.util.List;

import io.kay.internal.extension.Spelling;
import io.kay.query.Operator;

/** Finds the rows whose unique field has one of some values, as its rule compares them. */
final class UniqueValueFilter extends ValueFilter<String> {

    private final TextView text;
    private final Spelling spelling;

    UniqueValueFilter(TextView text, Spelling spelling, List<Object> values) {
        super(Operator.IN, values.stream().map(value -> spelling.canonical((String) value)));
        this.text = text;
        this.spelling = spelling;
    }

    @Override
    int compare(Batch batch, int row, String constant) {
        char[] value = new char[text.moveTo(batch, row)];
        for (int i = 0; i < value.length; i++) {
            value[i] = text.charAt(i);
        }
        return spelling.canonical(new String(value)).compareTo(constant);
    }
}
