package io.kay.internal.transaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Slow;
import io.kay.hidden.Hidden;
import io.kay.index.Explanation;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.internal.turn.request.RequestHash;
import io.kay.plain.Calls;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;
import io.kay.transaction.Taken;
import io.kay.transaction.Unique;
import io.kay.transaction.UniqueTogether;

/** Rules for values other than one text, and for several fields. */
class UniqueValuesTest {

    public enum Role {
        NONE, CHAIR, CLERK
    }

    public record Place(String street, String unit, int floor) {}

    public static class Phone {

        String extension;
        long digits;
    }

    /** Each field has a setter of its name. */
    @ActorType
    public static class Badge {

        @Key private int key;
        @Unique @Hidden private @Nullable Long pin;
        @Unique private @Nullable Double weight;
        @Unique private @Nullable BigDecimal price;
        @Unique private @Nullable UUID token;
        @Unique private @Nullable Id<Purse> purse;
        @Unique private @Nullable KeyAddress<Purse> owner;
        @Unique private @Nullable Instant at;
        @Unique private @Nullable LocalDate day;
        @Unique private byte @Nullable [] hash;
        @Unique(ignoreCase = true) private @Nullable Place place;
        @Unique private @Nullable Integer rank;
        @Unique private @Nullable BigDecimal fee;
        @Unique private @Nullable Role office;
        @Unique(ignoreCase = true) private Optional<String> nick;
        @Unique private OffsetDateTime slot;
        @Unique private URI site;
        @Unique private Phone phone;

        public void rank(@Nullable Integer value) { rank = value; }

        public void fee(@Nullable BigDecimal value) { fee = value; }

        public void office(@Nullable Role value) { office = value; }

        public void nick(@Nullable String value) { nick = Optional.ofNullable(value); }

        public void slot(OffsetDateTime value) { slot = value; }

        public void site(URI value) { site = value; }

        public void phone(@Nullable Long digits) {
            phone = digits == null ? null : phone == null ? new Phone() : phone;
            if (phone != null) {
                phone.digits = digits;
            }
        }

        public void pin(@Hidden @Nullable Long value) { pin = value; }

        public void weight(@Nullable Double value) { weight = value; }

        public void price(@Nullable BigDecimal value) { price = value; }

        public void token(@Nullable UUID value) { token = value; }

        public void purse(@Nullable Id<Purse> value) { purse = value; }

        public void owner(@Nullable KeyAddress<Purse> value) { owner = value; }

        public void at(@Nullable Instant value) { at = value; }

        public void day(@Nullable LocalDate value) { day = value; }

        public void hash(byte @Nullable [] value) { hash = value; }

        public void place(@Nullable Place value) { place = value; }

        public Fate end() { return Fate.DIE; }
    }

    @ActorType
    @UniqueTogether(fields = {"row", "number"})
    @UniqueTogether(fields = {"code.show", "row", "guest"}, ignoreCase = true)
    public static class Ticket {

        public record Code(String show, int serial) {}

        @Key private Code code;
        private @Nullable String row;
        private int number;
        private String guest = "";

        public void seat(@Nullable String row, int number, String guest) {
            this.row = row;
            this.number = number;
            this.guest = guest;
        }
    }

    @ActorType(name = "Desk")
    public static class Free {

        @Key private int key;
        private int floor;
        private int number;

        @Spawn
        public void open(int floor, int number) { move(floor, number); }

        public void move(int floor, int number) { this.floor = floor; this.number = number; }
    }

    @ActorType(name = "Desk")
    @UniqueTogether(fields = {"floor", "number"})
    public static class Ruled {

        @Key private int key;
        private int floor;
        private int number;

        @Spawn
        public void open(int floor, int number) { move(floor, number); }

        public void move(int floor, int number) { this.floor = floor; this.number = number; }
    }

    @ActorType(name = "Desk")
    @UniqueTogether(fields = {"number", "floor"})
    public static class Widened {

        @Key private int key;
        private long number;
        private double floor;

        @Spawn
        public void open(int floor, int number) { move(floor, number); }

        public void move(int floor, int number) { this.floor = floor; this.number = number; }
    }

    @ActorType(name = "Desk")
    @UniqueTogether(fields = {"floor", "number"})
    public static class Marked {

        @Key private int key;
        private @Nullable Long number;
        private double floor;

        @Spawn
        public void open(int floor, int number) { move(floor, (long) number); }

        public void move(int floor, @Nullable Long number) { this.floor = floor; this.number = number; }
    }

    private static void assertTaken(String fields, Runnable call) {
        assertThatThrownBy(call::run, "%s", fields).isInstanceOfSatisfying(RefusedException.class,
                refused -> assertThat(refused.reason()).isEqualTo(new Taken(fields)));
    }

