package io.kay.repository.absent;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.domain.Window;
import org.springframework.data.repository.NoRepositoryBean;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.index.Index;
import io.kay.index.OrderedIndex;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.Summary;
import io.kay.repository.KayRepositories;
import io.kay.repository.KayRepository;
import io.kay.scroll.PositionTokens;
import io.kay.scroll.WindowModel;
import io.kay.test.ActorTestKit;
import io.kay.text.QueryText;

/** The same random rows lie in PostgreSQL, in a type without indexes and in one with, and all get the same queries. */
@Testcontainers(disabledWithoutDocker = true)
@Slow
@Promise(page = "docs/queries.md#null", value = "Queries treat null as PostgreSQL does")
class AgreementWithPostgresTests {

    @Container private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");

    static {
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
    }

    enum Role { ADMIN, GUEST, OWNER }

    record Place(int floor, @Nullable String city) {}

    record Data(int number, @Nullable Integer amount, @Nullable BigDecimal price, @Nullable String note,
            @Nullable Role rank, @Nullable LocalDateTime due, @Nullable OffsetDateTime sent, @Nullable LocalTime opens,
            Optional<Long> serial, @Nullable Place place, List<@Nullable String> tags, List<@Nullable BigDecimal> fees,
            List<@Nullable LocalDateTime> visits, List<@Nullable Place> stops) {}

    @ActorType(layout = ActorType.Layout.COLUMNS)
    static class Scanned {
        @Key private int number;
        private @Nullable Integer amount;
        private @Nullable BigDecimal price;
        @MaxLength(4) private @Nullable String note;
        private @Nullable Role rank;
        private @Nullable LocalDateTime due;
        private @Nullable OffsetDateTime sent;
        private @Nullable LocalTime opens;
        private Optional<Long> serial;
        private @Nullable Place place;
        private List<@Nullable String> tags;
        private List<@Nullable BigDecimal> fees;
        private List<@Nullable LocalDateTime> visits;
        private List<@Nullable Place> stops;

        public void set(Data data) {
            amount = data.amount();
            price = data.price();
            note = data.note();
            rank = data.rank();
            due = data.due();
            sent = data.sent();
            opens = data.opens();
            serial = data.serial();
            place = data.place();
            tags = data.tags();
            fees = data.fees();
            visits = data.visits();
            stops = data.stops();
        }
    }

    @ActorType
    static class Indexed {
        @Key private int number;
        @OrderedIndex private @Nullable Integer amount;
        @OrderedIndex private @Nullable BigDecimal price;
        @OrderedIndex private @Nullable String note;
        @OrderedIndex(by = "due") private @Nullable Role rank;
        @OrderedIndex private @Nullable LocalDateTime due;
        @Index private @Nullable OffsetDateTime sent;
        @OrderedIndex private @Nullable LocalTime opens;
        @Index private Optional<Long> serial;
        @Index private @Nullable Place place;
        @Index private List<@Nullable String> tags;
        @Index private List<@Nullable BigDecimal> fees;
        @Index private List<@Nullable LocalDateTime> visits;
        private List<@Nullable Place> stops;

        public void set(Data data) {
            amount = data.amount();
            price = data.price();
            note = data.note();
            rank = data.rank();
            due = data.due();
            sent = data.sent();
            opens = data.opens();
            serial = data.serial();
            place = data.place();
            tags = data.tags();
            fees = data.fees();
            visits = data.visits();
            stops = data.stops();
        }
    }

    @NoRepositoryBean
    interface Scrolled<A> extends KayRepository<A, Integer> {
        Window<Data> findAll(ScrollPosition position, Sort sort, Limit limit);

        Window<Data> findByRank(@Nullable Role rank, ScrollPosition position, Sort sort, Limit limit);
    }

    @NoRepositoryBean
    interface AllScanned extends Scrolled<Scanned> {}

    @NoRepositoryBean
    interface AllIndexed extends Scrolled<Indexed> {}

