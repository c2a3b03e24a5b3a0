package io.kay.query;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoField;
import java.util.IllformedLocaleException;
import java.util.UUID;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.form.Form;

/** Converts what a field is compared with. A number for a whole field becomes a long or a decimal, so that it compares exactly. */
final class Literals {

    /** Far beyond it, as in 1E999999999, arithmetic takes minutes. */
    private static final int MAX_DIGITS = 1000;

    /** {@link UUID#fromString} fills groups that are too short with zeros, so a cut UUID would be another one. */
    private static final Pattern WHOLE_UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final Instant EXAMPLE = Instant.parse("2030-01-31T12:00:00Z");

    private Literals() {}

    /** Also takes a value that is converted already, since each machine checks a condition again. */
    static Object convert(FieldPath field, Object given) {
        try {
            boolean isTime = given instanceof String && field.isShownAsItself() && !isDay(field, given);
            Object value = field.toStored(isTime ? field.parse((String) given) : given);
            Object plain = value instanceof KeyAddress<?> address ? address.key() : value;
            Object converted = converted(field, plain instanceof String text ? parsed(field, text) : plain);
            if (converted != null) {
                return converted;
            }
        } catch (IllegalArgumentException | DateTimeException _) { // its message would show the value
            throw mismatch(field);
        }
        throw mismatch(field);
    }

    /** As {@link #convert}, but a text for a class of the JDK gets its stored spelling, such as P7D for P1W. */
    static Object convertForEquality(FieldPath field, Object value) {
        Form form = field.form();
        try {
            return convert(field, form != null && form.isOfJdk() && field.isText() && value instanceof String text
                    ? form.fromStored(text)
                    : value);
        } catch (IllegalArgumentException | DateTimeException | IllformedLocaleException _) {
            throw mismatch(field);
        }
    }

    /** The key in the name of an entry. Inside quotes, a quote is written twice. */
    static String unquoted(String key) {
        return key.length() > 1 && key.startsWith("'") && key.endsWith("'")
                ? key.substring(1, key.length() - 1).replace("''", "'")
                : key;
    }

    /** Whether a value that {@link #convert} accepts names a whole day of a field of instants. */
    static boolean isDay(FieldPath field, Object value) {
        return field.storedType() == Instant.class && value instanceof String text && !text.contains("T")
                && (!field.isShownAsItself() || field.at(EXAMPLE).isSupported(ChronoField.EPOCH_DAY));
    }

    /** The last instant of a day in UTC, whose first one {@link #convert} gives; or else the instant itself. */
    static Object lastInstant(FieldPath field, Object value) {
        Instant first = (Instant) convert(field, value);
        return isDay(field, value) ? first.plus(Duration.ofDays(1).minusNanos(1)) : first;
    }

    /** As PostgreSQL does, refuses a pattern whose last backslash escapes nothing. */
    static Object pattern(FieldPath field, Object like) {
        String text = like.toString();
        int at = 0;
        while (at < text.length()) {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        if (at > text.length()) {
            throw new InvalidQueryException("The pattern for " + field.name() + " ends with a backslash, which escapes"
                    + " nothing; write two for a backslash", field.name());
        }
        return like;
    }

    static String neverNull(FieldPath field) {
        return field.name() + " is never null, as it is not @Nullable; compare it with "
                + switch (field.kind()) {
                    case BOOLEAN -> "false";
                    case CHAR -> "the character U+0000";
                    case ENUM -> "its first constant";
                    case INSTANT -> Instant.EPOCH;
                    case DURATION -> Duration.ZERO;
                    case LOCAL_DATE -> LocalDate.EPOCH;
                    case UUID -> new UUID(0, 0);
                    case TEXT, STRING -> "the empty text ''";
                    default -> "0";
                } + ", which it is until it is set";
    }

    private static Object parsed(FieldPath field, String text) {
        return switch (field.kind()) {
            case BOOLEAN -> text.matches("(?i)true|false") ? Boolean.valueOf(text) : text;
            case BYTE, SHORT, INT, LONG, DECIMAL -> new BigDecimal(text);
            case FLOAT -> Float.valueOf(text);
            case DOUBLE -> Double.valueOf(text);
            case CHAR -> text.length() == 1 ? Character.valueOf(text.charAt(0)) : text;
            case ID -> Id.parse(text);
            case INSTANT, ALARM -> Instant.parse(text.contains("T") ? text : text + "T00:00:00Z");
            case DURATION -> Duration.parse(text);
            case LOCAL_DATE -> LocalDate.parse(text);
            case UUID -> WHOLE_UUID.matcher(text).matches() ? UUID.fromString(text) : text;
            default -> text;
        };
    }

    private static @Nullable Object converted(FieldPath field, Object value) {
        if ((value instanceof Long || value instanceof Integer)
                && (field.kind() == FieldKind.LONG || field.kind() == FieldKind.INT)) {
            return ((Number) value).longValue();
        }
        return switch (field.kind()) {
            case BYTE, SHORT, INT, LONG, DECIMAL -> value instanceof Number number ? decimal(number) : null;
            case FLOAT -> value instanceof Number number ? Float.valueOf(number.floatValue()) : null;
            case DOUBLE -> value instanceof Number number ? Double.valueOf(number.doubleValue()) : null;
            case ENUM -> {
                Object name = value instanceof Enum<?> constant ? constant.name() : value;
                yield field.value().constants().contains(name) ? name : null;
            }
            default -> field.storedType().isInstance(value) ? value : null;
        };
    }

    private static @Nullable BigDecimal decimal(Number number) {
        BigDecimal exact = new BigDecimal(number.toString());
        return exact.precision() <= MAX_DIGITS && Math.abs((long) exact.scale()) <= MAX_DIGITS ? exact : null;
    }

    private static InvalidQueryException mismatch(FieldPath field) {
        Form form = field.form();
        if (form != null && form.isOfJdk() && (field.isShownAsItself() || field.isText())) {
            return new InvalidQueryException(field.name() + " is compared with a wrong value; use a "
                    + form.type().getSimpleName() + (field.isText() ? "" : ", such as " + field.at(EXAMPLE)),
                    field.name());
        }
        return new InvalidQueryException(
                field.name() + " is compared with a wrong value; use " + switch (field.kind()) {
                    case BOOLEAN -> "true or false";
                    case CHAR -> "one character, such as 'a'";
                    case ENUM -> "one of " + String.join(", ", field.value().constants());
                    case ID -> "an id, such as 0.1.17.1";
                    case INSTANT, ALARM -> "an instant with its zone, such as 2030-01-31T12:00:00Z, or a day in UTC";
                    case DURATION -> "a duration, such as PT90S";
                    case LOCAL_DATE -> "a date, such as 2030-01-31";
                    case UUID -> "a whole UUID of 36 characters, such as 123e4567-e89b-12d3-a456-426614174000";
                    case TEXT, STRING -> "a text, such as 'pear'";
                    default -> "a number of up to " + MAX_DIGITS + " digits, such as 3 or 19.99";
                }, field.name());
    }
}
