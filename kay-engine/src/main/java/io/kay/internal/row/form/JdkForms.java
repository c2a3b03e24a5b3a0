package io.kay.internal.row.form;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.Date;
import java.util.Locale;
import java.util.TimeZone;

import io.kay.value.KeepsOrder;

/**
 * The converters for classes of the JDK. The processor and the engine both find one by its name: {@code Of}, then
 * {@code Sql} for {@code java.sql}, then the simple name of the class. So one more type needs only an entry here. The
 * names and the stored values are a stored format, and never change.
 */
@SuppressWarnings("JavaUtilDate") // users have such fields
public final class JdkForms {

    private JdkForms() {}

    @KeepsOrder
    public interface OfLocalDateTime {
        static Instant toStored(LocalDateTime value) { return value.toInstant(ZoneOffset.UTC); }

        static LocalDateTime fromStored(Instant stored) { return LocalDateTime.ofInstant(stored, ZoneOffset.UTC); }
    }

    @KeepsOrder
    public interface OfOffsetDateTime {
        static Pair<Instant, Integer> toStored(OffsetDateTime value) {
            return new Pair<>(value.toInstant(), value.getOffset().getTotalSeconds());
        }

        static OffsetDateTime fromStored(Pair<Instant, Integer> stored) {
            return stored.first().atOffset(ZoneOffset.ofTotalSeconds(stored.rest()));
        }
    }

    @KeepsOrder
    public interface OfZonedDateTime {
        static Pair<Instant, String> toStored(ZonedDateTime value) {
            return new Pair<>(value.toInstant(), value.getZone().getId());
        }

        static ZonedDateTime fromStored(Pair<Instant, String> stored) {
            return stored.first().atZone(ZoneId.of(stored.rest()));
        }
    }

    @KeepsOrder
    public interface OfLocalTime {
        static long toStored(LocalTime value) { return value.toNanoOfDay(); }

        static LocalTime fromStored(long stored) { return LocalTime.ofNanoOfDay(stored); }
    }

    @KeepsOrder
    public interface OfOffsetTime {
        static Pair<Instant, Integer> toStored(OffsetTime value) {
            return OfOffsetDateTime.toStored(value.atDate(LocalDate.EPOCH));
        }

        static OffsetTime fromStored(Pair<Instant, Integer> stored) {
            return OfOffsetDateTime.fromStored(stored).toOffsetTime();
        }
    }

    @KeepsOrder
    public interface OfYear {
        static int toStored(Year value) { return value.getValue(); }

        static Year fromStored(int stored) { return Year.of(stored); }
    }

    @KeepsOrder
    public interface OfYearMonth {
        static LocalDate toStored(YearMonth value) { return value.atDay(1); }

        static YearMonth fromStored(LocalDate stored) { return YearMonth.from(stored); }
    }

    @KeepsOrder
    public interface OfMonthDay {
        static int toStored(MonthDay value) { return 100 * value.getMonthValue() + value.getDayOfMonth(); }

        static MonthDay fromStored(int stored) { return MonthDay.of(stored / 100, stored % 100); }
    }

    public interface OfPeriod {
        static String toStored(Period value) { return value.toString(); }

        static Period fromStored(String stored) { return Period.parse(stored); }
    }

    @KeepsOrder
    public interface OfZoneId {
        static String toStored(ZoneId value) { return value.getId(); }

        static ZoneId fromStored(String stored) { return ZoneId.of(stored); }
    }

    public interface OfZoneOffset {
        static String toStored(ZoneOffset value) { return value.getId(); }

        static ZoneOffset fromStored(String stored) { return ZoneOffset.of(stored); }
    }

    @KeepsOrder
    public interface OfDate {
        static Instant toStored(Date value) { return exactly(Date.class, value).toInstant(); }

        static Date fromStored(Instant stored) { return Date.from(stored); }
    }

    @KeepsOrder
    public interface OfSqlTimestamp {
        static Instant toStored(java.sql.Timestamp value) {
            return exactly(java.sql.Timestamp.class, value).toInstant();
        }

        static java.sql.Timestamp fromStored(Instant stored) { return java.sql.Timestamp.from(stored); }
    }

