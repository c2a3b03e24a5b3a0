package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.migration.Migration;
import io.kay.upgrade.ChangedValuesTest.Places;
import io.kay.value.ConvertedBy;

/** A start finds the stored values that fit the layout, but not the code of the new classes. */
@Slow
@Promise(page = "docs/changing-actors.md#change-the-type-of-a-field",
        value = "A start refuses state that changed classes cannot read")
class StricterClassesTest {

    @TempDir private Path directory;

    private ActorSystemBuilder builder(Class<?> type) {
        return new ActorSystemBuilder().actorType(type)
                .workers(1)
                .partitions(1)
                .commits(true)
                .failurePolicy(FailurePolicy.UNDO)
                .askTimeout(Duration.ofMinutes(2))
                .snapshots(SnapshotSettings.in(directory).onShutdown(false));
    }

    private <A> void run(Class<A> type, Consumer<A> calls) {
        try (Engine system = builder(type).start()) {
            calls.accept(system.actors(type).of(1L));
        }
    }

    private String refusal(Class<?> type) {
        String ofDryRun = catchThrowableOfType(SnapshotException.class, builder(type)::dryRun).getMessage();
        assertThat(catchThrowableOfType(SnapshotException.class, builder(type)::start)).hasMessage(ofDryRun);
        return ofDryRun;
    }

    record Mail(String text) {}

    record CheckedMail(String text) {
        static final AtomicInteger MADE = new AtomicInteger();

        CheckedMail {
            MADE.incrementAndGet();
            if (!text.contains("@")) {
                throw new IllegalArgumentException(text + " is no address");
            }
        }
    }

    record NamedMail(String text, @Nullable String name) {
        NamedMail {
            Objects.requireNonNull(name);
        }
    }

    @ActorType(name = "Box")
    static class MailBox extends Places<Mail> {}

    @ActorType(name = "Box")
    static class CheckedBox extends Places<CheckedMail> {}

    @ActorType(name = "Box")
    static class NamedBox extends Places<NamedMail> {}

    @ParameterizedTest
    @CsvSource({"0, field, FormerField", "1, elements, List<FormerElements>", "2, packed, List<FormerPacked>>"})
    void aConstructorThatRejectsAValueRefusesTheStartWithoutQuotingIt(int place, String field, String former) {
        run(MailBox.class, box -> box.put(place, new Mail("secret")));

        assertThat(refusal(CheckedBox.class))
                .contains(
                        "Box." + field + " has a value that its class rejects with java.lang.IllegalArgumentException",
                        "CheckedMail.<init>", "@Migration(1)", former + " " + field + ")")
                .doesNotContain("secret");
        assertThat(refusal(NamedBox.class)).contains("Box." + field, "NullPointerException", "@Backfill");
        run(MailBox.class, box -> assertThat(box.get(place)).isEqualTo(new Mail("secret")));
    }

    @Test
    void oneRefusalNamesAllFields() {
        run(MailBox.class, box -> List.of(0, 1, 2).forEach(place -> box.put(place, new Mail("x"))));

        assertThat(refusal(CheckedBox.class)).contains("Box.field has", "Box.elements has", "Box.packed has");
    }

    @ActorType(name = "Box")
    static class RepairedBox {
        @Key private long key;
        @SuppressWarnings("kay") private CheckedMail field; // may stay unset
        private List<CheckedMail> elements;
        private Map<String, List<CheckedMail>> packed;

        private static CheckedMail repaired(Mail mail) { return new CheckedMail(mail.text + "@example.com"); }

        @Migration(1)
        void repair(Mail field, List<Mail> elements, Map<String, List<Mail>> packed) {
            this.field = repaired(field);
            this.elements = elements.stream().map(RepairedBox::repaired).toList();
            this.packed.clear();
            packed.forEach((name, mails) -> this.packed.put(name, List.of(repaired(mails.getFirst()))));
        }

        public List<CheckedMail> all() { return List.of(field, elements.getFirst(), packed.get("a").getFirst()); }
    }

