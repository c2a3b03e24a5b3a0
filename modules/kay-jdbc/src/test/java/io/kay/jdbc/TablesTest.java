package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Actors;
import io.kay.Alarm;
import io.kay.Id;
import io.kay.PanicScope;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.OnAlarm;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.hidden.Hidden;
import io.kay.internal.storage.copy.DirectorySource;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.jdbc.tables.Tables;

@Slow
@Promise(page = "docs/tables.md", value = "SQL tables equal the state")
class TablesTest extends StoreFixture {

    private static final String MARKER = "marker-4711";
    private static final String HOSTILE = "'); drop table \"order\"; --\t\\N\n\\.\r\n{a,\"b\"} NULL =1+1 😀";

    private final String report = schema + "_report";

    enum Size {
        SMALL, LARGE
    }

    public record Line(String sku, int count, @Hidden String code) {}

    public record Place(int x, @Hidden int y) {}

    @ActorType
    @SuppressWarnings("UnusedVariable") // the tables read the fields
    public static class Order {

        private Id<Order> id;
        private Alarm reminder;
        @Key private String select;
        private boolean paid;
        private byte tiny;
        private short small;
        private char sign;
        private int xmin;
        private long cents;
        private float ratio;
        private double weight;
        private BigDecimal price = BigDecimal.ZERO;
        private Size size = Size.SMALL;
        private Id<Order> other = Id.none();
        private Instant placedAt = Instant.EPOCH;
        private LocalDate day = LocalDate.EPOCH;
        private Duration delay = Duration.ZERO;
        private UUID uuid = new UUID(0, 0);
        private byte[] bytes = new byte[0];
        @MaxLength(8) private String code = "";
        private Place place = new Place(0, 0);
        private int placeX;
        private List<Integer> counts;
        @MaxLength(2) private List<Long> bounded;
        private List<Double> weights;
        private List<Id<Order>> others;
        private List<Size> sizes;
        private Set<String> tags;
        private List<Line> lines;
        private Map<String, Long> byText;
        private Map<Long, String> byNumber;
        @Hidden private String pin = "";

        public void fill() {
            paid = true;
            tiny = -128;
            small = -3;
            sign = '\\';
            xmin = Integer.MIN_VALUE;
            cents = Long.MAX_VALUE;
            ratio = 0.1f;
            weight = Double.MIN_VALUE;
            price = new BigDecimal("12345678901234567890123.4500");
            size = Size.LARGE;
            other = id;
            placedAt = Instant.parse("2030-01-31T12:00:00.123456Z");
            day = LocalDate.of(-43, 3, 15);
            delay = Duration.ofHours(-30).minusMillis(1500);
            uuid = new UUID(1, -1);
            bytes = new byte[] {0, '\\', -1};
            code = "NULL";
            place = new Place(1, 2);
            placeX = 3;
            reminder.at(Instant.parse("2100-01-01T00:00:00Z"));
            fillCollections();
        }

        private void fillCollections() {
            counts.addAll(List.of(1, -2));
            bounded.add(7L);
            weights.addAll(List.of(Double.NaN, Double.NEGATIVE_INFINITY));
            others.add(id);
            sizes.add(Size.SMALL);
            tags.addAll(List.of(HOSTILE, "", "NULL"));
            lines.add(new Line(HOSTILE, 2, MARKER));
            byText.put(HOSTILE, Long.MIN_VALUE);
            byNumber.put(5L, HOSTILE);
            pin = MARKER;
        }

        @OnAlarm("reminder")
        void remind() {}

        public void exceed() {
            placedAt = Instant.MAX;
            day = LocalDate.MIN;
            delay = Duration.ofSeconds(Long.MAX_VALUE);
            tags.add("\ud800");
        }

        public void add(long amount, @Hidden String secret) {
            cents += amount;
            if (amount == 13) {
                throw new IllegalStateException("Unlucky");
            }
        }
    }