    // Each list has the zero that an absent value is stored as.
    private static final List<Integer> INTS = List.of(-3, 0, 1, 7, Integer.MAX_VALUE);
    private static final List<Long> LONGS = List.of(-1L, 0L, Long.MAX_VALUE);
    private static final List<String> TEXTS = List.of("", "a", "ab", "b");
    private static final List<BigDecimal> DECIMALS =
            Stream.of("-1", "0", "9.5", "9.50", "10", "12345678901234567890.5").map(BigDecimal::new).toList();
    private static final List<LocalTime> HOURS = List.of(LocalTime.MIDNIGHT, LocalTime.of(9, 30), LocalTime.NOON);
    private static final List<LocalDateTime> TIMES = Stream
            .of("1969-12-31T23:00", "1970-01-01T00:00", "2030-01-31T12:00:01.5", "9999-01-01T00:00")
            .map(LocalDateTime::parse)
            .toList();
    private static final List<OffsetDateTime> ZONED = Stream
            .of("1970-01-01T00:00Z", "2030-01-31T13:00+05:00", "2030-01-31T12:00+02:00", "2030-01-31T10:00Z")
            .map(OffsetDateTime::parse)
            .toList();

    private record Column(String name, String type, List<?> values, Function<Data, @Nullable Object> read) {
        boolean isArray() {
            return type.endsWith("[]");
        }
    }

    private static final List<Column> COLUMNS = List.of(new Column("amount", "int", INTS, Data::amount),
            new Column("price", "numeric", DECIMALS, Data::price), new Column("note", "text", TEXTS, Data::note),
            new Column("rank", "varchar", List.of(Role.values()), Data::rank),
            new Column("due", "timestamp", TIMES, Data::due), new Column("sent", "timestamptz", ZONED, Data::sent),
            new Column("opens", "time", HOURS, Data::opens),
            new Column("serial", "bigint", LONGS, data -> data.serial.orElse(null)),
            new Column("place.floor", "int", INTS, data -> data.place == null ? null : data.place.floor),
            new Column("place.city", "text", TEXTS, data -> data.place == null ? null : data.place.city),
            new Column("tags.value", "text[]", TEXTS, Data::tags),
            new Column("fees.value", "numeric[]", DECIMALS, Data::fees),
            new Column("visits.value", "timestamp[]", TIMES, Data::visits),
            new Column("stops.floor", "int[]", INTS,
                    data -> data.stops.stream().map(stop -> stop == null ? null : stop.floor).toList()),
            new Column("stops.city", "text[]", TEXTS,
                    data -> data.stops.stream().map(stop -> stop == null ? null : stop.city).toList()));

    private static final List<Column> SINGLE = COLUMNS.stream().filter(column -> !column.isArray()).toList();

    /** One condition in Java, in kay's text, and in SQL. */
    private record Where<A>(Condition<A> java, String text, String sql) {}

    private static final int ROWS = 200;

    private final Random random = new Random();
    private final Map<Integer, Data> rows = new HashMap<>();
    @AutoClose private final Connection connection = DATABASE.createConnection("");
    private final Statement sql = connection.createStatement();

    AgreementWithPostgresTests() throws SQLException {}

    @Test
    void conditionsOrdersSumsAndWindowsAgree() {
        Seeds.of(AgreementWithPostgresTests.class, 1, 1).forEach(seed -> {
            random.setSeed(seed);
            try (ActorTestKit kit = ActorTestKit.of(Scanned.class, Indexed.class).machines(2).seed(seed)) {
                // The second round changes values under indexes that are built.
                for (int round = 1; round <= 2; round++) {
                    for (int number = 0; number < ROWS; number += round) {
                        Data data = data(number);
                        rows.put(number, data);
                        kit.actors(Scanned.class).of(number).set(data);
                        kit.actors(Indexed.class).of(number).set(data);
                    }
                    compare(KayRepositories.create(kit.system(), AllScanned.class));
                    compare(KayRepositories.create(kit.system(), AllIndexed.class));
                }
            }
        });
    }

    private <A> void compare(Scrolled<A> repository) throws SQLException {
        fillTable(repository.query());
        for (int i = 0; i < 60; i++) {
            Where<A> where = where(random.nextInt(4));
            Query<A> query = random.nextBoolean() ? repository.query().where(where.java)
                    : QueryText.where(repository.query(), where.text);
            assertThat(query.list(Data.class).join()).as(where.text).isEqualTo(select(where.sql + " order by id"));
            compareOrder(query, where.sql);
            compareGroups(query, where.sql);
        }
        for (Column first : SINGLE) {
            compareWindows(repository, first);
        }
    }

