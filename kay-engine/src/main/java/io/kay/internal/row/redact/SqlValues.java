package io.kay.internal.row.redact;

import java.math.BigDecimal;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Map;
import java.util.StringJoiner;

import org.jspecify.annotations.Nullable;

import io.kay.KeyAddress;
import io.kay.internal.guard.HiddenComponents;

/** Makes values of state and messages fit for a database, and counts those that it had to alter for that. One thread. */
public final class SqlValues {

    private static final int REPLACEMENT = 0xFFFD;
    // The bounds of PostgreSQL's numeric.
    private static final int MOST_PLACES = 16_383;
    private static final int MOST_WHOLE_DIGITS = 131_072;

    private long altered;

    public long altered() {
        return altered;
    }

    /** Notes that the caller has altered a value. */
    public void countAltered() {
        altered++;
    }

    /** PostgreSQL stores neither the character zero nor half of a surrogate pair. Both become U+FFFD. */
    public String text(String text) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            if (!isStorable(text.codePointAt(i))) {
                altered++;
                int[] points = text.codePoints().map(point -> isStorable(point) ? point : REPLACEMENT).toArray();
                return new String(points, 0, points.length);
            }
        }
        return text;
    }

    private static boolean isStorable(int point) {
        return point != 0 && (point < Character.MIN_SURROGATE || point > Character.MAX_SURROGATE);
    }

    public static boolean isStorable(Number number) {
        return number instanceof BigDecimal decimal
                ? decimal.scale() <= MOST_PLACES && (long) decimal.precision() - decimal.scale() <= MOST_WHOLE_DIGITS
                : Double.isFinite(number.doubleValue());
    }

    /** A value as JSON, with a mask for the hidden components of records. Ids, times and NaN are texts, and bytes are Base64. */
    public String json(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case Boolean flag -> flag.toString();
            case Number number when isStorable(number) -> number.toString();
            case Enum<?> constant -> quoted(constant.name());
            case byte[] bytes -> quoted(Base64.getEncoder().encodeToString(bytes));
            case KeyAddress<?> address -> json(address.key());
            case Collection<?> elements -> array(elements);
            case Map<?, ?> map -> object(map);
            case Record record when HiddenComponents.hasParts(record.getClass()) ->
                json(ShownRecord.of(record.getClass()).components(record));
            default -> quoted(value.toString());
        };
    }

    // Streams would take more stack than a thread has for a value with all the levels that state may have.

    private String array(Collection<?> elements) {
        StringJoiner json = new StringJoiner(",", "[", "]");
        for (Object element : elements) {
            json.add(json(element));
        }
        return json.toString();
    }

    private String object(Map<?, ?> members) {
        StringJoiner json = new StringJoiner(",", "{", "}");
        for (Map.Entry<?, ?> entry : members.entrySet()) {
            json.add(member(entry.getKey(), entry.getValue()));
        }
        return json.toString();
    }

    private String member(Object key, @Nullable Object value) {
        String name = json(key);
        return (name.startsWith("\"") ? name : quoted(name)) + ":" + json(value);
    }

    private String quoted(String raw) {
        String text = text(raw);
        StringBuilder json = new StringBuilder(text.length() + 2).append('"');
        for (int i = 0; i < text.length(); i++) {
            char sign = text.charAt(i);
            if (sign < ' ') {
                json.append("\\u").append(HexFormat.of().toHexDigits(sign));
            } else {
                json.append(sign == '"' || sign == '\\' ? "\\" : "").append(sign);
            }
        }
        return json.append('"').toString();
    }
}
