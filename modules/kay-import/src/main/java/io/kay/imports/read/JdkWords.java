package io.kay.imports.read;

import java.util.function.Function;

import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueTexts;

/**
 * Reads the classes of the JDK that have a {@link Form}. A class needs an entry here only for an example, or for other
 * spellings than that of {@link ValueTexts}.
 */
record JdkWords(Numbers numbers, Times times) {

    Shape shapeOf(Form form, boolean hidden) {
        Function<String, Object> exact = text -> ValueTexts.parse(form.type(), text);
        Function<String, Object> lenient = switch (form.name()) {
            case "LocalDateTime" -> times::local;
            case "OffsetDateTime" -> text -> times.zoned(text).toOffsetDateTime();
            case "ZonedDateTime" -> times::zoned;
            case "LocalTime" -> Times::timeOfDay;
            case "OffsetTime" -> Times::timeWithOffset;
            // pandas writes 2030.0 in a column that has missing values.
            case "Year" -> text -> exact.apply(text.endsWith(".0") ? text.substring(0, text.length() - 2) : text);
            case "Period" -> Times::period;
            case "Date", "SqlTimestamp" -> text -> form.fromStored(times.instant(text));
            case "SqlDate" -> text -> form.fromStored(times.date(text));
            case "BigInteger" -> text -> form.fromStored(Numbers.decimal(numbers.plain(text, true)));
            default -> exact;
        };
        Function<String, Object> ofDigits = Number.class.isAssignableFrom(form.type())
                ? text -> form.fromStored(Numbers.decimal(text))
                : lenient;
        Object empty = form.name().equals("URI") ? exact.apply("") : null;
        return new Shape.Word(hidden, form.type(), explaining(form, lenient), explaining(form, ofDigits), empty);
    }

    /** Returns what a cell holds, in words. */
    static String kindOf(Form form) {
        return switch (form.name()) {
            case "LocalDateTime" -> "date and time, as 2030-01-31 12:00:00";
            case "OffsetDateTime", "Date", "SqlTimestamp" -> "time, as 2030-01-31T12:00:00+01:00";
            case "ZonedDateTime" -> "time, as 2030-01-31T12:00:00+01:00[Europe/Paris]";
            case "LocalTime" -> "time of day, as 12:00:00";
            case "OffsetTime" -> "time of day, as 12:00:00+01:00";
            case "SqlDate" -> "date, as 2030-01-31";
            case "Year" -> "year, as 2030";
            case "YearMonth" -> "month, as 2030-01";
            case "MonthDay" -> "day of the year, as --01-31";
            case "Period" -> "period, as P1Y2M3D";
            case "ZoneId" -> "time zone, as Europe/Paris";
            case "ZoneOffset" -> "zone offset, as +01:00";
            case "Locale" -> "language tag, as en-US";
            case "Currency" -> "currency code, as EUR";
            case "BigInteger" -> "whole number";
            default -> form.name();
        };
    }

    /** No message of the JDK is passed on, as they quote the text, which may be hidden. */
    private static Function<String, Object> explaining(Form form, Function<String, Object> reading) {
        return text -> {
            try {
                return reading.apply(text);
            } catch (BadValue bad) {
                throw bad;
            } catch (RuntimeException _) {
                throw new BadValue("is no valid " + form.type().getSimpleName(), "write a " + kindOf(form));
            }
        };
    }
}