    @Test
    void aMigrationIsTheRemedy() {
        run(MailBox.class, box -> List.of(0, 1, 2).forEach(place -> box.put(place, new Mail("x" + place))));

        run(RepairedBox.class, box -> assertThat(box.all()).extracting(CheckedMail::text)
                .containsExactly("x0@example.com", "x1@example.com", "x2@example.com"));
    }

    @Test
    void onlyAStartWithOtherClassesReadsTheValues() {
        run(MailBox.class, box -> box.put(1, new Mail("ann@example.com")));
        CheckedMail.MADE.set(0);

        run(CheckedBox.class,
                _ -> assertThat(CheckedMail.MADE.getAndSet(0)).as("not of the field that was never set").isOne());

        run(CheckedBox.class, _ -> assertThat(CheckedMail.MADE).hasValue(0));
    }

    @Test
    void whatALenientVersionHasStoredMeanwhileIsFound() {
        run(CheckedBox.class, box -> box.put(1, new CheckedMail("ann@example.com")));
        run(MailBox.class, box -> box.put(1, new Mail("bob")));

        assertThat(refusal(CheckedBox.class)).contains("Box.elements");
    }

    enum Size { SMALL, LARGE }

    record Link(int number, @Nullable Link next) {}

    record Everything(char letter, float real, Size size, BigDecimal sum, Duration pause, Instant time, LocalDate day,
            UUID token, Id<MailBox> id, KeyAddress<MailBox> address, ZonedDateTime zoned, @Nullable Year none, URI uri,
            @MaxLength(4) String code, Optional<Mail> mail, @Nullable Link chain, @Nullable Link noChain, Sku sku,
            Map<Size, Set<Year>> nested, byte[] bytes, List<int[]> numbers) {

        static final List<String> SEEN = new ArrayList<>();

        Everything {
            SEEN.add(List.of(letter, real, size, sum, pause, time, day, token, id, address, zoned, uri, code, mail,
                    sku.text, nested, bytes[1], numbers.getFirst()[0]) + " " + none + chain + noChain);
        }
    }

    @ActorType(name = "Box")
    static class EverythingBox {
        @Key private long key;
        @SuppressWarnings("kay") private Everything one; // may stay unset
        private List<Everything> many;

        @SuppressWarnings("kay") // neither copy is changed
        public void put(Everything value) { one = value; many.add(value); }
    }

    @ActorType(name = "Box")
    static class RenamedBox {
        @Key private long key;
        @SuppressWarnings("kay") @Formerly("one") private Everything first; // may stay unset
        @Formerly("many") private List<Everything> others;

        public int size() { return others.size(); }
    }

    @Test
    void theCheckGivesAConstructorTheValuesThatAHandlerWouldRead() {
        run(EverythingBox.class,
                box -> box.put(new Everything('Ω', Float.NaN, Size.LARGE, new BigDecimal("1.50"),
                        Duration.ofNanos(-1), Instant.MAX, LocalDate.MIN, new UUID(-1, 2), Id.none(),
                        new KeyAddress<>(MailBox.class, 7L),
                        ZonedDateTime.parse("2027-03-01T10:00+01:00[Europe/Paris]"),
                        null, URI.create("urn:a"), "ab", Optional.of(new Mail("")), new Link(1, new Link(2, null)),
                        null,
                        new Sku("a-1"), Map.of(Size.SMALL, Set.of(Year.of(-5))), new byte[] {1, -2},
                        List.of(new int[] {3}))));
        String given = Everything.SEEN.getFirst();
        Everything.SEEN.clear();

        run(RenamedBox.class, box -> assertThat(box.size()).isEqualTo(1));

        assertThat(Everything.SEEN).containsExactly(given, given);
    }

    @ConvertedBy(Sku.AsText.class)
    static final class Sku {
        final String text;

        Sku(String text) { this.text = text; }

        interface AsText {
            static String toStored(Sku sku) { return sku.text; }

            static Sku fromStored(String text) { return new Sku(text); }
        }

        interface AsNumber {
            static String toStored(Sku sku) { return sku.text; }

