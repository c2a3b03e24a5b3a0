package io.kay.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actors;
import io.kay.Alarm;
import io.kay.KeyAddress;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.KilledJournals;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.hidden.Hidden;
import io.kay.index.Index;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.transaction.Unique;
import io.kay.upgrade.Backfill;

/** The classes are releases of one actor type, which open one directory in turn. */
@Slow
@Promise(page = "docs/migrations.md",
        value = "A migration takes effect once, also after a skipped release, or the start changes nothing")
class StartMigrationsTest {

    @TempDir private Path directory;

    private ActorSystemBuilder settings() {
        return new ActorSystemBuilder().workers(1)
                .partitions(2)
                .askTimeout(Duration.ofMinutes(2))
                .commits(true)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false)); // so changes are only in the log
    }

    private ActorSystemBuilder builder(Class<?> type) {
        return settings().actorType(type);
    }

    private <A> void run(Class<A> type, Consumer<Actors<A>> calls) {
        try (Engine system = builder(type).start()) {
            calls.accept(system.actors(type));
        }
    }

    private void goBack(Class<?> type, String migration) {
        builder(type).discardFields(Set.of("Customer." + migration)).start().close();
    }

    private void storeCustomers(String... names) {
        run(First.class, all -> Stream.of(names)
                .forEach(name -> all.of(name.substring(0, 3).toLowerCase(Locale.ROOT)).set(name, 350)));
    }

    private String idOf(Class<?> type, String login) {
        try (Engine system = builder(type).start()) {
            return "Customer " + system.actors(type).find(login).join().orElseThrow();
        }
    }

    private void assertAnn(Class<? extends Shown> type, String expected) {
        run(type, all -> assertThat(all.of("ann").show()).isEqualTo(expected));
    }

    private void assertRefused(Class<?> type, String... texts) {
        assertThatThrownBy(builder(type)::start).isInstanceOf(SnapshotException.class).hasMessageContainingAll(texts);
    }

    abstract static class Shown {
        @Key protected String login;

        public abstract String show();
    }

    abstract static class Customer extends Shown {
        protected String name = "";
        protected long credit;

        public void set(String name, long credit) { this.name = name; this.credit = credit; }

        public void spoil() {
            name = "Half Done";
            credit = 1;
            throw new IllegalStateException("as the test wants");
        }

        @Override
        public String show() { return name + " " + credit; }
    }

    @ActorType(name = "Customer")
    static class First extends Customer {}

    @ActorType(name = "Customer")
    static class Split extends Shown {
        private String first = "";
        @Index private String last = "";
        private BigDecimal credit = BigDecimal.ZERO;

        @Migration(2)
        void inEuros(long credit) { this.credit = BigDecimal.valueOf(credit, 2); }

        @Migration(1)
        void splitName(String name) {
            first = name.substring(0, name.indexOf(' '));
            last = name.substring(name.indexOf(' ') + 1);
        }

        @Override
        public String show() { return last + ", " + first + " " + credit; }
    }

    @Test
    void migrationsTakeFormerFieldsOnceAndAnIndexHasTheirValues() throws IOException {
        storeCustomers("Ann Lee", "Bob Lee", "Eve Fox");
        run(Split.class, all -> assertThat(
                Query.from(all).where(Condition.of("last", Operator.IN, "Lee")).ids().join()).hasSize(2));
        assertAnn(Split.class, "Lee, Ann 3.50");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).anyMatch(file -> file.getFileName().toString().contains("before-upgrade"));
        }
    }

    @Test
    void onlyADryRunShowsValuesAndItChangesNothing() {
        storeCustomers("Ann Lee");
        assertThat(builder(Split.class).dryRun().toString()).contains(
                "Customer: migration 1 (splitName) ran on 1 instances",
                " before: {login=ann, name=Ann Lee, credit=350}",
                " after: {login=ann, first=Ann, last=Lee, credit=3.50}");
        assertAnn(First.class, "Ann Lee 350");
        try (Engine system = builder(Split.class).start()) {
            assertThat(system.restoreReport()).noneMatch(line -> line.contains("Lee") || line.contains("dropped"));
        }
    }

    @Test
    void aMigrationThatThrowsNamesItsInstanceAndChangesNothing() {
        storeCustomers("Ann Lee", "Madonna");
        String madonna = idOf(First.class, "mad");
        assertRefused(Split.class, madonna + ": migration 1 (splitName)", "StringIndexOutOfBoundsException");
        assertAnn(First.class, "Ann Lee 350");
    }

    record Names(String first, String last) {}

    @ActorType(name = "Customer")
    static class Joined extends Shown {
        private String display = "";
        private BigDecimal credit = BigDecimal.ZERO;

        @Migration(1)
        Names splitName(String name) { return new Names(name.substring(0, 3), name.substring(4)); }

        @Migration(2)
        void inEuros(long credit) { this.credit = BigDecimal.valueOf(credit, 2); }

        @Migration(3)
        void join(String first, String last, BigDecimal credit, @Backfill("Dr") String title, @Nullable Long age) {
            display = title + " " + last + " " + first + " " + credit + " " + age;
        }

        @Override
        public String show() { return display; }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSkippedReleaseMakesNoDifference(boolean skipped) {
        storeCustomers("Ann Lee");
        if (!skipped) {
            assertAnn(Split.class, "Lee, Ann 3.50");
        }
        assertAnn(Joined.class, "Dr Lee Ann 3.50 null");
    }

    @ActorType(name = "Customer")
    @Formerly("io.kay.migration.StartMigrationsTest.First")
    static class Doubled extends Customer {
        @Migration(1)
        void twice() { credit *= 2; }
    }

    @Test
    void goingBackAndForwardRunsNothingTwice() {
        storeCustomers("Ann Lee");
        assertAnn(Doubled.class, "Ann Lee 700");
        assertRefused(First.class, "(twice), which this version lacks");
        goBack(First.class, "twice");
        assertAnn(First.class, "Ann Lee 700");
        assertAnn(Doubled.class, "Ann Lee 700");
    }

    @Test
    void instancesOfAFirstStartAreNotMigrated() {
        run(Doubled.class, all -> all.of("ann").set("Ann Lee", 350));
        assertAnn(Doubled.class, "Ann Lee 350");
    }

    @ActorType(name = "Customer")
    static class Inserted extends Customer {
        @Migration(1)
        void bonus() { credit++; }

        @Migration(2)
        void twice() { credit *= 2; }
    }

    @ActorType(name = "Customer")
    static class Renamed extends Customer {
        @Migration(1) @Formerly("twice")
        void redouble() { credit *= 2; }
    }

    @ActorType(name = "Customer")
    static class Pruned extends Customer {
        @Migration(2)
        void bonus() { credit++; }
    }

    @Test
    void theMethodsMustContinueTheStoredHistory() {
        storeCustomers("Ann Lee");
        assertRefused(Pruned.class, "have not had migration 1");
        assertAnn(Doubled.class, "Ann Lee 700");
        assertRefused(Inserted.class, "have had twice under that number", "the number 2");
        assertAnn(Renamed.class, "Ann Lee 700");
        assertAnn(Pruned.class, "Ann Lee 701");
    }

    @ActorType(name = "Customer")
    static class Misspelt extends Customer {
        @Migration(1)
        void fix(String nmae) { name = nmae; }
    }

    @ActorType(name = "Customer")
    static class Mistyped extends Customer {
        @Migration(1)
        void fix(String credit) { name = credit; }
    }

    @ActorType(name = "Customer")
    static class Sending extends Customer {
        private World world;

        @Migration(1)
        void tell() { world.send(Sending.class, "bob", bob -> bob.set("Bob", 1)); }
    }

    @ActorType(name = "Customer")
    static class Overtaking extends Customer {
        @Migration(value = 1, online = true)
        void bonus() { credit++; }

        @Migration(2)
        void twice() { credit *= 2; }
    }

    @Test
    void whatCannotWorkIsRefusedWithTheWayOut() {
        storeCustomers("Ann Lee");
        assertRefused(Misspelt.class, "takes nmae, but the stored fields are [login, name, credit]");
        assertRefused(Mistyped.class, "The stored credit has the type Long, not String");
        assertRefused(Sending.class, "world.send", "online = true");
        assertRefused(Overtaking.class, "migration 2 (twice) would run before the online migration 1 (bonus)");
    }

    @ActorType(name = "Customer")
    static class Failing extends Customer {
        @Migration(value = 1, online = true)
        void bonus() { throw new IllegalStateException("as the test wants"); }
    }

    @ActorType(name = "Customer")
    static class Mended extends Customer {
        @Migration(value = 1, online = true)
        void bonus() { credit++; }
    }

    @Test
    void anUnfinishedOnlineMigrationIsNeitherOvertakenNorDeletedUnlessItIsGivenUp() {
        storeCustomers("Ann Lee");
        assertAnn(Failing.class, "Ann Lee 350");
        assertRefused(Overtaking.class, "yet to migrate 1 instances");
        assertRefused(First.class, "Customer.bonus has yet to migrate 1 instances");
        builder(First.class).discardFields(Set.of("Customer.bonus")).start().close();
        assertThat(builder(Mended.class).dryRun()).anyMatch(line -> line.contains("(bonus) will run on 1 instances"));
    }

    @Test
    void aFinishedOnlineMigrationThatReturnsMarksNobody() {
        run(Mended.class, all -> all.of("ann").set("Ann Lee", 350));
        goBack(First.class, "bonus");
        assertAnn(First.class, "Ann Lee 350");
        assertAnn(Failing.class, "Ann Lee 350");
        assertAnn(Overtaking.class, "Ann Lee 700");
    }

    @Test
    void instancesThatAreOnlyInAJournalAreNotPassedOver() {
        KilledJournals.unpack("ann", directory);
        assertThatThrownBy(builder(Doubled.class).failurePolicy(FailurePolicy.PANIC)::start)
                .hasMessageContaining("has a journal to replay");
        builder(First.class).failurePolicy(FailurePolicy.PANIC).start().close(); // only this policy replays a journal
        assertAnn(First.class, "Ann Lee 350");
        assertAnn(Doubled.class, "Ann Lee 700");
    }

    @Test
    void theStateBeforeAnOpenPanicIsMigratedToo() {
        storeCustomers("Ann Lee");
        try (Engine system = builder(First.class).failurePolicy(FailurePolicy.PANIC).start()) {
            assertThatThrownBy(system.actors(First.class).of("ann")::spoil).isInstanceOf(PanickedException.class);
            system.snapshot().join();
        }
        try (Engine system = builder(Doubled.class).failurePolicy(FailurePolicy.PANIC).start()) {
            system.rollBackAndDrop(_ -> true).join();
            assertThat(system.actors(Doubled.class).of("ann").show()).isEqualTo("Ann Lee 700");
        }
    }

    @ActorType(name = "Customer")
    static class Guarded extends Shown {
        @Unique private @Nullable String name;
        private long credit;

        public void rename(String to) { name = to; }

        @Override
        public String show() { return String.valueOf(name); }
    }

    @ActorType(name = "Customer")
    static class Shortened extends Shown {
        @Unique private @Nullable String name;
        private long credit;

        @Migration(1)
        void shorten() { name = name == null ? null : name.substring(4); }

        public void rename(String to) { name = to; }

        @Override
        public String show() { return String.valueOf(name); }
    }

    @Test
    void uniqueValuesFollowAndNewDuplicatesRefuseTheStart() {
        run(Guarded.class, all -> {
            all.of("ann").rename("Ann Lee");
            all.of("bob").rename("Bob Lee");
        });
        assertRefused(Shortened.class, "Customer.name is unique", idOf(Guarded.class, "ann"),
                idOf(Guarded.class, "bob"));
        run(Guarded.class, all -> all.of("bob").rename("Bob Fox"));
        run(Shortened.class, all -> {
            assertThat(Query.from(all).where(Condition.of("name", Operator.IN, "Lee")).ids().join()).hasSize(1);
            assertThatThrownBy(() -> all.of("eve").rename("Lee")).isInstanceOf(RefusedException.class);
            all.of("eve").rename("Ann Lee");
        });
        goBack(Guarded.class, "shorten");
        run(Guarded.class, all -> { // without the migration, the rule has its first name again
            assertThatThrownBy(() -> all.of("dan").rename("Lee")).isInstanceOf(RefusedException.class);
            assertThatThrownBy(() -> all.of("ann").rename("Ann Lee")).isInstanceOf(RefusedException.class);
            all.of("dan").rename("Bob Fox");
        });
    }

    @ActorType(name = "Customer")
    static class Secret extends Shown {
        private long credit;
        private int hash;

        @Migration(1)
        void hash(@Hidden String name) { hash = Integer.parseInt(name) % 7; }

        @Override
        public String show() { return ""; }
    }

    @Test
    void hiddenValuesAppearNeitherInExamplesNorInFailures() {
        storeCustomers("1234567");
        assertThat(builder(Secret.class).dryRun().toString()).contains("before:").doesNotContain("1234567");
        storeCustomers("Ann Lee");
        assertThatThrownBy(builder(Secret.class)::start).hasMessageContaining("NumberFormatException")
                .hasMessageNotContaining("Ann Lee")
                .cause()
                .hasMessageNotContaining("Ann Lee");
    }

    @ActorType(name = "Customer")
    static class Listed extends Shown {
        private List<String> name;
        private List<Long> credit;

        @Migration(1)
        void list(String name, long credit) { this.name.addAll(List.of(name.split(" "))); }

        @Override
        public String show() { return name + " " + credit; }
    }

    @Test
    void aCollectionThatAMigrationFillsStartsEmptyAndAnyOtherIsConverted() {
        storeCustomers("Ann Lee");
        assertAnn(Listed.class, "[Ann, Lee] [350]");
    }

    enum Level { LOW, MIDDLE, HIGH }

    enum Fewer { LOW, HIGH }

    record Line(String product, int cents, List<String> notes) {}

    @ActorType(name = "Order")
    static class Rich {
        @Key private String login;
        private Level level = Level.LOW;
        private LocalDateTime placed;
        private List<Line> lines;
        private Map<Integer, Currency> currencies;
        private Map<Level, int[]> scores;
        private @Nullable Names names;
        private KeyAddress<Rich> friend = new KeyAddress<>(Rich.class, "");
        private List<Long> numbers;

        public void fill(Level level) {
            this.level = level;
            placed = LocalDateTime.of(2030, 1, 2, 3, 4);
            lines.add(new Line("tea", 250, List.of("hot")));
            currencies.put(7, Currency.getInstance("EUR"));
            scores.put(Level.HIGH, new int[] {1, 2});
            friend = new KeyAddress<>(Rich.class, "bob");
            IntStream.range(0, 30_000).forEach(i -> numbers.add((long) i));
        }
    }

    @ActorType(name = "Order")
    static class Reshaped extends Shown {
        private World world;
        private Fewer level = Fewer.LOW;
        private Instant placed = Instant.EPOCH;
        private String text = "";
        @Index private List<Long> numbers;
        private Alarm reminder;

        @Migration(1)
        void mergeLevels(String level) {
            if (level.equals("MIDDLE")) {
                this.level = Fewer.HIGH;
            }
        }

        @Migration(2)
        void reshape(LocalDateTime placed, List<Line> lines, Map<Integer, Currency> currencies,
                Map<Level, int[]> scores,
                Optional<Names> names, KeyAddress<Rich> friend, List<Long> numbers) {
            this.placed = placed.toInstant(ZoneOffset.UTC);
            text = lines + " " + currencies.get(7) + scores.get(Level.HIGH)[1] + names + friend.key();
            this.numbers.clear();
            numbers.forEach(number -> this.numbers.add(-number));
            reminder.at(world.now().plusSeconds(3600));
        }

        @OnAlarm("reminder")
        void remind() {}

        @Override
        public String show() { return level + " " + placed + text + numbers.getLast() + reminder.isSet(); }
    }

    @Test
    void parametersHaveAllKindsOfValuesAndAFieldKeepsThoseThatFit() {
        run(Rich.class, all -> Stream.of(Level.values()).forEach(level -> all.of(level.name()).fill(level)));
        run(Reshaped.class, all -> {
            assertThat(all.of("LOW").show()).isEqualTo("LOW 2030-01-02T03:04:00Z"
                    + "[Line[product=tea, cents=250, notes=[hot]]] EUR2Optional.emptybob-29999true");
            assertThat(all.of("MIDDLE").show()).isEqualTo(all.of("HIGH").show()).startsWith("HIGH");
        });
    }
}
