package io.kay.internal.transaction;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.kay.query.Condition;
import io.kay.query.Group;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.Row;

/**
 * The queries of the seeded runs, each with the same result from a map. A value is a hash of all that its cell has
 * seen, so a sum tells as much as a list. Idle cells have the value 0: a query that meets them makes a long pass.
 */
enum Reading {

    COUNT_BY_SCAN, COUNT_BY_INDEX, SUM_BY_SCAN, SUM_BY_INDEX, SUM_OF_FEW_BY_INDEX, GROUPS_BY_SCAN, LIST_BY_SCAN,
    LIST_BY_KEYS, LIST_BY_UNIQUE_VALUES, LIST_BY_ONE_UNIQUE_VALUE, LIST_OF_LOGS, FIRST_IN_THE_ORDER_OF_THE_INDEX,
    PAGE_WITH_TOTAL, PAGE_AFTER_A_SKIP;

    private static final int FIRST = 3;
    private static final String NAME = "ada";
    private static final List<String> KEYS = IntStream.range(0, Script.KEYS).mapToObj(key -> "k" + key).toList();
    private static final List<String> SHOWN = List.of("key", "value", "name", "mail");

    <A> CompletableFuture<?> ask(Query<A> cells) {
        Query<A> byValue = cells.select(SHOWN).orderBy(new Ordering<>("value", true)).limit(FIRST);
        return switch (this) {
            case COUNT_BY_SCAN -> cells.count();
            case COUNT_BY_INDEX -> cells.where(Condition.of("value", Operator.LESS, 0L)).count();
            case SUM_BY_SCAN -> sum(cells);
            case SUM_BY_INDEX -> sum(cells.where(Condition.of("value", Operator.AT_LEAST, 0L)));
            case SUM_OF_FEW_BY_INDEX -> sum(cells.where(Condition.of("value", Operator.LESS, 0L)));
            case GROUPS_BY_SCAN -> cells.groups(List.of("mail", "value"), List.of())
                    .thenApply(groups -> groups.stream()
                            .collect(toMap(group -> text(group.key().getFirst()) + " " + group.key().getLast(),
                                    Group::count)));
            case LIST_BY_SCAN -> list(cells.where(Condition.of("key", Operator.LIKE, "%k%")));
            case LIST_BY_KEYS -> list(cells.withKeys(KEYS));
            case LIST_BY_UNIQUE_VALUES -> list(cells.where(
                    Condition.of("mail", Operator.IN, Script.VALUES.subList(1, Script.VALUES.size()).toArray())));
            case LIST_BY_ONE_UNIQUE_VALUE -> list(cells.where(Condition.of("name", Operator.IN, NAME)));
            case LIST_OF_LOGS -> cells.where(Condition.<A>of("log", Operator.EMPTY).not())
                    .select(List.of("log"))
                    .orderBy(new Ordering<>("key", false))
                    .list()
                    .thenApply(rows -> rows.stream().map(row -> row.get("log")).toList());
            case FIRST_IN_THE_ORDER_OF_THE_INDEX -> byValue.list().thenApply(Reading::values);
            case PAGE_WITH_TOTAL -> byValue.page().thenApply(page -> values(page.rows()) + " of " + page.total());
            case PAGE_AFTER_A_SKIP -> byValue.skip(1).limit(FIRST - 1).list().thenApply(Reading::values);
        };
    }

    /** The result for the cells that play, in the order of their keys, and a number of idle ones. */
    Object expect(Map<String, Serial.Row> rows, long idle) {
        List<Long> values = rows.values().stream().map(Serial.Row::value).toList();
        return switch (this) {
            case COUNT_BY_SCAN -> rows.size() + idle;
            case COUNT_BY_INDEX -> values.stream().filter(value -> value < 0).count();
            case SUM_BY_SCAN -> sum(values, idle);
            case SUM_BY_INDEX -> sum(values.stream().filter(value -> value >= 0).toList(), idle);
            case SUM_OF_FEW_BY_INDEX -> sum(values.stream().filter(value -> value < 0).toList(), 0);
            case GROUPS_BY_SCAN -> {
                Map<String, Long> groups =
                        rows.values().stream().collect(groupingBy(row -> row.mail() + " " + row.value(), counting()));
                groups.merge(" 0", idle, Long::sum);
                yield groups;
            }
            case LIST_BY_SCAN, LIST_BY_KEYS -> list(rows, _ -> true);
            case LIST_BY_UNIQUE_VALUES -> list(rows, row -> !row.mail().isEmpty());
            case LIST_BY_ONE_UNIQUE_VALUE -> list(rows, row -> row.name().equalsIgnoreCase(NAME));
            case LIST_OF_LOGS -> rows.values().stream().map(Serial.Row::log).filter(log -> !log.isEmpty()).toList();
            case FIRST_IN_THE_ORDER_OF_THE_INDEX -> greatest(values);
            case PAGE_WITH_TOTAL -> greatest(values) + " of " + (rows.size() + idle);
            case PAGE_AFTER_A_SKIP -> greatest(values).subList(1, FIRST);
        };
    }

    private static CompletableFuture<String> sum(Query<?> query) {
        return query.groups(List.of(), List.of("value"))
                .thenApply(all -> all.getFirst().summaries().getFirst().sum() + " of " + all.getFirst().count());
    }

    private static String sum(List<Long> values, long zeros) {
        return values.stream().map(BigDecimal::valueOf).reduce(BigDecimal.ZERO, BigDecimal::add) + " of "
                + (values.size() + zeros);
    }

    private static <A> CompletableFuture<List<String>> list(Query<A> query) {
        return query.select(SHOWN)
                .orderBy(new Ordering<>("key", false))
                .list()
                .thenApply(rows -> rows.stream().map(row -> line(SHOWN.stream().map(row::get).toList())).toList());
    }

    private static List<String> list(Map<String, Serial.Row> rows, Predicate<Serial.Row> condition) {
        return rows.keySet().stream().filter(key -> condition.test(rows.get(key))).map(key -> {
            Serial.Row row = rows.get(key);
            return line(List.of(key, row.value(), row.name(), row.mail()));
        }).toList();
    }

    private static String line(List<?> fields) {
        return String.join("/", fields.stream().map(Reading::text).toList());
    }

    private static String text(Object value) {
        return Objects.toString(value, "");
    }

    private static List<?> values(List<? extends Row<?>> rows) {
        return rows.stream().map(row -> row.get("value")).toList();
    }

    private static List<Long> greatest(List<Long> values) {
        return Stream.concat(values.stream(), Stream.generate(() -> 0L).limit(FIRST))
                .sorted(Comparator.reverseOrder())
                .limit(FIRST)
                .toList();
    }
}
