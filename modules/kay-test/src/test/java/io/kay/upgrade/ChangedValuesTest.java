package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Currency;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Panic;
import io.kay.PanickedException;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.value.ConvertedBy;

/** What absent values, forms, classes and packed values may become in the next version of an actor. */
@Slow
@Promise(page = "docs/changing-actors.md",
        value = "Absent, converted and packed values of changed actors are kept, or the start is refused")
class ChangedValuesTest {

    enum Role { ADMIN, GUEST }

    enum Fewer { AUDITOR, GUEST }

    /** Keeps one value in a row, in an element and in a packed value, which is converted as a message is. */
    abstract static class Places<T> {
        @Key private long key;
        @SuppressWarnings("kay") private T field; // may stay unset
        private List<T> elements;
        @SuppressWarnings("kay") // the bounds in T are meant for the other places
        private Map<String, List<T>> packed;

        public void put(int place, T value) {
            switch (place) {
                case 0 -> field = value;
                case 1 -> elements.add(value);
                default -> packed.put("a", List.of(value));
            }
        }

        public T get(int place) { return place == 0 ? field : (place == 1 ? elements : packed.get("a")).getFirst(); }
    }

    @TempDir private Path directory;

    private ActorSystemBuilder builder(Class<?> type) {
        return new ActorSystemBuilder().actorType(type)
                .workers(1)
                .partitions(1)
                .askTimeout(Duration.ofMinutes(2))
                .snapshots(SnapshotSettings.in(directory));
    }

    private <A> void run(Class<A> type, Consumer<A> calls) {
        try (Engine system = builder(type).start()) {
            assertThat(system.restoreReport()).noneMatch(line -> line.contains("#"));
            calls.accept(system.actors(type).of(1L));
        }
    }

    private <T> void store(Class<? extends Places<T>> type, T value) {
        run(type, box -> IntStream.range(0, 3).forEach(place -> box.put(place, value)));
    }

    private void assertBecomes(Class<? extends Places<?>> type, Object expected) {
        run(type, box -> IntStream.range(0, 3)
                .forEach(place -> assertThat(box.get(place)).as("place %d", place).hasToString(expected.toString())));
    }

    private void assertRefused(Class<?> type, String... texts) {
        assertThatThrownBy(builder(type)::dryRun).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll(texts)
                .hasMessageNotContainingAny("#present", "#rest");
    }

    private static String text(@Nullable Object... values) {
        return Arrays.deepToString(values);
    }

    record Point(int x, String label) {}

    record Spot(@Formerly("x") @Nullable Long east, Optional<String> label) {}

    record Strict(int count, String note, Point point, List<String> tags) {}

    @ActorType(name = "Box")
    static class StrictBox extends Places<Strict> {}

    static class Loose {
        private Integer count;
        @Formerly("note") private String remark;
        @Formerly("point") private Spot spot;
        private List<@Nullable String> tags;
        private String added;
        private String country = "DE";
        private UUID random = UUID.randomUUID();
        private Map<String, Integer> limits = new HashMap<>(Map.of("day", 3));
        @Backfill("2030-01-02T03:04+01:00[Europe/Rome]") private ZonedDateTime due;

        @Override
        public String toString() { return text(count, remark, spot, tags, added, country, random, limits, due); }
    }

    @ActorType(name = "Box")
    static class LooseBox extends Places<Loose> {}

    @Test
    void aRecordBecomesAClassWhoseStoredValuesArePresentAndWhoseNewOnesAreNot() {
        store(StrictBox.class, new Strict(0, "", new Point(0, ""), List.of("", "a")));

        assertBecomes(LooseBox.class, "[0, , Spot[east=0, label=Optional[]], [, a], null, DE, null, {day=3},"
                + " 2030-01-02T03:04+01:00[Europe/Rome]]");
    }

    record Open(@Nullable Role role, @Nullable String note, @Nullable Point point) {}

    @ActorType(name = "Box")
    static class OpenBox extends Places<Open> {}

    record Filled(@Backfill("7") int x, @Backfill("here") String label, @Backfill("1") int z) {}

    record Reordered(@Nullable Fewer role, Optional<String> note, @Formerly("point") @Nullable Filled filled) {}

    @ActorType(name = "Box")
    static class ReorderedBox extends Places<Reordered> {}

    record Closed(@Backfill("GUEST") Role role, @Formerly("note") String text, @Nullable Point point) {}

    @ActorType(name = "Box")
    static class ClosedBox extends Places<Closed> {}

    record Backfilled(@Backfill("GUEST") Role role, @Backfill("none") String note, Filled point) {}

