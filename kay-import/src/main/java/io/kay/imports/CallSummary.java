package io.kay.imports;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.guard.HiddenComponents;
import io.kay.guard.Text;
import io.kay.imports.read.Shown;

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
    private final List<Sample> sample = new ArrayList<>();
    private final Map<String, BigDecimal> sums = new LinkedHashMap<>();
    private int count;

    CallSummary(CorrectingHandler handler) {
        this.requestIdName = handler.codec().requestIdName();
    }

    void add(PlannedCall call) {
        Map<String, Object> values = new LinkedHashMap<>();
        flatten("", call.message(), values);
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

    private static void flatten(String name, @Nullable Object value, Map<String, Object> into) {
        switch (value) {
            case null -> { /* An empty value has no cell. */ }
            case Optional<?> optional -> flatten(name, optional.orElse(null), into);
            case KeyAddress<?> address -> into.put(name, address.key().toString());
            case Record record when !(record instanceof Id<?>) -> {
                for (HiddenComponents.Part part : HiddenComponents.partsOf(record.getClass())) {
                    flatten((name.isEmpty() ? "" : name + ".") + part.name(),
                            part.isHidden() ? HiddenComponents.MASK : part.of(record), into);
                }
            }
            default -> into.put(name, value);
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
