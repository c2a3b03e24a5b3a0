package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.hidden.Hidden;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.jdbc.tables.Tables;
import io.kay.value.ConvertedBy;

/** Absent values, the JDK's classes, ordinary classes and converted values in the tables. */
@Slow
class TableValuesTest extends StoreFixture {

    private static final ZonedDateTime TIME = ZonedDateTime.parse("2030-01-31T23:59:59.999999999+01:00[Europe/Rome]");

    private final String report = schema + "_report";

    public static class Guest {
        String name;
        Set<LocalTime> meals = Set.of(LocalTime.NOON);
        @Hidden String passport = "SECRET";
    }

    @ConvertedBy(Pin.class)
    public record Pin(@Hidden int digits) {
        public static int toStored(Pin pin) { return pin.digits; }

        public static Pin fromStored(int digits) { return new Pin(digits); }
    }

    @ActorType
    @SuppressWarnings({"UnusedVariable", "JavaUtilDate"}) // the tables read the fields
    public static class Stay {
        @Key private String id;
        private @Nullable Integer stars;
        private LocalDateTime arrival;
        private ZonedDateTime zoned;
        private Date seen;
        private Year built;
        private YearMonth billed;
        private MonthDay birthday;
        private Guest guest;
        private Pin pin;
        private List<Pin> pins;
        private List<Guest> guests;
        private List<Period> periods;
        private List<OffsetTime> calls;
        private List<@Nullable LocalTime> alarms;
        private List<@Nullable BigDecimal> prices;
        private List<byte[]> scans;
        private List<int[]> grid;
        private Map<DayOfWeek, @Nullable URI> menus;

        public void set(@Nullable Integer stars, ZonedDateTime zoned, Guest guest) {
            this.stars = stars;
            this.zoned = zoned;
            this.guest = guest;
        }

        public void fill() {
            zoned = TIME;
            arrival = TIME.toLocalDateTime();
            seen = new Date(0);
            built = Year.from(TIME);
            billed = YearMonth.from(TIME);
            birthday = MonthDay.from(TIME);
            pin = new Pin(4711);
            pins.add(pin);
            guests.add(new Guest());
            periods.addAll(List.of(Period.of(-1, 2, 3), Period.ofYears(Integer.MAX_VALUE)));
            calls.addAll(List.of(OffsetTime.parse("10:00-02:00"), OffsetTime.parse("20:00+18:00")));
            alarms.addAll(Arrays.asList(LocalTime.MAX, null));
            prices.addAll(Arrays.asList(null, new BigDecimal("1.50")));
            scans.add(new byte[] {1});
            grid.add(new int[] {1, 2});
            menus.put(DayOfWeek.MONDAY, null);
        }

        public void fail(Guest who, Pin code, Date on, URI none) { throw new IllegalStateException(); }
    }

    private static ActorSystemBuilder stays() {
        return tallies().actorType(Stay.class).failurePolicy(FailurePolicy.UNDO);
    }

    private Tables.Report write() {
        try (StateCopy copy = StateCopy.of(new DatabaseSource(database, settings()), temp.resolve("copies"))) {
            return Tables.write(copy, TableValuesTest::stays, database, report, "hotel");
        }
    }

    private void require(String table, String conditions) {
        conditions.lines().forEach(one -> assertThat(count(report + "." + table + " where " + one)).as(one).isOne());
    }

    @Test
    void eachValueHasItsNaturalTypeAndAnAbsentOneIsNull() {
        Actors<Stay> stays = closing(stays().commits(true).store(store()).start()).actors(Stay.class);
        stays.of("a").fill();
        stays.send("a", stay -> stay.fail(new Guest(), new Pin(4711), Date.from(Instant.EPOCH), null));
        stays.of("a").set(0, TIME, new Guest()); // when this returns, the message before it is parked

        assertThat(write()).isEqualTo(new Tables.Report(1, 1, 2));
        require("stay", """
                id = 'a' and stars = 0 and arrival::text = '2030-01-31 23:59:59.999999'
                zoned = '2030-01-31 22:59:59.999999Z' and pg_typeof(zoned) = 'timestamptz'::regtype and seen = 'epoch'
                built = 2030 and billed = date '2030-01-01' and birthday = '--01-31'
                guest_name is null and guest_meals = '["12:00"]'::jsonb and grid = '[[1, 2]]'::jsonb
                guests = '[{"name": null, "meals": ["12:00"], "passport": "******"}]' and menus = '{"MONDAY": null}'
                periods = array[interval '-10 months +3 days', null] and calls = '{10:00-02,02:00Z}'::timetz[]
                alarms = '{23:59:59.999999,NULL}'::time[] and prices = array[null, 1.50] and scans[1] = '\\x01'::bytea
                to_jsonb(stay)::text !~ 'SECRET|pin|present'
                """);
        require("kay_message", """
                content -> 'who' = '{"name": null, "meals": ["12:00"], "passport": "******"}'
                content - 'who' = '{"code": "******", "on": "1970-01-01T00:00:00Z", "none": null}'
                """);

        stays.of("a").set(null, null, null);
        write();
        require("stay", "stars is null and zoned is null and guest_meals is null");
    }
}