    @ActorType(name = "Box")
    static class BackfilledBox extends Places<Backfilled> {}

    @Test
    void anAbsentValueHasNoConstantAndGetsNoNewComponent() {
        store(OpenBox.class, new Open(null, null, null));

        assertBecomes(ReorderedBox.class, new Reordered(null, Optional.empty(), null));
    }

    @ParameterizedTest
    @CsvSource({"0, field.text", "1, elements[].text", "2, packed[][].text"})
    void nullableCannotGoWhileAValueIsAbsentAndHasNoBackfill(int place, String path) {
        run(OpenBox.class, box -> {
            box.put(0, new Open(null, "", null));
            box.put(place, new Open(null, null, null));
        });

        assertRefused(ClosedBox.class, path + " is absent, but is no longer @Nullable", "give it a @Backfill");
        run(BackfilledBox.class, box -> assertThat(box.get(place))
                .isEqualTo(new Backfilled(Role.GUEST, "none", new Filled(7, "here", 1))));
    }

    @Test
    void aBackfillLeavesAPresentZeroAlone() {
        store(OpenBox.class, new Open(Role.ADMIN, "", new Point(0, "")));

        assertBecomes(BackfilledBox.class, new Backfilled(Role.ADMIN, "", new Filled(0, "", 1)));
    }

    record Mail(String text) {
        Mail {
            Objects.checkIndex(0, text.length());
        }
    }

    record Link(KeyAddress<Checked> to, Id<Checked> by, BigDecimal fee, byte[] note, UUID token, Role role, int n) {}

    record RankedMail(String text, @Backfill("3") int rank) {
        RankedMail {
            Objects.checkIndex(0, text.length());
        }
    }

    @ActorType(name = "Box")
    static class Checked {
        @Key private long key;
        @SuppressWarnings("kay") private Mail from; // may stay unset
        @SuppressWarnings("kay") private Mail to; // may stay unset
        @SuppressWarnings("kay") private Mail copy; // may stay unset
        @SuppressWarnings("kay") private Link link; // may stay unset

        public void fill() { from = new Mail("a@b"); }
    }

    @ActorType(name = "Box")
    static class Ranked {
        @Key private long key;
        private @Nullable RankedMail from;
        private Optional<Mail> to;
        @SuppressWarnings("kay") private RankedMail copy; // may stay unset
        private @Nullable Link link;

        public String show() { return text(from, to, copy, link.fee()); }
    }

    @Test
    void aRecordThatIsNullUntilItIsSetStaysNull() {
        run(Checked.class, Checked::fill);

        run(Ranked.class,
                box -> assertThat(box.show()).isEqualTo("[RankedMail[text=a@b, rank=3], Optional.empty, null, 0]"));
    }

    record Times(LocalDateTime local, Date date, ZonedDateTime zoned, URI link, Set<Integer> marks) {}

    @ActorType(name = "Box")
    static class TimesBox extends Places<Times> {}

    record Shifted(Instant local, LocalDateTime date, OffsetDateTime zoned, Locale link, Set<Integer> marks) {}

    @ActorType(name = "Box")
    static class ShiftedBox extends Places<Shifted> {}

    record Lossless(LocalDateTime local, Instant date, @Formerly("zoned") ZonedDateTime due, String link,
            List<Long> marks) {}

    @ActorType(name = "Box")
    static class LosslessBox extends Places<Lossless> {}

    @Test
    void aFormChangesOnlyIfItsValuesKeepTheirMeaning() {
        Instant instant = Instant.ofEpochSecond(5);
        ZonedDateTime zoned = instant.atZone(ZoneId.of("Europe/Rome"));
        store(TimesBox.class, new Times(null, Date.from(instant), zoned, URI.create("a:b"), Set.of(4)));

        for (String place : List.of("field.", "elements: ", "packed[][].")) {
            assertRefused(ShiftedBox.class, place + "local was LocalDateTime and is now Instant, which cannot",
                    place + "date was Date and is now LocalDateTime", place + "link was URI and is now Locale",
                    place + "zoned was ZonedDateTime and is now OffsetDateTime");
        }
        assertBecomes(LosslessBox.class, new Lossless(null, instant, zoned, "a:b", List.of(4L)));
    }

    @ConvertedBy(Code.class)
    record Code(int number) {
        static String toStored(Code code) { return Integer.toString(code.number); }

        static Code fromStored(String text) { return new Code(Integer.parseInt(text)); }
    }

    @ConvertedBy(Pin.class)
    @Formerly("Code")
    record Pin(String digits) {
        static String toStored(Pin pin) { return pin.digits; }

        static Pin fromStored(String text) { return new Pin(text); }
    }

