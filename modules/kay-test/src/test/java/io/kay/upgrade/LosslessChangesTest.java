package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.index.Index;
import io.kay.plain.Calls;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;
import io.kay.transaction.Unique;
import io.kay.upgrade.ChangedValuesTest.Places;

/** The changes of a type that need no code, at each depth, and the refusals of all others. */
@Slow
@Promise(page = "docs/changing-actors.md",
        value = "A change that loses nothing needs no code, and a refusal shows the method to write")
class LosslessChangesTest {

    enum Level { IRON, GOLD, SILVER }

    enum Rank {
        @Formerly({"SILVER", "gold", "GOLD"})
        BEST, @Formerly("")
        IRON
    }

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

    private <A> List<String> run(Class<A> type, Consumer<A> calls) {
        try (Engine system = builder(type).start()) {
            calls.accept(system.actors(type).of(1L));
            return system.restoreReport();
        }
    }

    private <T> void store(Class<? extends Places<T>> type, T value) {
        run(type, box -> IntStream.range(0, 3).forEach(place -> box.put(place, value)));
    }

    private List<String> assertBecomes(Class<? extends Places<?>> type, Object expected) {
        return run(type, box -> IntStream.range(0, 3)
                .forEach(place -> assertThat(box.get(place)).as("place %d", place).isEqualTo(expected)));
    }

    private String refusal(Class<?> type) {
        return catchThrowableOfType(SnapshotException.class, builder(type)::dryRun).getMessage();
    }

    record Simple(long cents, int count, @Nullable Long none, String text, Level constant, Level renamed,
            @MaxLength(8) String loose, String tight, Map<Level, Integer> keyed, List<Level> many) {}

    record Wider(BigDecimal cents, BigInteger count, @Nullable BigDecimal none, Rank text, String constant,
            Rank renamed,
            String loose, @MaxLength(3) String tight, Map<Rank, BigDecimal> keyed, Set<Rank> many) {}

    @ActorType(name = "Box")
    static class SimpleBox extends Places<Simple> {}

    @ActorType(name = "Box")
    static class WiderBox extends Places<Wider> {}

    private static Simple simple(String text, String tight, Map<Level, Integer> keyed) {
        return new Simple(Long.MIN_VALUE, 0, null, text, Level.GOLD, Level.SILVER, "Ωmega", tight, keyed,
                List.of(Level.GOLD, Level.SILVER, Level.IRON));
    }

    @Test
    void numbersTextsAndConstantsKeepTheirValues() {
        store(SimpleBox.class, simple("gold", "ann", Map.of(Level.GOLD, 7)));

        assertThat(assertBecomes(WiderBox.class,
                new Wider(BigDecimal.valueOf(Long.MIN_VALUE), BigInteger.ZERO, null, Rank.BEST, "GOLD", Rank.BEST,
                        "Ωmega", "ann", Map.of(Rank.BEST, BigDecimal.valueOf(7)), Set.of(Rank.BEST, Rank.IRON))))
                .contains("Box: field.cents was long and is now BigDecimal",
                        "Box: field.text was String and is now Rank",
                        "Box.field.many: 1 duplicate dropped", "Box.elements.many: 1 duplicate dropped",
                        "Box.packed.many: 1 duplicate dropped");
    }

    @ParameterizedTest
    @CsvSource({"0, migrateField(FormerField field)", "1, migrateElements(List<FormerElements> elements)",
            "2, 'migratePacked(Map<String, List<FormerPacked>> packed)'"})
    void aValueThatDoesNotFitIsRefusedWithItsInstanceAndTheMethodToWrite(int place, String method) {
        store(SimpleBox.class, simple("IRON", "", Map.of()));

        run(SimpleBox.class, box -> box.put(place, simple("secret", "", Map.of())));

        assertThat(refusal(WiderBox.class)).containsPattern("^Box \\S+: ")
                .contains("text is a text that is none of [BEST, IRON]", "@Migration(1) void " + method,
                        "(long cents, int count, @Nullable Long none, String text, String constant,")
                .doesNotContain("secret");
    }

    @Test
    void aTextAboveItsNewBoundAndKeysThatMergeAreRefused() {
        store(SimpleBox.class, simple("IRON", "anna", Map.of()));
        assertThat(refusal(WiderBox.class)).contains("field.tight has 4 chars, but @MaxLength declares 3");

        store(SimpleBox.class, simple("IRON", "", Map.of(Level.GOLD, 1, Level.SILVER, 2)));
        assertThat(refusal(WiderBox.class)).contains("keyed has two keys that both become BEST");
    }

    record Stop(int number, @Nullable String name, ZonedDateTime time) {}

    record Halt(@Formerly("number") long platform, @Nullable String name, ZonedDateTime time) {}

    record One(String text, String blank, int zero, @Nullable Stop stop, @Nullable Stop none, @Nullable Level absent) {}

    record Several(@Formerly("text") Set<String> texts, List<String> blank, List<Long> zero, List<Halt> stop,
            List<Halt> none, @Nullable List<Rank> absent) {}

