package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** A stored map finds its keys by {@code equals}, although it stores their texts. */
@Slow
@Promise(page = "docs/reference/state.md#lists-and-maps", value = "A map finds each key that it lists")
class EqualKeysTest {

    @TempDir private Path directory;

    private <A> List<String> run(Class<A> type, Consumer<A> calls) {
        try (Engine system = new ActorSystemBuilder().actorType(type)
                .workers(1)
                .partitions(1)
                .commits(true)
                .failurePolicy(FailurePolicy.UNDO)
                .askTimeout(Duration.ofMinutes(10)) // the comparison of URIs computes for long on a busy machine
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .start()) {
            calls.accept(system.actors(type).of(1L));
            return system.restoreReport();
        }
    }

    @ActorType
    static class Calendar {
        @Key private long key;
        private Map<ZonedDateTime, Integer> visits;
        private Set<ZonedDateTime> blocked;

        public int book(List<ZonedDateTime> times) {
            times.forEach(time -> visits.merge(time, 1, Integer::sum));
            blocked.addAll(times);
            return blocked.size();
        }

        public Map<ZonedDateTime, Integer> visits() { return visits; }
    }

    /** The keys of the second zone keep their texts, so the order of all changes. */
    private static List<ZonedDateTime> times(int count, ZoneId zone) {
        return IntStream.range(0, count)
                .mapToObj(i -> Instant.ofEpochSecond(1_830_000_000 + 1200L * i)
                        .atZone(i % 2 == 0 ? zone : ZoneOffset.ofHours(-8)))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 8000})
    void zonedTimesAreFoundAfterAnUpdateOfTheirRules(int count) {
        run(Calendar.class, calendar -> calendar.book(times(count, ChangingZone.at(-8))));
        assertThat(run(Calendar.class, _ -> {})).contains("Calendar: 1 instances unchanged");
        List<ZonedDateTime> same = times(count, ChangingZone.at(-7));

        run(Calendar.class, calendar -> {
            assertThat(calendar.book(same)).isEqualTo(count);
            assertThat(List.copyOf(calendar.visits().keySet())).isEqualTo(same);
            assertThat(calendar.visits().values()).containsOnly(2);
        });

        assertThat(run(Calendar.class, _ -> {})).contains("Calendar: 1 instances unchanged");
    }

    @ActorType
    static class Visitors {
        @Key private long key;
        private Map<ZoneId, Integer> byZone;
        private Map<URI, @Nullable Integer> byPage;

        public List<ZoneId> count(ZoneId zone) {
            byZone.merge(zone, 1, Integer::sum);
            return List.copyOf(byZone.keySet());
        }

        /** Returns the pages, as they are spelled. */
        public List<String> compareWithHashMap(long seed) {
            Random random = new Random(seed);
            Map<URI, @Nullable Integer> model = new HashMap<>();
            for (int i = 0; i < 5000; i++) {
                URI page = URI.create(spelling(random, "http://ab") + random.nextInt(9) + "/" + spelling(random, "c")
                        + spelling(random, "%c3".repeat(random.nextInt(3))) + "/x".repeat(random.nextInt(8)));
                Integer value = i % 7 == 0 ? null : i;
                boolean agrees = model.containsKey(page) == byPage.containsKey(page)
                        && (random.nextInt(4) == 0 ? Objects.equals(model.remove(page), byPage.remove(page))
                                : Objects.equals(model.put(page, value), byPage.put(page, value)));
                if (!agrees) {
                    return List.of("The maps differ at " + page);
                }
            }
            List<String> expected = model.keySet().stream().map(URI::toString).sorted().toList();
            List<String> stored = byPage.keySet().stream().map(URI::toString).sorted().toList();
            return stored.equals(expected) ? stored : List.of("The maps differ in their keys");
        }

        private static String spelling(Random random, String text) {
            StringBuilder mixed = new StringBuilder();
            text.chars().forEach(c -> mixed.appendCodePoint(random.nextBoolean() ? Character.toUpperCase(c) : c));
            return mixed.toString();
        }
    }

    @Test
    void regionsAndOffsetsAreListedTogether() {
        run(Visitors.class, visitors -> {
            visitors.count(ZoneId.of("Europe/Paris"));
            visitors.count(ZoneOffset.UTC);

            assertThat(visitors.count(ZoneId.of("+02:00"))).map(ZoneId::getId)
                    .containsExactly("+02:00", "Europe/Paris", "Z");
        });
    }

    @Test
    void equalUrisAreOneKeyInItsFirstSpelling() {
        run(Visitors.class, visitors -> assertThat(visitors.compareWithHashMap(7)).hasSizeGreaterThan(200));
    }
}