    @ActorType(name = "Box")
    static class StringBox extends Places<String> {}

    @ActorType(name = "Box")
    static class CodeBox extends Places<Code> {}

    @ActorType(name = "Box")
    static class PinBox extends Places<Pin> {}

    @Test
    void aConverterTakesOverPlainValuesAndThoseOfItsFormerName() {
        store(StringBox.class, "12");

        assertBecomes(CodeBox.class, new Code(12));
        assertBecomes(PinBox.class, new Pin("12"));
        assertRefused(CodeBox.class, "field was Pin and is now Code", "@Formerly(\"Pin\")");
        assertBecomes(StringBox.class, "12");
    }

    @ParameterizedTest
    @CsvSource({"0, field", "1, elements[]", "2, packed[]"})
    void aValueThatItsNewConverterRejectsRefusesTheStart(int place, String path) {
        run(StringBox.class, box -> {
            box.put(0, "1");
            box.put(place, "one");
        });

        assertRefused(CodeBox.class, path + " has a value that Code.fromStored rejects");
    }

    record Much(int kept, int zero, @Nullable Integer present, @Nullable Integer absent, OffsetDateTime time) {}

    @ActorType(name = "Box")
    static class MuchBox extends Places<Much> {}

    record Little(int kept) {}

    @ActorType(name = "Box")
    static class LittleBox extends Places<Little> {}

    @Test
    void aDroppedValueCountsOnceIfItIsPresent() {
        store(MuchBox.class, new Much(1, 0, 0, null, Instant.EPOCH.atOffset(ZoneOffset.UTC)));

        ActorSystemBuilder little =
                builder(LittleBox.class).discardFields(Set.of("Box.field", "Box.elements", "Box.packed"));

        assertThat(little.dryRun()).filteredOn(line -> line.matches(".* values? dropped.*"))
                .containsExactlyInAnyOrderElementsOf(Stream.of("field", "elements", "packed")
                        .flatMap(place -> Stream.of(place + ".present", place + ".time"))
                        .map(path -> "Box." + path + ": 1 value dropped")
                        .toList());
        little.start().close();
        assertBecomes(LittleBox.class, new Little(1));
    }

    @ActorType(name = "Box")
    static class Small {
        @Key private long key;
        @MaxLength(4) private String code = "";

        public void fill() { code = "12"; }
    }

    @ActorType(name = "Box")
    static class Grown {
        @Key private long key;
        private Code code;
        private @Nullable Integer none;
        private @Nullable Integer zero = 0;
        private @Nullable Filled point;
        private Year never;
        @Backfill("") private Optional<String> empty;
        @Backfill("10:30") private LocalTime time;
        @Backfill("EUR") private Currency currency;
        @Backfill("7") private Code other;
        private OffsetDateTime since = OffsetDateTime.parse("2030-01-02T03:04+01:00");
        private Optional<Locale> locale = Optional.of(Locale.GERMANY);
        private int[] marks = new int[2];

        public String initialized() { return text(since, locale, marks); }

        public String show() { return text(code, none, zero, point, never, empty, time, currency, other); }
    }

    @ActorType(name = "Box")
    static class Misfit {
        @Key private long key;
        private Code code;
        @Backfill("seven") private Code other;

        public String show() { return text(code, other); }
    }

    @Test
    void aNewFieldIsAbsentUnlessItHasAnInitializerOrABackfill() {
        run(Small.class, Small::fill);

        assertRefused(Misfit.class, "other has @Backfill(\"seven\"), which does not fit its type (Code)");
        assertThat(builder(Grown.class).dryRun()).contains("Box: none is new and starts as absent",
                "Box: zero is new and starts as 0", "Box: time is new and starts as 10:30");
        run(Grown.class, box -> assertThat(box.show())
                .isEqualTo("[Code[number=12], null, 0, null, null, Optional[], 10:30, EUR, Code[number=7]]"));
        run(Grown.class,
                box -> assertThat(box.initialized()).isEqualTo("[2030-01-02T03:04+01:00, Optional[de_DE], [0, 0]]"));
    }

    @ActorType(name = "Box")
    static class ByRole {
        @Key private long key;
        private Map<Role, String> names;

        public void only(Role role) { names.clear(); names.put(role, "ann"); }
    }

    @ActorType(name = "Box")
    static class ByFewer {
        @Key private long key;
        private Map<Fewer, String> names;

        public String show() { return text(names); }
    }

    @ActorType(name = "Box")
    static class ByUuid {
        @Key private long key;
        private Map<UUID, String> names;

        public String show() { return text(names); }
    }