    private static ActorSystemBuilder orders() {
        return tallies().actorType(Order.class).partitions(2);
    }

    private Actors<Order> run(ActorSystemBuilder builder) {
        return closing(builder.commits(true).store(store()).start()).actors(Order.class);
    }

    private Tables.Report write() {
        return write(new DatabaseSource(database, settings()));
    }

    private Tables.Report write(StateCopy.Source source) {
        try (StateCopy copy = StateCopy.of(source, temp.resolve("copies"))) {
            return Tables.write(copy, TablesTest::orders, database, report, "shop");
        }
    }

    private List<String> cents() {
        return sql("select sum(cents) from " + report + ".order");
    }

    @Test
    void eachKindOfFieldArrivesEqualAndNoHiddenOne() {
        Actors<Order> orders = run(orders());
        orders.of(HOSTILE).fill();
        orders.of("").add(0, "");

        assertThat(write()).isEqualTo(new Tables.Report(2, 0, 0));

        for (String condition : """
                "select" = HOSTILE and paid and tiny = -128 and small = -3 and sign = '\\' and xmin_2 = -2147483648
                cents = 9223372036854775807 and ratio = 0.1::real and weight = '4.9e-324' and size = 'LARGE' and other = instance_id
                price::text = '12345678901234567890123.4500' and uuid = '00000000-0000-0001-ffff-ffffffffffff'
                placed_at = '2030-01-31 12:00:00.123456Z' and day = '0044-03-15 BC' and delay = '-30:00:01.5' and reminder = '2100-01-01Z'
                bytes = '\\x005cff' and code = 'NULL' and place_x = 1 and place_x_2 = 3
                counts = array[1, -2] and bounded = '{7}' and weights = '{NaN,-Infinity}' and others[1] = instance_id and sizes = '{SMALL}'
                tags = array[HOSTILE, '', 'NULL'] and lines -> 0 = jsonb_build_object('sku', HOSTILE, 'count', 2, 'code', '******')
                by_text ->> HOSTILE = '-9223372036854775808' and by_number ->> '5' = HOSTILE
                "select" = '' and sign is null and other is null and reminder is null and tags = '{}' and lines = '[]' and price = 0
                """
                .lines()
                .toList()) {
            assertThat(count(report + ".order where " + condition.replace("HOSTILE", "$t$" + HOSTILE + "$t$")))
                    .as(condition)
                    .isOne();
        }
        assertThat(sql("select to_jsonb(o) from " + report + ".order o").toString()).doesNotContain(MARKER, "pin",
                "place_y");
        List<String> versions = sql("select xmin from " + report + ".order");
        write();
        assertThat(sql("select xmin from " + report + ".order")).isEqualTo(versions);
        assertThat(primaryKeys()).containsExactly("PRIMARY KEY (\"select\")", "PRIMARY KEY (instance_id)");
        assertThat(temp.resolve("copies")).isEmptyDirectory();
    }

    private List<String> primaryKeys() {
        return sql("select pg_get_constraintdef(oid) from pg_constraint where connamespace = '" + report
                + "'::regnamespace order by conname");
    }

    @Test
    void whatPostgresCannotHoldIsCountedAndCostsNoRow() {
        Actors<Order> orders = run(orders());
        orders.of("a\0").exceed();
        write();
        orders.of("a\ud800").add(1, "");

        assertThat(write()).isEqualTo(new Tables.Report(2, 0, 6));
        assertThat(count(report + ".order where placed_at = 'infinity' and day = '-infinity' and delay is null"))
                .isOne();
        assertThat(primaryKeys()).containsOnly("PRIMARY KEY (instance_id)");
    }

