package io.kay.imports;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.KeyAddress;
import io.kay.imports.read.Shown;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.guard.Text;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/**
 * Shows an operator what some calls contain. All values are texts, as JavaScript would round large numbers. A hidden
 * value is masked and has no sum. One thread.
 */
final class CallSummary {

    private static final int SAMPLE_ROWS = 5;
    /** Exact for any real amount, and quick for a cell such as 1e999999. */
    private static final MathContext DIGITS = new MathContext(100);

    /** The values have the names of their columns, such as {@code price.amount}. */
    record Sample(long line, String recipient, Map<String, String> values) {}

    private final @Nullable String requestIdName;
    private final ValueType message;
    private final List<Sample> sample = new ArrayList<>();
    private final Map<String, BigDecimal> sums = new LinkedHashMap<>();
    private int count;

    CallSummary(CorrectingHandler handler) {
        this.requestIdName = handler.codec().requestIdName();
        this.message = ValueTypes.of(handler.codec().type(), handler.actors().type());
    }

    void add(PlannedCall call) {
        Map<String, Object> values = new LinkedHashMap<>();
        flatten("", message, call.message(), values);
        values.remove(requestIdName);
        values.forEach((name, value) -> {
            if (value instanceof Number number
                    && (number instanceof BigDecimal || Double.isFinite(number.doubleValue()))) {
                sums.merge(name, new BigDecimal(number.toString()), (sum, next) -> sum.add(next, DIGITS));
            }
        });
        if (count++ < SAMPLE_ROWS) {
            sample.add(new Sample(call.line(), call.shownRecipient(), texts(values)));
        }
    }

    int count() {
        return count;
    }

    List<Sample> sample() {
        return sample;
    }

    Map<String, String> sums() {
        return texts(sums);
    }

    /** An absent value has no cell, and adds nothing to a sum. A converted value counts as it is stored. */
    private static void flatten(String name, ValueType type, @Nullable Object value, Map<String, Object> into) {
        if (value == null) {
            return;
        }
        switch (type) {
            case ValueType.Option option -> flatten(name, option.element(), option.unwrap(value), into);
            case ValueType.Converted _ when HiddenComponents.mayHide(type.type()) ->
                into.put(name, HiddenComponents.MASK);
            case ValueType.Converted converted when !converted.form().isShownAsItself() ->
                flatten(name, converted.stored(), converted.form().toStored(value), into);
            case ValueType.Composite composite -> {
                for (ValueType.Component component : composite.components()) {
                    String path = (name.isEmpty() ? "" : name + ".") + component.name();
                    HiddenComponents.Part part = HiddenComponents.partOf(type.type(), component.field());
                    if (part.isHidden()) {
                        into.put(path, HiddenComponents.MASK);
                    } else {
                        flatten(path, component.type(), part.of(value), into);
                    }
                }
            }
            default -> into.put(name, value instanceof KeyAddress<?> address ? address.key().toString() : value);
        }
    }

    private static Map<String, String> texts(Map<String, ?> values) {
        Map<String, String> texts = new LinkedHashMap<>();
        values.forEach((name, value) -> texts.put(name, text(value)));
        return texts;
    }

    /** A collection shows only its size, as its elements may have hidden parts. */
    private static String text(Object value) {
        return switch (value) {
            case BigDecimal number ->
                Math.abs((long) number.scale()) < DIGITS.getPrecision() ? number.toPlainString() : number.toString();
            case Collection<?> elements -> "a list of " + elements.size();
            case Map<?, ?> entries -> "a map of " + entries.size();
            default -> value.getClass().isArray() ? "a list of " + Array.getLength(value) : Shown.text(Text.of(value));
        };
    }
}
