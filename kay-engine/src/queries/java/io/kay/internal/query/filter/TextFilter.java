package io.kay.internal.query.filter;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.query.Operator;

/** Compares a text char by char. */
final class TextFilter extends ValueFilter<String> {

    private final TextView text;

    TextFilter(TextView text, Operator operator, List<? extends @Nullable Object> values) {
        super(operator, values.stream().map(String.class::cast));
        this.text = text;
    }

    @Override
    int compare(Batch batch, int row, String constant) {
        int length = text.moveTo(batch, row);
        int common = Math.min(length, constant.length());
        for (int i = 0; i < common; i++) {
            int difference = text.charAt(i) - constant.charAt(i);
            if (difference != 0) {
                return difference;
            }
        }
        return length - constant.length();
    }
}