    @ActorType(name = "Box")
    static class OneBox extends Places<One> {}

    @ActorType(name = "Box")
    static class SeveralBox extends Places<Several> {}

    private static final ZonedDateTime TIME = ZonedDateTime.parse("2030-01-02T03:04+01:00[Europe/Paris]");

    @Test
    void aComponentBecomesAList() {
        store(OneBox.class, new One("ann", "", 0, new Stop(3, null, TIME), null, null));

        assertBecomes(SeveralBox.class, new Several(Set.of("ann"), List.of(), List.of(0L),
                List.of(new Halt(3, null, TIME)), List.of(), null));
    }

    record Checked(String code, String level, int count) {
        Checked {
            Objects.checkIndex(0, code.length());
        }
    }

    record Rechecked(String code, Rank level, List<Integer> count) {
        Rechecked {
            Objects.checkIndex(0, code.length());
        }
    }

    @ActorType(name = "Box")
    @SuppressWarnings("kay") // some fields are never set
    static class Singles {
        @Key private long key;
        private String email = "";
        private String blank = "";
        private int number;
        private BigDecimal price = BigDecimal.ZERO;
        private @Nullable Stop stop;
        private ZonedDateTime time;
        private ZonedDateTime never;
        @SuppressWarnings("kay") private Checked unset; // may stay unset
        @SuppressWarnings("kay") private Checked stillUnset; // may stay unset
        private Map<String, Stop> stops;

        public void fill() {
            email = "a".repeat(300_000);
            number = 4;
            price = new BigDecimal("1.50");
            stop = new Stop(3, "Nord", TIME);
            time = TIME;
            stops.put("a", stop);
        }
    }

    @ActorType(name = "Box")
    @SuppressWarnings("kay") // a field is never set
    static class Lists {
        @Key private long key;
        @Formerly("email") private Set<String> emails;
        private List<String> blank;
        @MaxLength(2) private List<Long> number;
        private List<BigDecimal> price;
        private List<Halt> stop;
        private List<ZonedDateTime> time;
        private List<ZonedDateTime> never;
        private List<Checked> unset;
        @SuppressWarnings("kay") private Rechecked stillUnset; // may stay unset
        private Map<String, List<Halt>> stops;

        public String show() {
            return Arrays.asList(emails.iterator().next().length(), blank, number, price, stop, time, never, unset,
                    stillUnset, stops).toString();
        }
    }

    @Test
    void aFieldBecomesAListWhichIsEmptyIfItWasNeverSet() {
        run(Singles.class, Singles::fill);

        Halt halt = new Halt(3, "Nord", TIME);
        assertThat(run(Lists.class, box -> assertThat(box.show())
                .isEqualTo("[300000, [], [4], [1.50], [%s], [%s], [], [], null, {a=[%s]}]", halt, TIME, halt)))
                .contains("Box: emails was String and is now Set<String>")
                .noneMatch(line -> line.contains("dropped") || line.contains("#"));
    }

    record Tag(String name) {
        @Override
        public boolean equals(Object other) { return other instanceof Tag tag && name.equalsIgnoreCase(tag.name); }

        @Override
        public int hashCode() { return name.length(); }
    }

    @ActorType(name = "Box")
    static class Repeating {
        @Key private long key;
        private List<String> names;
        private List<Tag> tags;

        public void fill(int count) {
            IntStream.range(0, 2 * count).forEach(i -> names.add("n" + i % count));
            tags.addAll(List.of(new Tag("b"), new Tag("a"), new Tag("B")));
        }
    }

    @ActorType(name = "Box")
    static class Distinct {
        @Key private long key;
        private Set<String> names;
        private Set<Tag> tags;

        public String without(String name) {
            return List.of(names.remove(name), names.contains(name), names.size(), tags).toString();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 12_000})
    void aListThatBecomesASetLosesItsDuplicatesOnce(int count) {
        run(Distinct.class, box -> box.without(""));
        run(Repeating.class, box -> box.fill(count));

        assertThat(run(Distinct.class, box -> assertThat(box.without("n1"))
                .isEqualTo("[true, false, %d, [Tag[name=b], Tag[name=a]]]", count - 1)))
                .contains("Box.names: " + count + " duplicates dropped", "Box.tags: 1 duplicate dropped");
        assertThat(builder(Distinct.class).dryRun()).contains("Box: 1 instances unchanged");
    }

    @ActorType(name = "Box")
    static class Narrow {
        @Key private long key;
        private List<Integer> numbers;
        private List<String> levels;
        private Map<Short, String> byNumber;
        private Map<Level, Long> byLevel;
        private Map<String, String> byText;

        public void fill(int count) {
            for (int i = 0; i < count; i++) {
                numbers.addAll(Collections.nCopies(5, i));
                levels.add(Level.values()[i % 3].name());
                byNumber.put((short) i, "v" + i);
            }
            byLevel.putAll(Map.of(Level.IRON, 1L, Level.SILVER, 2L));
            byText.putAll(Map.of("IRON", "i", "gold", "g"));
        }
    }

