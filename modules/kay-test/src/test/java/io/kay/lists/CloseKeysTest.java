package io.kay.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Id;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.fixtures.Slow;
import io.kay.index.OrderedIndex;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;

/** A list compares eight bytes of each key first. Its order is exact also where different keys share these. */
@Slow
class CloseKeysTest {

    private static final int SAMPLES = 240;
    private static final List<@Nullable Long> COUNTS =
            Arrays.asList(Long.MIN_VALUE, Long.MIN_VALUE + 1, -1L, 0L, Long.MAX_VALUE - 1, Long.MAX_VALUE, null);

    @ActorType(partitions = 8)
    public static class Sample {

        @OrderedIndex private String name = "";
        @OrderedIndex private Instant seen = Instant.EPOCH;
        @OrderedIndex private BigDecimal price = BigDecimal.ZERO;
        @OrderedIndex private @Nullable Long count;
        @OrderedIndex(by = "name") private int shelf;
        private String label = "";

        @Spawn
        public void take(int number) {
            name = nameOf(number);
            seen = seenOf(number);
            price = priceOf(number);
            count = countOf(number);
            label = name;
        }
    }

    @AutoClose private static final ActorTestKit KIT = ActorTestKit.of(Sample.class).inOrder();
    private static final List<Id<Sample>> IDS = IntStream.range(0, SAMPLES)
            .mapToObj(number -> KIT.system().actors(Sample.class).create(sample -> sample.take(number)))
            .toList();

    private final Query<Sample> all = Query.from(KIT.system().actors(Sample.class));

    static String nameOf(int number) {
        return List.of("", "the same beginning ", "ÿ", "ж", "日本").get(number % 5) + number % 37;
    }

    static Instant seenOf(int number) {
        return Instant.ofEpochSecond((number % 3 - 1) * 20_000_000_000L, number % 41);
    }

    static BigDecimal priceOf(int number) {
        return BigDecimal.valueOf(number % 3 - 1).add(BigDecimal.valueOf(number % 43, 30));
    }

    static @Nullable Long countOf(int number) {
        return COUNTS.get(number % COUNTS.size());
    }

    private static Comparator<Integer> by(String field) {
        return switch (field) {
            case "seen" -> Comparator.comparing(CloseKeysTest::seenOf);
            case "price" -> Comparator.comparing(CloseKeysTest::priceOf);
            case "count" -> Comparator.comparing(CloseKeysTest::countOf, Comparator.nullsLast(Long::compare));
            default -> Comparator.comparing(CloseKeysTest::nameOf);
        };
    }

    private static List<Id<Sample>> sorted(Comparator<Integer> order) {
        return IntStream.range(0, SAMPLES)
                .boxed()
                .sorted(order.thenComparing(number -> IDS.get(number).bits()))
                .map(IDS::get)
                .toList();
    }

    /** The label has no index, and the shelf has one with groups. */
    @ParameterizedTest
    @CsvSource({"name, false", "seen, false", "price, false", "count, false", "label, false", "name, true"})
    void pagesFollowTheWholeKeysAndThenTheIds(String field, boolean ofShelf) {
        Query<Sample> matches = ofShelf ? all.where(Condition.of("shelf", Operator.IN, 0)) : all;
        for (boolean descending : List.of(false, true)) {
            Query<Sample> query = matches.orderBy(new Ordering<>(field, descending));
            List<Id<Sample>> found = new ArrayList<>();
            while (found.size() < SAMPLES) {
                List<Id<Sample>> page = query.skip(found.size()).limit(20).ids().join();
                assertThat(page).hasSize(20);
                found.addAll(page);
            }

            assertThat(found).isEqualTo(sorted(descending ? by(field).reversed() : by(field)));
        }
    }

    @Test
    void aPartitionReadsNoRowThatCannotEnterTheResult() {
        for (String field : List.of("name", "seen", "price")) {
            assertThat(all.orderBy(new Ordering<>(field, true)).limit(20).explain().join().rowsRead()).as(field)
                    .isBetween(20L, 100L);
        }
    }
}