    private <A> void compareOrder(Query<A> query, String where) throws SQLException {
        Sort sort = sort(pick(SINGLE));
        Query<A> ordered = query;
        for (Sort.Order key : sort) {
            ordered = ordered.orderBy(new Ordering<>(key.getProperty(), key.isDescending()));
        }
        int skip = pick(List.of(0, 0, 3, 60));
        int limit = random.nextInt(1, 12);
        String clauses = where + orderBy(sort) + " offset " + skip + " limit " + limit;
        assertThat(ordered.skip(skip).limit(limit).list(Data.class).join()).as(clauses).isEqualTo(select(clauses));
    }

    private void compareGroups(Query<?> query, String where) throws SQLException {
        String by = pick(List.of("amount", "note", "rank", "serial", "price", "place.city"));
        String of = pick(List.of("amount", "price", "serial", "place.floor"));
        String select = ("select BY, count(*), count(OF), sum(OF), avg(OF::numeric(60, 30)), min(OF), max(OF) from"
                + " things where ").replace("BY", quoted(by)).replace("OF", quoted(of)) + where
                + " group by 1 order by 1";
        List<String> expected = new ArrayList<>();
        try (ResultSet result = sql.executeQuery(select)) {
            while (result.next()) {
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    expected.add(figure(result.getObject(i)));
                }
            }
        }
        assertThat(query.groups(List.of(by), List.of(of)).join().stream().flatMap(group -> {
            Summary<Object, Object> all = group.summaries().getFirst();
            return Stream.of(group.key().getFirst(), group.count(), all.count(), all.sum(), all.mean(),
                    all.min(), all.max());
        }).map(AgreementWithPostgresTests::figure).toList()).as(select).isEqualTo(expected);
    }

    private static String figure(@Nullable Object value) {
        return String.valueOf(
                value instanceof Number ? new BigDecimal(value.toString()).setScale(6, RoundingMode.HALF_UP) : value);
    }

    private void compareWindows(Scrolled<?> repository, Column first) throws SQLException {
        Sort sort = Sort.by(sort(first).map(key -> key.with(pick(List.of(Sort.NullHandling.values())))).toList());
        boolean backward = random.nextBoolean();
        boolean all = random.nextBoolean();
        Role rank = orNull(List.of(Role.values()));
        List<Data> seen = new ArrayList<>();
        String token = backward ? PositionTokens.format(ScrollPosition.keyset().backward()) : "";
        while (token != null && seen.size() <= ROWS) {
            Limit limit = Limit.of(random.nextInt(1, 30));
            WindowModel<Data> window = WindowModel.of(all ? repository.findAll(PositionTokens.parse(token), sort, limit)
                    : repository.findByRank(rank, PositionTokens.parse(token), sort, limit));
            seen.addAll(backward ? 0 : seen.size(), window.content());
            token = window.next();
        }
        String clauses = (all ? "true" : "rank is not distinct from " + literal(rank)) + orderBy(sort);
        assertThat(seen).as("%s, backward: %s", clauses, backward).isEqualTo(select(clauses));
    }

    private Sort sort(Column first) {
        return Sort.by(Stream.of(first, pick(SINGLE))
                .limit(random.nextInt(1, 3))
                .distinct()
                .map(column -> new Sort.Order(pick(List.of(Sort.Direction.values())), column.name))
                .toList());
    }

    private static String orderBy(Sort sort) {
        return sort.stream()
                .map(key -> quoted(key.getProperty()) + " " + key.getDirection() + " "
                        + key.getNullHandling().name().replace("NATIVE", "").replace('_', ' '))
                .collect(Collectors.joining(", ", " order by ", ", id"));
    }

    private <A> Where<A> where(int depth) {
        if (depth == 0) {
            return comparison(pick(COLUMNS));
        }
        Where<A> one = where(depth - 1);
        Where<A> other = where(random.nextInt(depth));
        return switch (pick(List.of(" and ", " or ", "not"))) {
            case "not" -> new Where<>(one.java.not(), "not (" + one.text + ")", "not (" + one.sql + ")");
            case String word -> new Where<>(word.equals(" or ") ? one.java.or(other.java) : one.java.and(other.java),
                    "(" + one.text + word + other.text + ")", "(" + one.sql + word + other.sql + ")");
        };
    }

    private <A> Where<A> comparison(Column column) {
        String name = column.name;
        int low = random.nextInt(column.values.size());
        Object value = column.values.get(low);
        Object higher = column.values.get(random.nextInt(low, column.values.size()));
        Where<A> plain = switch (random.nextInt(column.type.startsWith("text") ? 11 : 10)) {
            case 0 -> alike(name, "< ?", Operator.LESS, value);
            case 1 -> alike(name, "<= ?", Operator.AT_MOST, value);
            case 2 -> alike(name, "> ?", Operator.GREATER, value);
            case 3 -> alike(name, ">= ?", Operator.AT_LEAST, value);
            case 4 -> alike(name, "= ?", Operator.IN, value);
            case 5 -> alike(name, "in (?, ?)", Operator.IN, value, higher);
            case 6 -> alike(name, "between ? and ?", Operator.BETWEEN, value, higher);
            case 7 -> new Where<>(Condition.of(name, Operator.IN), name + " in ()", "= any('{}')");
            case 8, 9 -> alike(name, "is null", Operator.NULL);
            default -> alike(name, "like ?", Operator.LIKE, value + "%");
        };
        return new Where<>(plain.java, plain.text,
                column.isArray() ? "true = any(select one " + plain.sql + " from unnest(" + quoted(name) + ") one)"
                        : quoted(name) + " " + plain.sql);
    }

    private static <A> Where<A> alike(String name, String pattern, Operator operator, Object... values) {
        String written = pattern;
        for (Object value : values) {
            written = written.replaceFirst("\\?", literal(value));
        }
        return new Where<>(Condition.of(name, operator, values), name + " " + written, written);
    }

    private Data data(int number) {
        return new Data(number, orNull(INTS), orNull(DECIMALS), orNull(TEXTS), orNull(List.of(Role.values())),
                orNull(TIMES), orNull(ZONED), orNull(HOURS), Optional.ofNullable(orNull(LONGS)),
                orNull(List.of(place())),
                some(TEXTS), some(DECIMALS), some(TIMES), some(List.of(place(), place())));
    }

    private Place place() {
        return new Place(pick(INTS), orNull(TEXTS));
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private <T> @Nullable T orNull(List<T> values) {
        return random.nextInt(3) == 0 ? null : pick(values);
    }

    private <T> List<@Nullable T> some(List<T> values) {
        return IntStream.range(0, random.nextInt(4)).<@Nullable T>mapToObj(_ -> orNull(values)).toList();
    }

    /** Only the ids come from kay, since they order ties. */
    private void fillTable(Query<?> all) throws SQLException {
        sql.execute(COLUMNS.stream()
                .map(column -> quoted(column.name) + " " + column.type)
                .collect(Collectors.joining(", ",
                        "drop table if exists things; create table things(id bigint, number int, ", ")")));
        sql.execute(all.select(List.of("number"))
                .stream()
                .map(row -> COLUMNS.stream()
                        .map(column -> literal(column.read.apply(rows.get(row.get("number")))) + "::" + column.type)
                        .collect(Collectors.joining(", ",
                                "(" + row.id().bits() + ", " + row.get("number") + ", ", ")")))
                .collect(Collectors.joining(", ", "insert into things values ", "")));
        assertThat(select("true")).hasSize(ROWS);
    }

    private List<Data> select(String clauses) throws SQLException {
        List<Data> found = new ArrayList<>();
        try (ResultSet result = sql.executeQuery("select number from things where " + clauses)) {
            while (result.next()) {
                found.add(rows.get(result.getInt(1)));
            }
        }
        return found;
    }

    private static String quoted(String name) {
        return '"' + name + '"';
    }

    private static String literal(@Nullable Object value) {
        return switch (value) {
            case null -> "null";
            case List<?> list -> "array" + list.stream().map(AgreementWithPostgresTests::literal).toList();
            default -> "'" + value + "'";
        };
    }
}