    @ActorType(name = "Box")
    static class Wide {
        @Key private long key;
        private Set<Long> numbers;
        private List<Rank> levels;
        private Map<Long, String> byNumber;
        private Map<Rank, BigDecimal> byLevel;
        private Map<Rank, String> byText;

        public String show() {
            return Arrays.asList(numbers.size(), numbers.stream().allMatch(n -> ("v" + n).equals(byNumber.get(n))),
                    levels.size(), levels.getLast(), byLevel.get(Rank.BEST), byText.get(Rank.BEST)).toString();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 18_000})
    void elementsAndKeysChangeInCollectionsOfAnySize(int count) {
        run(Narrow.class, box -> box.fill(count));

        run(Wide.class, box -> assertThat(box.show()).isEqualTo("[%d, true, %d, BEST, 2, g]", count, count));
    }

    enum Medal {
        IRON, @Formerly("GOLD")
        FIRST, SILVER
    }

    @ActorType(name = "Box")
    static class Holder {
        private World world;
        @Key private long key;
        @Unique private @Nullable Level level;
        @Unique private @Nullable Long number;
        @Index private String group = "";

        public void take(Level newLevel, long newNumber, String newGroup) {
            level = newLevel;
            number = newNumber;
            group = newGroup;
        }

        public void later() {
            world.sendAfter(Duration.ofHours(1), new KeyAddress<>(Holder.class, 3L),
                    Calls.message(Holder.class, other -> other.take(Level.SILVER, 9, "gold")));
        }
    }

    @ActorType(name = "Box")
    @Formerly("io.kay.upgrade.LosslessChangesTest.Holder")
    static class NextHolder {
        @Key private long key;
        @Unique private @Nullable Medal level;
        @Unique private @Nullable BigDecimal number;
        @Index private Rank group = Rank.BEST;

        public void take(Medal newLevel, BigDecimal newNumber, Set<Rank> newGroup) {
            level = newLevel;
            number = newNumber;
            group = newGroup.iterator().next();
        }
    }

    @Test
    void uniqueValuesIndexesAndStoredMessagesFollow() {
        Path file = directory.resolve("state.zip");
        try (ActorTestKit kay = ActorTestKit.of(Holder.class).failurePolicy(FailurePolicy.UNDO).commits().inOrder()) {
            kay.actors(Holder.class).of(1L).take(Level.GOLD, 7, "gold");
            kay.actors(Holder.class).of(3L).later();
            kay.saveState(file);
        }

        try (ActorTestKit kay =
                ActorTestKit.of(NextHolder.class).failurePolicy(FailurePolicy.UNDO).savedState(file).inOrder()) {
            kay.advance(Duration.ofHours(1));
            NextHolder other = kay.actors(NextHolder.class).of(2L);
            assertThatThrownBy(() -> other.take(Medal.FIRST, BigDecimal.ONE, Set.of(Rank.IRON)))
                    .isInstanceOf(RefusedException.class);
            assertThatThrownBy(() -> other.take(Medal.IRON, new BigDecimal("7.0"), Set.of(Rank.IRON)))
                    .isInstanceOf(RefusedException.class);
            assertThat(Query.from(kay.actors(NextHolder.class))
                    .where(LosslessChangesTest_NextHolder__Fields.GROUP.is(Rank.BEST))
                    .count()
                    .join()).isEqualTo(2);
        }
    }

    @ActorType(name = "Box")
    static class ByLevel {
        @Key private Level key;
        private int uses;

        public void use() { uses++; }
    }

    @ActorType(name = "Box")
    static class ByMedal {
        @Key private Medal key;
        private int uses;

        public void use() { uses++; }
    }

    @Test
    void aConstantInAKeyKeepsItsName() {
        try (Engine system = builder(ByLevel.class).start()) {
            system.actors(ByLevel.class).of(Level.GOLD).use();
        }

        assertThat(refusal(ByMedal.class)).contains("a constant in the key (key text) has @Formerly");
    }

    record Money(BigDecimal amount, String currency) {}

    @ActorType(name = "Box")
    static class CentsBox extends Places<Long> {}

    @ActorType(name = "Box")
    static class TextBox extends Places<String> {}

    @ActorType(name = "Box")
    static class MoneyBox {
        @Key private long key;
        @SuppressWarnings("kay") private Money field; // may stay unset

        public void set(Money money) { field = money; }
    }

    @Test
    void anotherTypeIsRefusedWithTheMethodToWrite() {
        run(CentsBox.class, box -> box.put(0, 150L));

        assertThat(refusal(TextBox.class)).contains("field was long and is now String, which cannot be converted",
                "@Migration(1) void migrateField(long field, List<Long> elements, Map<String, List<Long>> packed)");
        assertThat(refusal(MoneyBox.class)).contains("field was long and is now Money",
                "@Migration(1) void migrateField(long field)");
    }
}
