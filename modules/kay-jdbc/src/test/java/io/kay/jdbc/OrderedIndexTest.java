package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.index.OrderedIndex;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.Query;

/** PostgreSQL is the oracle for the orders and ranges of an index. Its collation is "C", and texts have no surrogates. */
@Slow
@Promise(page = "docs/queries.md#add-an-index", value = "Indexes serve orders and ranges as PostgreSQL does")
class OrderedIndexTest {

    @ActorType
    public static class Sample {

        @OrderedIndex private long whole;
        @OrderedIndex private double ratio;
        @OrderedIndex private BigDecimal price;
        @OrderedIndex private Instant seen;
        @OrderedIndex private String name;

        @Spawn
        public void take(long number, double real, BigDecimal decimal, Instant time, String text) {
            whole = number;
            ratio = real;
            price = decimal;
            seen = time;
            name = text;
        }
    }

    private static final List<String> FIELDS = List.of("whole", "ratio", "price", "seen", "name");
    private static final List<Map.Entry<Operator, String>> OPERATORS =
            List.of(Map.entry(Operator.LESS, "<"), Map.entry(Operator.AT_MOST, "<="),
                    Map.entry(Operator.GREATER, ">"), Map.entry(Operator.AT_LEAST, ">="), Map.entry(Operator.IN, "="),
                    Map.entry(Operator.LIKE, "like"));

    private final Random random = new Random(1);

    private Object any(Object... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Many are equal, or differ only beyond the eight bytes that an index has of them. */
    private List<Object> values() {
        long small = random.nextInt(-5, 6);
        return List.of(any(small, random.nextLong(), Long.MIN_VALUE, Long.MAX_VALUE),
                any(small / 3.0, -0.0, Double.NaN, Double.NEGATIVE_INFINITY, random.nextGaussian()),
                BigDecimal.valueOf(small, 1).add(BigDecimal.valueOf(random.nextInt(-1, 2), (Integer) any(2, 30))),
                Instant.ofEpochSecond((Long) any(small, -10_000_000_000L + small, 20_000_000_000L + small),
                        1000L * random.nextInt(3)),
                any("", "a", "B", "same beginning ", "ÿ", "é", "ж", "日本", "5%") + (String) any("", "a", "z", "Ā", "_")
                        + any("", " ", "b"));
    }

    private static Object inSql(Object value) {
        return value instanceof Instant time ? time.atOffset(ZoneOffset.UTC) : value;
    }

    @Test
    void ordersAndRangesAreThoseOfPostgres() throws SQLException {
        try (Engine system = new ActorSystemBuilder().actorType(Sample.class).partitions(2).start();
                Connection sql = Postgres.source(Postgres.port()).getConnection()) {
            sql.createStatement()
                    .execute(
                            "create temporary table sample (whole bigint, ratio float8, price numeric, seen timestamptz, name text collate \"C\", id bigint)");
            PreparedStatement insert = sql.prepareStatement("insert into sample values (?, ?, ?, ?, ?, ?)");
            for (int i = 0; i < 500; i++) {
                List<Object> row = values();
                for (int column = 0; column < row.size(); column++) {
                    insert.setObject(column + 1, inSql(row.get(column)));
                }
                insert.setLong(6,
                        system.actors(Sample.class)
                                .create(one -> one.take((Long) row.get(0), (Double) row.get(1), (BigDecimal) row.get(2),
                                        (Instant) row.get(3), (String) row.get(4)))
                                .bits());
                insert.addBatch();
            }
            insert.executeBatch();
            for (int i = 0; i < 1000; i++) {
                compare(Query.from(system.actors(Sample.class)), sql, FIELDS.get(i % FIELDS.size()));
            }
        }
    }

    private void compare(Query<Sample> all, Connection sql, String field) throws SQLException {
        Map.Entry<Operator, String> operator =
                OPERATORS.get(random.nextInt(OPERATORS.size() - (field.equals("name") ? 0 : 1)));
        Object drawn = values().get(FIELDS.indexOf(field));
        Object value = operator.getKey() == Operator.LIKE ? any(drawn, Operator.escape((String) drawn)) + "%" : drawn;
        boolean descending = random.nextBoolean();
        int limit = (Integer) any(1, 20, 300, 5000);
        String text = "select array(select id from sample where %s %s ? order by %1$s %s, id limit %d)".formatted(field,
                operator.getValue(), descending ? "desc" : "asc", limit);
        Query<Sample> query = all.where(Condition.of(field, operator.getKey(), value))
                .orderBy(new Ordering<>(field, descending))
                .limit(limit);
        try (PreparedStatement select = sql.prepareStatement(text)) {
            select.setObject(1, inSql(value));
            ResultSet expected = select.executeQuery();
            expected.next();
            assertThat(query.ids().join().stream().map(Id::bits)).as("%s with %s", text, value)
                    .isEqualTo(List.of((Long[]) expected.getArray(1).getArray()));
        }
        assertThat(query.explain().join().usedIndex() || operator.getKey() == Operator.LIKE).as(text).isTrue();
    }
}