    private static <A> Query<A> where(Actors<A> actors, String field, Object... values) {
        return Query.from(actors).where(Condition.of(field, Operator.IN, values));
    }

    private static <V> void assertUnique(ActorTestKit kay, String field, BiConsumer<Badge, @Nullable V> set,
            V value, V equal, V other, @Nullable V zero) {
        Actors<Badge> badges = kay.actors(Badge.class);
        set.accept(badges.of(1), value);
        assertTaken(field, () -> set.accept(badges.of(2), equal));
        set.accept(badges.of(2), other);
        if (!List.of("place", "phone", "hash").contains(field)) {
            assertThat(where(badges, field, equal).explain().join()).as(field).isEqualTo(new Explanation(true, 1, 1));
        }
        if (zero != null) {
            set.accept(badges.of(1), zero);
            assertTaken(field, () -> set.accept(badges.of(2), zero));
        }
        set.accept(badges.of(1), null);
        set.accept(badges.of(2), equal);
        set.accept(badges.of(2), null);
        set.accept(badges.of(1), other);
        badges.of(1).end();
        kay.run();
        assertThat(Query.from(kay.actors(Claim.class)).count().join()).as(field).isZero();
    }

    @Test
    void eachKindOfValueHasOneOwnerWhoIsFoundByIt() {
        ActorTestKit.of(Badge.class, Purse.class).machines(2).seeds(1, kay -> {
            Actors<Purse> purses = kay.actors(Purse.class);
            Id<Purse> ann = purses.findOrSpawn(Calls.birth(Purse.class, "ann")).join();
            Id<Purse> bob = purses.findOrSpawn(Calls.birth(Purse.class, "bob")).join();
            Instant now = Instant.ofEpochSecond(0, 1);
            LocalDate day = LocalDate.of(2030, 1, 31);

            assertUnique(kay, "pin", Badge::pin, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE - 1, 0L);
            assertUnique(kay, "weight", Badge::weight, 0.1, 0.1, Double.NaN, -0.0);
            assertUnique(kay, "price", Badge::price, new BigDecimal("1.5"), new BigDecimal("1.5" + "0".repeat(30)),
                    new BigDecimal("15"), new BigDecimal("0.00"));
            assertUnique(kay, "token", Badge::token, new UUID(0, 1), new UUID(0, 1), new UUID(1, 0), new UUID(0, 0));
            assertUnique(kay, "purse", Badge::purse, ann, ann, bob, Id.none());
            assertUnique(kay, "owner", Badge::owner, purses.key("0"), purses.key("0"), purses.key("0 "),
                    purses.key(""));
            assertUnique(kay, "at", Badge::at, now, now, now.plusNanos(1), Instant.EPOCH);
            assertUnique(kay, "day", Badge::day, day, day, day.plusDays(1), LocalDate.EPOCH);
            assertUnique(kay, "hash", Badge::hash, new byte[1], new byte[1], new byte[2], new byte[0]);
            assertUnique(kay, "place", Badge::place, new Place("Elm", "", 0), new Place("ELM ", "", 0),
                    new Place("El", "m", 0), new Place("", "", 0));
        });
    }

    @Test
    void soHasEachKindThatIsAbsentAtFirst() {
        ActorTestKit.of(Badge.class, Purse.class).seeds(1, kay -> {
            OffsetDateTime slot = Instant.EPOCH.atOffset(ZoneOffset.UTC);
            URI site = URI.create("urn:" + "x".repeat(300));

            assertUnique(kay, "rank", Badge::rank, 0, 0, 1, null);
            assertUnique(kay, "fee", Badge::fee, BigDecimal.ZERO, new BigDecimal("0.0"), BigDecimal.ONE, null);
            assertUnique(kay, "office", Badge::office, Role.NONE, Role.NONE, Role.CHAIR, null);
            assertUnique(kay, "nick", Badge::nick, "ann", "ANN", "bob", " ");
            assertUnique(kay, "slot", Badge::slot, slot, slot.withOffsetSameInstant(ZoneOffset.MAX),
                    slot.withOffsetSameLocal(ZoneOffset.MAX), null);
            assertUnique(kay, "site", Badge::site, site, site, URI.create("urn:y"), null);
            assertUnique(kay, "phone", Badge::phone, 0L, 0L, 1L, null);
        });
    }

    /** Claims are stored under them. The first is what Elm computes. */
    @Test
    void digestsNeverChange() {
        assertThat(UniqueRule.of(ActorTypeDefinitions.of(Person.class)).getFirst().digests(_ -> "نامه\u200Cای"))
                .contains(UUID.fromString("228b4113-72aa-2da3-8dd2-2a080742374f"));
        UniqueRule seat = UniqueRule.of(ActorTypeDefinitions.of(Ticket.class)).getFirst();
        assertThat(seat.digests(field -> field.name().equals("row") ? "A" : 10)).containsExactly(RequestHash
                .digest(("Ticket[number, row] [number number, row text or null]\0" + "4:1E+11:A").getBytes(UTF_8)));
    }