    @ParameterizedTest
    @EnumSource(FailurePolicy.class)
    void aFailedMessageAndThoseBehindItAreUnderWay(FailurePolicy policy) {
        Actors<Order> orders = run(orders().failurePolicy(policy).panicScope(PanicScope.INSTANCE));
        orders.of("ann").add(100, "");
        orders.of("bob").add(100, "");
        orders.send("ann", order -> order.add(13, MARKER));
        orders.send("ann", order -> order.add(1000, MARKER));
        orders.send(orders.all(), order -> order.add(10_000, MARKER));

        await().until(() -> {
            write();
            sql("set search_path = " + report);
            assertThat(sql(
                    "select sum(cents) + (select sum((content ->> 'amount')::bigint) from kay_message) from \"order\""))
                    .containsExactly("21213");
            assertThat(sql("select content from kay_message").toString()).doesNotContain(MARKER);
            return count("kay_message where failed and key = 'ann' and actor_type = 'Order' and message = 'Add'") == 1;
        });
    }

    @Test
    void readersSeeTheOldTablesOrTheNewOnesAndKeepTheirViewsAndGrants() throws SQLException {
        Order ann = run(orders()).of("ann");
        ann.add(1, "");
        write();
        sql("create view " + report + ".total as select sum(cents) from " + report + ".order; grant select on " + report
                + ".order to public");
        ann.add(1, "");
        Statement holding = closing(database.getConnection()).createStatement();
        Statement older = closing(database.getConnection()).createStatement();
        holding.execute("begin; select from " + report + ".tally");
        older.execute("begin isolation level repeatable read; select 1");

        write();

        assertThat(total(holding)).isEqualTo(2);
        assertThat(total(older)).isOne();
        assertThat(sql("select has_table_privilege('public', '" + report + ".order', 'select')")).containsExactly("t");
        assertThat(count("pg_tables where schemaname = '" + report + "'")).isEqualTo(4);
    }

    private long total(Statement reader) throws SQLException {
        ResultSet row = reader.executeQuery("select * from " + report + ".total");
        row.next();
        return row.getLong(1);
    }

    @Test
    void nothingOfOthersIsReplaced() {
        assertThatThrownBy(this::write).hasMessageContaining("has no state");
        run(orders()).of("ann").add(1, "");
        sql("create schema " + report + "; create table " + report + ".order as select 77 as cents");

        assertThatThrownBy(this::write).hasMessageContainingAll("\"order\" exists", "kay.tables.schema");
        assertThat(cents()).containsExactly("77");

        sql("drop table " + report + ".order");
        write();
        sql("create materialized view " + report + ".kept as select cents from " + report + ".order");
        write();
        assertThat(count(report + ".kept")).isOne();
        assertThat(cents()).containsExactly("1");
    }

    @Test
    void aStandbyIsReadAndTheOwnerGoesOn() {
        Order ann = run(orders()).of("ann");
        ann.add(5, "");
        int standby = Postgres.startLaggingStandby();
        try {
            ann.add(1, "");
            write(new DatabaseSource(Postgres.source(standby), settings()));
        } finally {
            Postgres.removeStandby();
        }
        assertThat(cents()).containsExactly("5");
    }

    @Test
    void aDirectoryIsReadWhileItsOwnerWritesAndIsNotChanged() throws IOException {
        Path data = temp.resolve("data");
        Engine system = closing(orders().commits(true).snapshots(SnapshotSettings.in(data)).start());
        AtomicLong acknowledged = new AtomicLong();
        CompletableFuture<?> load = CompletableFuture.runAsync(() -> {
            while (acknowledged.get() < 600) {
                system.actors(Order.class).of("ann").add(1, "");
                if (acknowledged.incrementAndGet() % 200 == 0) {
                    system.snapshot().join();
                }
            }
        });
        await().until(() -> acknowledged.get() > 0);
        do {
            long before = acknowledged.get();
            write(new DirectorySource(data));
            assertThat(Long.parseLong(cents().getFirst())).isBetween(before, acknowledged.get() + 1);
        } while (!load.isDone());
        system.close();

        List<Path> files = files(data);
        write(new DirectorySource(data));
        assertThat(cents()).containsExactly("600");
        assertThat(files(data)).isEqualTo(files);
    }
}
