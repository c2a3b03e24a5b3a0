package io.kay.jdbc.tables;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.SignStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.row.FieldForm;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.Pair;
import io.kay.internal.row.redact.SqlValues;

/** The type of each kind of field in PostgreSQL, and its values as PostgreSQL reads them. One thread. */
record Cells(SqlValues values) {

    private static final String JSON = "jsonb";
    /** By the name of a form. Any other form has the column and the value of its stored kind. */
    private static final Map<String, String> TYPES_OF_FORMS = Map.of("LocalDateTime", "timestamp", "LocalTime", "time",
            "OffsetTime", "timetz", "MonthDay", "text", "Period", "interval");
    private static final long MOST_OFFSET = Duration.ofHours(16).toSeconds() - 1;
    private static final Instant FIRST = Instant.parse("-4712-01-01T00:00:00Z");
    private static final Instant END = Instant.parse("+294277-01-01T00:00:00Z");
    private static final long MOST_SECONDS = Long.MAX_VALUE / 1_000_000 - 1;
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .appendValue(ChronoField.YEAR_OF_ERA, 4, 6, SignStyle.NOT_NEGATIVE)
            .appendPattern("-MM-dd HH:mm:ss.SSSSSS'+00'")
            .appendText(ChronoField.ERA, Map.of(0L, " BC", 1L, ""))
            .toFormatter(Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    static String typeOf(StateField field) {
        return field.kind() == FieldKind.ID ? Table.ID_TYPE : plainTypeOf(field);
    }

    private static String plainTypeOf(StateField field) {
        FieldForm form = field.form();
        return form == null ? typeOfKind(field)
                : form.isPacked() ? JSON : TYPES_OF_FORMS.getOrDefault(form.name(), typeOfKind(field));
    }

    /** Whether the elements of a list or a map are single values, as those of an SQL array are. */
    static boolean holdsScalars(StateField field) {
        return field.holdsPlainValues() && !field.element().getFirst().isPacked();
    }

    private static String typeOfKind(StateField field) {
        return switch (field.kind()) {
            case BOOLEAN, EXTERNAL -> "boolean";
            case BYTE, SHORT -> "smallint";
            case INT -> "integer";
            case LONG -> "bigint";
            case FLOAT -> "real";
            case DOUBLE -> "double precision";
            case DECIMAL -> "numeric";
            case CHAR, ENUM, ID, ANSWER, TEXT, STRING -> "text";
            case INSTANT, ALARM -> "timestamptz";
            case DURATION -> "interval";
            case LOCAL_DATE -> "date";
            case UUID -> "uuid";
            case BYTES -> "bytea";
            case INT_LIST -> "integer[]";
            case LONG_LIST -> "bigint[]";
            case DOUBLE_LIST -> "double precision[]";
            case ID_LIST -> "text[]";
            case RECORD_LIST, TEXT_LIST ->
                holdsScalars(field) ? plainTypeOf(field.element().getFirst()) + "[]" : JSON;
            case LONG_MAP, ID_MAP, TEXT_MAP, LONG_TEXT_MAP, ID_TEXT_MAP -> JSON;
        };
    }

    @Nullable
    String of(StateField field, @Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Map<?, ?> map -> values.json(map);
            case List<?> list when plainTypeOf(field).equals(JSON) -> values.json(list);
            case List<?> list -> list.stream()
                    .map(each -> element(field.holdsPlainValues() ? of(field.element().getFirst(), each) : of(each)))
                    .collect(Collectors.joining(",", "{", "}"));
            case String _ when field.kind() == FieldKind.ALARM -> null; // it is not set
            default -> field.form() instanceof FieldForms.Converted form ? converted(form, value) : of(value);
        };
    }

    private @Nullable String converted(FieldForms.Converted form, Object shown) {
        return switch (shown) {
            case LocalTime time -> time.truncatedTo(ChronoUnit.MICROS).toString();
            case OffsetTime time when Math.abs(time.getOffset().getTotalSeconds()) > MOST_OFFSET ->
                altered(converted(form, time.withOffsetSameInstant(ZoneOffset.UTC)));
            case OffsetTime time -> time.truncatedTo(ChronoUnit.MICROS).toString();
            case MonthDay day -> day.toString();
            case String text when form.name().equals("Period") -> interval(Period.parse(text));
            default -> { // a column without a time zone ignores the offset in the text of an instant
                Object stored =
                        form.ofJdk().filter(Form::isShownAsItself).map(one -> one.toStored(shown)).orElse(shown);
                yield of(stored instanceof Pair<?, ?> pair ? pair.first() : stored);
            }
        };
    }

    private static String element(@Nullable String text) {
        return text == null ? "NULL" : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    @Nullable
    String of(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case String text -> values.text(text);
            case Character sign -> sign == 0 ? null : values.text(sign.toString());
            case Id<?> id -> id.isNone() ? null : id.toString();
            case Instant time -> time(time);
            case LocalDate date -> time(date.atStartOfDay().toInstant(ZoneOffset.UTC));
            case Duration duration -> interval(duration);
            case BigDecimal number when !SqlValues.isStorable(number) -> altered(null);
            case byte[] bytes -> "\\x" + HexFormat.of().formatHex(bytes);
            default -> value.toString();
        };
    }

    private @Nullable String time(Instant time) {
        return time.isBefore(FIRST) ? altered("-infinity")
                : time.isBefore(END) ? TIME.format(time) : altered("infinity");
    }

    private @Nullable String interval(Duration duration) {
        return duration.toSeconds() > MOST_SECONDS || duration.toSeconds() < -MOST_SECONDS ? altered(null)
                : duration.truncatedTo(ChronoUnit.MICROS).toString();
    }

    private @Nullable String interval(Period period) {
        long months = period.toTotalMonths();
        return months == (int) months ? period.normalized().toString() : altered(null);
    }

    private @Nullable String altered(@Nullable String substitute) {
        values.countAltered();
        return substitute;
    }
}
