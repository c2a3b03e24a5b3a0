package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.TimeZone;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.fixtures.Promise;
import io.kay.query.Field;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;

/** A value of the JDK comes back equal, or is refused. */
@SuppressWarnings("JavaUtilDate") // users have such fields
@Promise(page = "docs/values.md", value = "A value of the JDK comes back equal, or the call fails")
class ExactValuesTest {

    private static final Instant NOON = Instant.parse("2027-01-03T12:00:00Z");
    private static final List<Date> DATES = List.of(Date.from(NOON), Timestamp.from(NOON),
            new java.sql.Date(NOON.toEpochMilli()), new Time(NOON.toEpochMilli()));

    @ActorType
    @OnFailure(FailurePolicy.UNDO)
    public static class Meter {
        @Key private int number;
        private @Nullable Date last;
        private Set<Date> billed = new HashSet<>();
        private List<Date> readings = new ArrayList<>();

        public Date use(int place, int date) {
            Date value = (Date) DATES.get(date).clone();
            switch (place) {
                case 0 -> last = value;
                case 1 -> billed.add(value);
                case 2 -> readings.add(value);
                default -> {
                    return value;
                }
            }
            return Date.from(NOON);
        }

        public Date date(Date value) { return value; }

        public java.sql.Date day(java.sql.Date value) { return value; }

        public Timestamp stamp(Timestamp value) { return value; }

        public TimeZone zone(TimeZone value) { return value; }

        public URI uri(URI value) { return value; }
    }

    @Test
    void aSubclassOfDateIsRefusedInEachPlace() {
        try (ActorTestKit kit = ActorTestKit.of(Meter.class).inOrder().allowFailures()) {
            Meter meter = kit.actors(Meter.class).of(1);
            for (Date date : DATES.subList(1, DATES.size())) {
                String name = date.getClass().getName();
                assertThatThrownBy(() -> meter.date(date)).hasMessageContainingAll(name, "date.getTime()");
                for (int place : List.of(0, 1, 2, 3)) {
                    int index = DATES.stream().map(Object::getClass).toList().indexOf(date.getClass());
                    assertThatThrownBy(() -> meter.use(place, index), "%s at %s", name, place)
                            .hasStackTraceContaining(name + " stands where");
                }
                assertThat(meter.date(new Date(date.getTime()))).isEqualTo(Date.from(NOON));
            }
            for (int place : List.of(0, 1, 2, 3)) {
                assertThat(meter.use(place, 0)).isEqualTo(Date.from(NOON));
            }
        }
    }

    @Test
    void otherValuesThatWouldNotEqualTheirCopiesAreRefused() {
        try (ActorTestKit kit = ActorTestKit.of(Meter.class).inOrder()) {
            Meter meter = kit.actors(Meter.class).of(1);
            java.sql.Date day = java.sql.Date.valueOf(LocalDate.of(2027, 1, 3));
            URI relative = URI.create("/files/").relativize(URI.create("/files/a:b"));
            Timestamp stamp = Timestamp.from(NOON.plusNanos(1));

            assertThatThrownBy(() -> meter.day(new java.sql.Date(day.getTime() + 1)))
                    .hasMessageContaining("time of day");
            assertThatThrownBy(() -> meter.zone(new SimpleTimeZone(0, "UTC"))).hasMessageContaining("getTimeZone");
            assertThatThrownBy(() -> meter.uri(relative)).hasMessageContaining("another URI");

            assertThat(meter.day(day)).isEqualTo(day);
            assertThat(meter.stamp(stamp)).isEqualTo(stamp);
            assertThat(meter.zone(TimeZone.getTimeZone("UTC"))).isEqualTo(TimeZone.getTimeZone("UTC"));
            assertThat(meter.uri(URI.create("files/a:b"))).isEqualTo(URI.create("files/a:b"));
        }
    }

    @Test
    void aConditionComparesATimestampWithItsNanoseconds() {
        try (ActorSystem system =
                new ActorSystemBuilder().actorType(Meter.class).workers(1).askTimeout(Duration.ofMinutes(1)).start()) {
            var _ = system.actors(Meter.class).of(1).use(0, 0);
            Query<Meter> all = Query.from(system.actors(Meter.class));
            Field<Meter, Date> last = new Field<>("last", Date.class);
            Timestamp later = Timestamp.from(NOON.plusNanos(1));

            assertThat(all.where(last.is(later)).count().join()).isZero();
            assertThat(all.where(last.lessThan(later)).count().join()).isOne();
            DATES.forEach(same -> assertThat(all.where(last.is(same)).count().join()).isOne());
        }
    }
}