    @Test
    void fieldsAreUniqueTogetherAndMayBeInSeveralRules() {
        ActorTestKit.of(Ticket.class).machines(2).seeds(2, kay -> {
            Actors<Ticket> tickets = kay.actors(Ticket.class);
            Ticket first = tickets.of(new Ticket.Code("cats", 1));
            Ticket second = tickets.of(new Ticket.Code("cats", 2));
            first.seat(null, 7, "ann");
            second.seat(null, 7, "ann");
            first.seat("", 7, "ann");
            assertTaken("row, number", () -> second.seat(" ", 7, "bob"));
            first.seat("A", 0, "ann");

            assertTaken("row, number", () -> second.seat("A", 0, "bob"));
            assertTaken("code.show, row, guest", () -> second.seat("A", 1, "ANN"));
            assertThatThrownBy(() -> second.seat(null, 1, "a\u200Bnn")).hasMessageContaining("guest has the invisible");
            tickets.of(new Ticket.Code("CATS", 1)).seat("A", 1, "ann");
            second.seat("a", 0, "bob");

            assertThat(where(tickets, "row", "A").count().join()).isEqualTo(2);
            Query<Ticket> both = where(tickets, "row", "A", "B").where(Condition.of("number", Operator.IN, 0, 9));
            assertThat(both.explain().join()).isEqualTo(new Explanation(true, 1, 1));
        });
    }

    @Test
    void aBirthClaimsZeroAlthoughItChangesNothing() {
        ActorTestKit.of(Ruled.class).machines(2).seeds(2, kay -> {
            Actors<Ruled> desks = kay.actors(Ruled.class);
            desks.of(1).open(0, 0);

            assertTaken("floor, number", () -> desks.of(2).open(0, 0));
            assertTaken("floor, number", () -> kay.transactions().run(() -> desks.of(2).open(0, 0)));
            desks.of(1).move(0, 1);
            kay.transactions().run(() -> desks.of(2).open(0, 0));
            assertTaken("floor, number", () -> desks.of(1).move(0, 0));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 150})
    @Slow
    void storedZerosStayReadableAndNobodyElseGetsThem(int sharing, @TempDir Path folder) {
        try (ActorSystem system = version(folder, Free.class).start()) {
            IntStream.range(0, sharing).forEach(key -> system.actors(Free.class).of(key).open(0, 0));
        }
        try (ActorSystem system = version(folder, Ruled.class).start()) {
            Actors<Ruled> desks = system.actors(Ruled.class);
            assertTaken("floor, number", () -> desks.of(-1).open(0, 0));
            assertThat(where(desks, "floor", 0).where(Condition.of("number", Operator.IN, 0)).count().join())
                    .isEqualTo(sharing);

            IntStream.range(1, sharing).forEach(key -> desks.of(sharing - key - 1).move(1, key));
            assertTaken("floor, number", () -> desks.of(-1).open(0, 0));
            desks.of(sharing - 1).move(1, 0);
            if (sharing <= 100) {
                desks.of(-1).open(0, 0);
            }
        }
    }

    private static ActorSystemBuilder version(Path folder, Class<?> type) {
        return new ActorSystemBuilder().actorType(type)
                .workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(folder))
                .commits(true);
    }

    @Test
    void storedInstancesGetARuleWhichSurvivesChangedTypes(@TempDir Path folder) {
        try (ActorSystem system = version(folder, Free.class).start()) {
            IntStream.range(0, 5).forEach(key -> system.actors(Free.class).of(key).open(key / 2 * 10, 0));
        }
        assertThat(String.join("\n", version(folder, Ruled.class).dryRun()))
                .contains("Desk[floor, number] becomes unique: 3 values", "of which 1 repeat",
                        "Desk[floor, number] (blank or zero) becomes unique: 2 values");
        try (ActorSystem system = version(folder, Ruled.class).start()) {
            system.actors(Ruled.class).of(2).move(10, 1);
            assertTaken("floor, number", () -> system.actors(Ruled.class).of(4).move(10, 0));
        }
        assertThat(version(folder, Widened.class).dryRun()).noneMatch(line -> line.contains("becomes unique"));
        try (ActorSystem system = version(folder, Widened.class).start()) {
            assertTaken("number, floor", () -> system.actors(Widened.class).of(4).move(10, 1));
        }
        try (ActorSystem system = version(folder, Marked.class).start()) {
            Actors<Marked> desks = system.actors(Marked.class);
            desks.of(3).move(10, null);
            desks.of(4).move(10, null);
            assertThatThrownBy(() -> desks.of(4).move(0, 0L))
                    .hasMessage("This combination of floor, number is taken; choose another");
        }
    }
}