    @KeepsOrder
    public interface OfSqlDate {
        static LocalDate toStored(java.sql.Date value) {
            LocalDate day = exactly(java.sql.Date.class, value).toLocalDate();
            // Jackson reads a day as its midnight in UTC. East of Greenwich that is the same day, so nothing is lost.
            if (value.getTime() != fromStored(day).getTime()
                    && value.getTime() != day.atStartOfDay().toInstant(ZoneOffset.UTC).toEpochMilli()) {
                throw new IllegalArgumentException("A java.sql.Date has a time of day in this JVM's zone, which would"
                        + " be cut off; pass java.sql.Date.valueOf(date.toLocalDate()), or declare a LocalDate");
            }
            return day;
        }

        static java.sql.Date fromStored(LocalDate stored) { return java.sql.Date.valueOf(stored); }
    }

    @KeepsOrder
    public interface OfLocale {
        static String toStored(Locale value) { return tagOf(value); }

        static Locale fromStored(String stored) {
            return new Locale.Builder().setLanguageTag(stored.replace('_', '-')).build();
        }
    }

    @KeepsOrder
    public interface OfCurrency {
        static String toStored(Currency value) { return value.getCurrencyCode(); }

        static Currency fromStored(String stored) { return Currency.getInstance(stored); }
    }

    @KeepsOrder
    public interface OfTimeZone {
        static String toStored(TimeZone value) { return idOf(value); }

        static TimeZone fromStored(String stored) { return timeZone(stored); }
    }

    @KeepsOrder
    public interface OfURI {
        static String toStored(URI value) { return textOf(value); }

        static URI fromStored(String stored) { return URI.create(stored); }
    }

    @KeepsOrder
    public interface OfBigInteger {
        static BigDecimal toStored(BigInteger value) { return new BigDecimal(value); }

        static BigInteger fromStored(BigDecimal stored) { return stored.toBigIntegerExact(); }
    }

    /** The instant of any date, with the nanoseconds of a {@code Timestamp}. Queries compare by it. */
    public static Instant instantOf(Date date) {
        try {
            return date.toInstant();
        } catch (UnsupportedOperationException _) { // the Date and the Time of java.sql
            return Instant.ofEpochMilli(date.getTime());
        }
    }

    /** A subclass would come back as the declared class. A {@code Timestamp} would then not even equal its copy. */
    private static <T extends Date> T exactly(Class<T> declared, T value) {
        if (value.getClass() != declared) {
            throw new IllegalArgumentException("A " + value.getClass().getName() + " stands where a "
                    + declared.getName() + " is declared, and would come back as another value; pass new "
                    + declared.getName() + "(date.getTime()), or declare an Instant, a LocalDate or a LocalTime");
        }
        return value;
    }

    /** {@code relativize} can make a path such as {@code a:b}, whose text is that of another URI. */
    private static String textOf(URI uri) {
        String text = uri.toString();
        if (!uri.isOpaque() && uri.getRawAuthority() == null && !URI.create(text).equals(uri)) {
            throw new IllegalArgumentException("The text of a URI without a host would be read as another URI, so it"
                    + " cannot be stored; call normalize(), or keep the absolute URI");
        }
        return text;
    }

    private static String idOf(TimeZone zone) {
        if (!zone.equals(timeZone(zone.getID()))) {
            throw new IllegalArgumentException("The time zone " + zone.getID() + " has rules of its own, or another"
                    + " class, so it cannot be stored; get it from TimeZone.getTimeZone, and leave it unchanged");
        }
        return zone.getID();
    }

    /** The JDK silently gives GMT for an id that it does not know. */
    private static TimeZone timeZone(String id) {
        TimeZone zone = TimeZone.getTimeZone(id);
        if (zone.getID().equals("GMT") && !id.equals("GMT")) {
            throw new IllegalArgumentException("No time zone has the id " + id + "; use one such as Europe/Paris");
        }
        return zone;
    }

    /** A language tag silently leaves out what is ill-formed, such as the language of {@code Locale.of("en_US")}. */
    private static String tagOf(Locale locale) {
        String tag = locale.toLanguageTag();
        if (!Locale.forLanguageTag(tag).equals(locale)) {
            throw new IllegalArgumentException("The locale " + locale + " has no language tag, so it cannot be stored;"
                    + " make it by Locale.forLanguageTag, or give Locale.of the language and the country apart");
        }
        return tag;
    }
}
