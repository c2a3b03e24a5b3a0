package io.kay.reactive;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;

/** A watched query records its result for all viewers, and that must change no value. */
@Slow
class WatchedValuesTest {

    record Point(double x, float y) {}

    record Everything(ZonedDateTime time, ZoneId zone, YearMonth month, Locale locale, DayOfWeek day, BigDecimal price,
            Duration length, Point point, Optional<String> note, Set<String> tags, Map<String, Point> places) {}

    @ActorType
    static class Sample {
        @Key private int number;
        private ZonedDateTime time = ZonedDateTime.parse("2030-01-31T12:00+01:00[Europe/Berlin]");
        private ZoneId zone = ZoneId.of("Asia/Tokyo");
        private YearMonth month = YearMonth.of(2030, 1);
        private Locale locale = Locale.GERMANY;
        private DayOfWeek day = DayOfWeek.FRIDAY;
        private BigDecimal price = new BigDecimal("1.50");
        private Duration length = Duration.ofMillis(1500);
        private Point point = new Point(1.5, Float.NaN);
        private Optional<String> note = Optional.empty();
        private Set<String> tags;
        private Map<String, Point> places;
        private Instant[] times = {Instant.EPOCH};

        public void fill() {
            tags.add("new");
            places.put("home", point);
        }
    }

    private final ActorTestKit kit = ActorTestKit.of(Sample.class).inOrder();
    private final Disposable.Composite viewers = Disposables.composite();

    @AfterEach
    void close() {
        viewers.dispose();
        kit.close();
    }

    private <R> R first(Flux<R> results) {
        List<R> seen = new ArrayList<>();
        viewers.add(results.subscribe(seen::add));
        kit.run();
        assertThat(seen).hasSize(1);
        return seen.getFirst();
    }

    @Test
    void valuesOfAllKindsAreAsInAQuery() {
        @SuppressWarnings("ArrayRecordComponent") // what is tested
        record Times(Instant[] times) {}
        kit.actors(Sample.class).of(1).fill();
        Query<Sample> samples = Query.from(kit.actors(Sample.class));
        LiveQuery<Sample> live = new ReactiveActorSystem(kit.system()).watchQuery(samples, Duration.ofHours(1));
        List<String> by = List.of("time", "zone", "month", "locale", "day", "price", "note", "tags.value");
        List<String> of = List.of("time", "month", "day", "price", "length", "point.x");

        assertThat(first(live.list(Everything.class))).isEqualTo(samples.list(Everything.class).join());
        assertThat(first(live.groups(by, of))).isEqualTo(samples.groups(by, of).join());
        assertThat(first(live.list(Times.class)).getFirst().times()).containsExactly(Instant.EPOCH)
                .isNotSameAs(first(live.list(Times.class)).getFirst().times());
    }
}