            static Sku fromStored(String text) { return new Sku(Integer.valueOf(text).toString()); }
        }
    }

    @ActorType(name = "Box")
    static class SkuBox extends Places<Sku> {}

    @ActorType(name = "Box")
    @ConvertedBy(Sku.AsNumber.class)
    static class NumberBox extends Places<Sku> {}

    @Test
    void aStricterConverterRefusesTheStart() {
        run(SkuBox.class, box -> box.put(0, new Sku("a-1")));

        assertThat(refusal(NumberBox.class)).contains("Box.field", "NumberFormatException", "AsNumber.fromStored");
    }

    @ActorType(name = "Member")
    static class LongKeys {
        @Key private long key;
        private Map<Long, String> orders;

        public void order(long number) { orders.put(number, "tea"); }
    }

    @ActorType(name = "Member")
    static class IntegerKeys {
        @Key private long key;
        private Map<Integer, String> orders;

        public String orders() { return orders.toString(); }
    }

    @ActorType(name = "Member")
    static class MigratedKeys {
        @Key private long key;
        private Map<Integer, String> orders;

        @Migration(1)
        void renumber(Map<Long, String> orders) {
            Map<Integer, String> renumbered = new HashMap<>();
            orders.forEach((number, item) -> renumbered.put((int) (number % 1000), item));
            this.orders = renumbered;
        }

        public String orders() { return orders.toString(); }
    }

    @Test
    void keysMayBecomeNarrowerWhileAllFit() {
        run(LongKeys.class, member -> member.order(-7));
        run(IntegerKeys.class, member -> assertThat(member.orders()).isEqualTo("{-7=tea}"));

        run(LongKeys.class, member -> member.order(5_000_000_001L));

        assertThat(refusal(IntegerKeys.class)).contains("Member.orders has a key that does not fit Integer",
                "(Map<Long, String> orders)");
        run(MigratedKeys.class, member -> assertThat(member.orders()).isEqualTo("{-7=tea, 1=tea}"));
    }

    static class Grant {
        int user;
    }

    record EqualGrant(int user) {}

    record Team(Set<Grant> grants) {}

    @ActorType(name = "Door")
    static class Door {
        @Key private long key;
        private Set<Grant> grants;
        @SuppressWarnings("kay") private Team team; // may stay unset

        public void grant(int count) {
            for (int i = 0; i < count; i++) {
                Grant grant = new Grant();
                grant.user = i;
                grants.add(grant);
            }
        }

        public void formTeam() { team = new Team(Set.of(new Grant(), new Grant())); }
    }

    record EqualTeam(Set<EqualGrant> grants) {}

    @ActorType(name = "Door")
    static class EqualDoor {
        @Key private long key;
        private Set<EqualGrant> grants;
        @SuppressWarnings("kay") private EqualTeam team; // may stay unset

        public int size() { return grants.size(); }
    }

    @ActorType(name = "Door")
    static class MigratedDoor {
        @Key private long key;
        private Set<EqualGrant> grants;
        @SuppressWarnings("kay") private EqualTeam team; // may stay unset

        @Migration(1)
        void merge(List<EqualGrant> grants) { this.grants = new LinkedHashSet<>(grants); }

        public int size() { return grants.size(); }
    }

    @ParameterizedTest
    @CsvSource({"2", "5000"})
    void aNewEqualsIsRefusedUntilAMigrationHasMergedTheElements(int size) {
        run(Door.class, door -> door.grant(size));
        run(EqualDoor.class, door -> assertThat(door.size()).isEqualTo(size));
        run(Door.class, door -> door.grant(1));

        assertThat(refusal(EqualDoor.class)).contains("Door.grants has elements or keys that are now equal");

        run(MigratedDoor.class, door -> assertThat(door.size()).isEqualTo(size));
    }

    @Test
    void soIsOneThatASetInsideAValueWouldApplyInSilence() {
        run(Door.class, Door::formTeam);

        assertThat(refusal(EqualDoor.class)).contains("Door.team has elements or keys that are now equal");
    }
}