    @Test
    void theKeysOfAMapKeepTheirTypeAndTheirConstants() {
        run(ByRole.class, box -> box.only(Role.ADMIN));
        assertRefused(ByUuid.class, "names was Map<Enum, String> and is now Map<UUID, String>");
        assertRefused(ByFewer.class, "a key of names is ADMIN, which is no longer a constant");

        run(ByRole.class, box -> box.only(Role.GUEST));
        run(ByFewer.class, box -> assertThat(box.show()).isEqualTo("[{GUEST=ann}]"));
    }

    @ActorType(name = "Box")
    static class Large {
        @Key private long key;
        private List<String> texts;
        private List<Integer> numbers;
        private int[] array;
        private String note = "";

        public void fill() {
            array = IntStream.range(0, 70_000).toArray();
            for (int number : array) {
                numbers.add(number);
                texts.add("x".repeat(number % 3));
            }
            note = numbers.toString();
        }

        public String show() { return text(text(texts, numbers, array, note).hashCode()); }
    }

    @ActorType(name = "Box")
    static class LargeOpen {
        @Key private long key;
        private List<@Nullable String> texts;
        private List<@Nullable Integer> numbers;
        private @Nullable Long[] array;
        private @Nullable String note;

        public void endWith(@Nullable String last) { texts.set(texts.size() - 1, last); }

        public String show() { return text(text(texts, numbers, array, note).hashCode()); }
    }

    @ActorType(name = "Box")
    static class LargeWide {
        @Key private long key;
        private List<String> texts;
        private List<Long> numbers;
        private long[] array;
        private String note = "";

        public String show() { return text(text(texts, numbers, array, note).hashCode()); }
    }

    @Test
    void valuesThatAreConvertedInPiecesGainAndLoseTheirFlags() {
        List<String> shown = new ArrayList<>();
        run(Large.class, box -> {
            box.fill();
            shown.add(box.show());
        });

        run(LargeOpen.class, box -> {
            assertThat(box.show()).isIn(shown);
            box.endWith(null);
        });
        assertRefused(LargeWide.class, "texts[] is absent");
        run(LargeOpen.class, box -> box.endWith(""));
        run(LargeWide.class, box -> assertThat(box.show()).isIn(shown));
    }

    @ActorType(name = "Box")
    static class Failing {
        @Key private long key;
        private @Nullable String note;
        private Year year;

        public void exist() { note = null; }

        public void fail() { note = ""; year = Year.of(2030); throw new IllegalStateException("Broken"); }
    }

    @ActorType(name = "Box")
    @Formerly("io.kay.upgrade.ChangedValuesTest.Failing")
    static class Mended {
        @Key private long key;
        @Backfill("none") private String note = "";
        private Year year;

        public void fail() {}

        public String show() { return text(note, year); }
    }

    @Test
    void anOpenPanicKeepsItsEvidenceAndRollsBackToTheBackfill() {
        try (Engine system = builder(Failing.class).commits(true).failurePolicy(FailurePolicy.PANIC).start()) {
            system.actors(Failing.class).of(1L).exist();
            assertThatThrownBy(system.actors(Failing.class).of(1L)::fail).isInstanceOf(PanickedException.class);
        }

        try (Engine system = builder(Mended.class).commits(true).failurePolicy(FailurePolicy.PANIC).start()) {
            Panic panic = system.panics().getFirst();
            assertThat(panic.before()).containsEntry("note", null);
            assertThat(panic.after()).containsEntry("year", Year.of(2030));
            system.rollBackAndDrop(panic.number()).join();
            assertThat(system.actors(Mended.class).of(1L).show()).isEqualTo("[none, null]");
        }
    }

    @ActorType(name = "Box")
    static class Skipped {
        @Key private long key;
        private Instant time = Instant.EPOCH;
        private boolean exists;

        public void exist() { exists = true; }

        public void fail() { time = Instant.ofEpochSecond(5); throw new IllegalStateException("Broken"); }
    }

    @ActorType(name = "Box")
    @Formerly("io.kay.upgrade.ChangedValuesTest.Skipped")
    static class SkippedOpen {
        @Key private long key;
        private @Nullable Instant time;
        private boolean exists;

        public void exist() { exists = true; }

        public void fail() { time = null; }

        public String show() { return text(time); }
    }

    @Test
    void whatASkippedHandlerLeftInTheJournalIsPresent() {
        KilledJournals.unpack("skipped", directory);

        try (Engine system = builder(SkippedOpen.class).failurePolicy(FailurePolicy.PANIC).start()) {
            assertThat(system.actors(SkippedOpen.class).of(1L).show()).isEqualTo("[1970-01-01T00:00:05Z]");
        }
    }
}
