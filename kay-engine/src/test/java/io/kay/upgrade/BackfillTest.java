package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.SnapshotException;
import io.kay.TextMap;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.engine.Engine;

/** New fields and components get their initial values in all that was stored without them. */
class BackfillTest {

    private static final String UUID_TEXT = "123e4567-e89b-12d3-a456-426614174000";
    private static final KeyAddress<After> ANN = new KeyAddress<>(After.class, "ann");
    private static final All ALL = new All(true, (byte) -3, (short) 300, 'ß', 70_000, -5_000_000_000L, 1.5f, -2.25,
            Currency.EUR, Instant.parse("2026-03-01T10:00:00.5Z"), Duration.ofMinutes(30), LocalDate.of(2026, 2, 28),
            UUID.fromString(UUID_TEXT), "short", "€ wide", new BigDecimal("19.90"),
            new BigDecimal("12345678901234567890.5"), 0);

    enum Currency {
        USD, EUR
    }

    record All(@Backfill("true") boolean flag, @Backfill("-3") byte tiny, @Backfill("300") short small,
            @Backfill("ß") char letter, @Backfill("70000") int whole, @Backfill("-5000000000") Long large,
            @Backfill("1.5") float real, @Backfill("-2.25") double precise, @Backfill("EUR") Currency currency,
            @Backfill("2026-03-01T10:00:00.5Z") Instant since, @Backfill("30m") Duration grace,
            @Backfill("2026-02-28") LocalDate day, @Backfill(UUID_TEXT) UUID uuid,
            @Backfill("short") @MaxLength(8) String code, @Backfill("€ wide") String note,
            @Backfill("19.90") BigDecimal price, @Backfill("12345678901234567890.5") BigDecimal huge, int plain) {}

    @ActorType(name = "Account")
    abstract static class Before implements Actor<Before> {

        record Line(int cents) {}

        record Open(@Key String owner) implements KeyedSpawning<Before> {}

        record Book(List<Line> lines, Map<String, Line> named, Line[] more) implements Message<Before> {}

        record Last(@RequestId String request) implements Question<Before, List<Line>> {}

        @Key
        abstract String owner();

        abstract RecordList<Line> lines();

        abstract TextMap<Line> named();

        @Spawn
        void open(Open open) {
            lines().add(new Line(1));
            named().put("a", new Line(2));
        }

        @Receive
        void book(Book book) {}

        @Receive
        List<Line> last(Last last) {
            return List.of(new Line(3));
        }
    }

    abstract static class Base<T> {

        @Backfill("100")
        abstract long limit();

        abstract void limit(long value);

        abstract T all();

        abstract void all(T value);
    }

    @ActorType(name = "Account")
    abstract static class After extends Base<All> implements Actor<After> {

        record Line(@Backfill("EUR") Currency currency, int cents) {}

        record Open(@Key String owner) implements KeyedSpawning<After> {}

        @Formerly("Before.Book")
        record Book(List<Line> lines, Map<String, Line> named, Line[] more, All all,
                @Backfill("web") Optional<String> channel) implements Message<After> {}

        @Formerly("Before.Last")
        record Last(@RequestId String request) implements Question<After, List<Line>> {}

        record Read() implements Question<After, State> {}

        record State(long limit, Optional<All> all, List<Line> lines) {}

        record Limit(long value) implements Question<After, Long> {}

        private final Parcels.Log log;

        After(Parcels.Log log) {
            this.log = log;
        }

        @Key
        abstract String owner();

        abstract RecordList<Line> lines();

        abstract TextMap<Line> named();

        @Spawn
        void open(Open open) {}

        @Receive
        void book(Book book) {
            log.add(List.of(book.lines(), book.named(), List.of(book.more()), book.all(), book.channel()));
        }

        @Receive
        List<Line> last(Last last) {
            return List.of();
        }

        @Receive
        State read(Read read) {
            return new State(limit(), Optional.of(all()),
                    List.of(lines().get(0), named().getOrDefault("a", lines().get(0))));
        }

        @Receive
        long change(Limit limit) {
            long before = limit();
            limit(limit.value());
            return before;
        }
    }

    @ActorType(name = "Account")
    abstract static class Identified implements Actor<Identified> {

        @Formerly("Before.Book")
        record Book(@RequestId @Backfill("old") String request) implements Message<Identified> {}

        @Key
        abstract String owner();

        @Receive
        void book(Book book) {}
    }

    @TempDir private Path directory;
    @AutoClose private final Depot depot = new Depot();

    @BeforeEach
    void store() {
        Engine system = depot.start(depot.builder(Before.class, directory).commits(true));
        system.ask(new Before.Open("ann"), new Before.Last("r1")).join();
        system.timer("book")
                .sendAfter(Duration.ofHours(1), system.findOrSpawn(new Before.Open("ann")).join(), new Before.Book(
                        List.of(new Before.Line(4)), Map.of("b", new Before.Line(5)),
                        new Before.Line[] {new Before.Line(6)}));
        depot.stop(system);
    }

    private Engine upgrade() {
        return depot.start(depot.builder(After.class, directory).commits(true));
    }

    private static After.Line euros(int cents) {
        return new After.Line(Currency.EUR, cents);
    }

    @Test
    void instancesAndTheirElementsGetEachKindOfValue() {
        Engine system = upgrade();

        assertThat(system.ask(ANN, new After.Read()).join())
                .isEqualTo(new After.State(100, Optional.of(ALL), List.of(euros(1), euros(2))));
        assertThat(system.restoreReport()).contains("Account: limit is new and starts as 100");
    }

    @Test
    void messagesAndAnswersGetEachKindOfValue() {
        Engine system = upgrade();
        depot.advance(Duration.ofHours(2));

        assertThat(depot.log.handled).containsExactly(
                List.of(List.of(euros(4)), Map.of("b", euros(5)), List.of(euros(6)), ALL, Optional.of("web")));
        assertThat(system.ask(ANN, new After.Last("r1")).join()).containsExactly(euros(3));
    }

    @Test
    void neitherALaterStartNorABirthBackfills() {
        Engine first = upgrade();
        assertThat(first.ask(ANN, new After.Limit(0)).join()).isEqualTo(100);
        depot.stop(first);

        Engine second = upgrade();
        assertThat(second.ask(ANN, new After.Limit(1)).join()).isZero();
        assertThat(second.ask(new After.Open("bob"), new After.Limit(1)).join()).isZero();
    }

    @Test
    void aRequestIdCannotBeBackfilled() {
        assertThatThrownBy(depot.builder(Identified.class, directory)::start).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("the new @RequestId request would have its @Backfill in all of them");
    }
}
