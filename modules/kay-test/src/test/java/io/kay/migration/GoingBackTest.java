package io.kay.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actors;
import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;

/** The classes are releases of one actor type, which open one directory in any order. */
@Slow
@Promise(page = "docs/releases.md",
        value = "Going back and forward again gives the values of the straight way, or a refusal whose remedy leads"
                + " there, unless it skips a migration with an unchanged actor class")
class GoingBackTest {

    @TempDir private Path directory;
    private final Simulation simulation = Simulation.inOrder();
    private List<String> report = List.of();

    abstract static class Cart {
        @Key protected String owner;
        protected List<Long> prices;
        protected Map<String, Integer> visits;
        protected long credit;

        public void put(long price) { prices.add(price); }

        public void pay(long amount) { credit += amount; }

        public void putMany() {
            LongStream.rangeClosed(1, 50_000).forEach(this::put);
            LongStream.range(0, 500).forEach(day -> visits.put("day " + day, 1));
        }

        public long credit() { return credit; }

        public long computed() { return -1; }
    }

    @ActorType(name = "Cart")
    static class Old extends Cart {}

    @ActorType
    static class Census {
        @Key private String name;
        private int carts;

        public int add(int more) { return carts += more; }
    }

    private ActorSystemBuilder release(Class<?> cart, String... choices) {
        return withoutCensus(cart).actorType(Census.class).rerunMigrations(Set.of(choices));
    }

    private ActorSystemBuilder withoutCensus(Class<?> cart) {
        return simulation.drive(new ActorSystemBuilder())
                .workers(1)
                .partitions(2)
                .failurePolicy(FailurePolicy.UNDO)
                .commits(true)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .actorType(cart);
    }

    private void open(ActorSystemBuilder release, Consumer<ActorTestKit> calls) {
        Engine engine = release.start();
        try (ActorTestKit kay = new ActorTestKit(engine, simulation, "in order", "this test")) {
            report = engine.restoreReport();
            kay.allowFailures();
            kay.advance(Duration.ofSeconds(2));
            calls.accept(kay);
        }
    }

    private <A extends Cart> void run(Class<A> cart, Consumer<Actors<A>> calls, String... choices) {
        open(release(cart, choices), kay -> calls.accept(kay.actors(cart)));
    }

    private void visit(Class<?> cart, String... choices) {
        open(release(cart, choices), _ -> {});
    }

    /** Starts an older release, with the setting that gives up the migrations and fields which it lacks. */
    private void goBack(Class<?> cart, String... lacking) {
        open(release(cart).discardFields(Stream.of(lacking).map(name -> "Cart." + name).collect(Collectors.toSet())),
                _ -> {});
    }

    private String refusal(ActorSystemBuilder release) {
        SnapshotException refused = catchThrowableOfType(SnapshotException.class, () -> open(release, _ -> {}));
        assertThat(refused).as("the refusal").isNotNull();
        return refused.getMessage();
    }

    private void fill(String owner) {
        run(Old.class, all -> {
            all.of(owner).put(500);
            all.of(owner).pay(3);
        });
    }

    private void assertComputed(Class<? extends Cart> cart, long ann, long bob, String... choices) {
        run(cart, all -> assertThat(List.of(all.of("ann").computed(), all.of("bob").computed()))
                .containsExactly(ann, bob), choices);
    }

    abstract static class WithTotal extends Cart {
        protected long total;

        @Override
        public long computed() { return total; }
    }

    @ActorType(name = "Cart")
    static class Summed extends WithTotal {
        @Migration(1)
        void sumUp() { total = prices.stream().mapToLong(price -> price).sum() + visits.size(); }
    }

    @Test
    void aMigrationWhoseFieldWasDroppedRunsAgain() {
        fill("ann");
        visit(Summed.class);
        assertThat(report).containsOnlyOnce("Cart: total gets its value from migration 1 (sumUp)")
                .noneMatch(line -> line.contains("starts as"));
        goBack(Old.class, "sumUp", "total");
        assertThat(report).filteredOn(line -> line.contains("total")).containsExactly("Cart.total: 1 value dropped");
        fill("ann");
        run(Old.class, all -> all.of("bob").putMany());

        assertComputed(Summed.class, 1000, 1_250_025_500);
        assertThat(report).anyMatch(line -> line.contains("(sumUp) runs again"));
        visit(Summed.class);
        assertThat(report).noneMatch(line -> line.contains("sumUp"));
    }

    @ActorType(name = "Cart")
    static class Scaled extends WithTotal {
        @Migration(1)
        void sumUp() { total = prices.stream().mapToLong(price -> price).sum(); }

        @Migration(2)
        void scale() { total *= 10; }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void laterMigrationsOfThatFieldRunAgainTooAtOnceOrInSteps(boolean inSteps) {
        fill("ann");
        assertComputed(Scaled.class, 5000, 0);
        goBack(Old.class, "sumUp", "scale", "total");
        fill("bob");
        if (inSteps) {
            goBack(Summed.class, "scale");
            assertComputed(Summed.class, 500, 500);
        }
        assertComputed(Scaled.class, 5000, 5000);
    }

    @ActorType(name = "Cart")
    static class Unmaintained extends WithTotal {}

    @Test
    void aFieldThatWasKeptMayBeOutOfDateSoTheStartAsks() {
        fill("ann");
        visit(Summed.class);
        run(Unmaintained.class, all -> all.of("ann").put(20), "Cart.sumUp:none");

        assertThat(refusal(release(Summed.class))).contains("Cart.sumUp:all", "Cart.sumUp:rest", "Cart.sumUp:none");
        assertComputed(Summed.class, 520, 0, "Cart.sumUp:all");
    }

    @Test
    void aDroppedFieldDoesNotComeBackWithoutItsMigration() {
        fill("ann");
        visit(Summed.class);
        goBack(Old.class, "sumUp", "total");
        fill("bob");

        assertThat(refusal(release(Unmaintained.class))).contains("Start a version that has sumUp first");
        visit(Summed.class);
        assertComputed(Unmaintained.class, 500, 500, "Cart.sumUp:none");
        goBack(Old.class, "total");
        assertThat(refusal(release(Unmaintained.class))).contains("Cart.sumUp:none");
        assertComputed(Unmaintained.class, 0, 0, "Cart.sumUp:none");
    }

    @ActorType(name = "Cart")
    static class InCents extends Cart {
        @Migration(1)
        void toCents() { credit *= 100; }

        @Override
        public long computed() { return credit; }
    }

    @ParameterizedTest
    @CsvSource({"all, 30000, 300", "rest, 300, 300", "none, 300, 3"})
    void aChangeInPlaceRunsWhereTheUserChoosesAndOnlyAtThatStart(String choice, long ann, long bob) {
        fill("ann");
        visit(InCents.class);
        goBack(Old.class, "toCents");
        fill("bob");
        visit(Old.class);

        assertThat(refusal(release(InCents.class))).contains("change credit in place",
                "Cart.toCents:rest runs it on the 1 that have not had it");
        assertComputed(InCents.class, ann, bob, "Cart.toCents:" + choice);
        assertComputed(InCents.class, ann, bob, "Cart.toCents:" + choice);
        goBack(Old.class, "toCents");
        assertComputed(InCents.class, ann, bob, "Cart.toCents:" + choice);
    }

    /** It has deleted the migration of {@link InCents}, and has the same fields as {@link Old}. */
    @ActorType(name = "Cart")
    static class AfterCents extends Cart {
        @Override
        public long computed() { return credit; }
    }

    @Test
    void theFirstStartWithoutAMigrationAsksWhyItIsGone() {
        fill("ann");
        visit(InCents.class);

        assertThat(refusal(release(Old.class))).contains("add Cart.toCents to kay.snapshot.discard-fields",
                "add Cart.toCents:none to kay.snapshot.rerun-migrations");
    }

    @Test
    void laterReleasesNeedNoSettingForAMigrationThatWasDeleted() {
        fill("ann");
        visit(InCents.class);
        run(AfterCents.class, all -> all.of("bob").pay(200), "Cart.toCents:none");

        run(Unmaintained.class, all -> all.of("bob").pay(100));
        run(Pruned.class, all -> assertThat(all.of("bob").credit()).isEqualTo(301));
    }

    @ParameterizedTest
    @ValueSource(classes = {AfterCents.class, Pruned.class})
    void whatTheOldVersionHasWrittenDoesNotSkipTheMigration(Class<? extends Cart> later) {
        fill("ann");
        visit(InCents.class);
        goBack(Old.class, "toCents");
        fill("bob");
        visit(Old.class);

        assertThat(refusal(release(later))).contains("Start a version that has toCents first", "Cart.toCents:none");

        assertComputed(InCents.class, 300, 300, "Cart.toCents:rest");
        visit(later, "Cart.toCents:none");
    }

    @Test
    void aSkipIsFreeWhileTheOldVersionHasChangedNothing() {
        fill("ann");
        visit(InCents.class);
        goBack(Old.class, "toCents");

        run(Pruned.class, all -> assertThat(all.of("ann").credit()).isEqualTo(301));
    }

    @Test
    void aSettingSaysThatAChangedClassIsStillTheOlderOrMaySkip() {
        fill("ann");
        visit(InCents.class);
        goBack(Old.class, "toCents");
        fill("bob");

        goBack(Unmaintained.class, "toCents");
        visit(Unmaintained.class);
        assertThat(refusal(release(AfterCents.class))).contains("Cart.toCents:none");
        assertComputed(AfterCents.class, 300, 3, "Cart.toCents:none");
        visit(Pruned.class);
    }

    @ActorType(name = "Cart")
    static class Charged extends WithTotal {
        @Migration(1)
        void charge() {
            prices.add(7L);
            total = prices.size();
        }
    }

    @ActorType(name = "Cart")
    static class Emptied extends WithTotal {
        @Migration(1)
        void charge() {
            total = prices.size();
            prices.clear();
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void oneThatAlsoChangesACollectionIsNotRunAgainUnasked(boolean adds) {
        Class<? extends Cart> cart = adds ? Charged.class : Emptied.class;
        fill("ann");
        visit(cart);
        goBack(Old.class, "charge", "total");

        assertThat(refusal(release(cart))).contains("dropped values of total", "change prices in place")
                .doesNotContain("Cart.charge:rest");
        assertThat(refusal(release(cart, "Cart.charge:rest"))).contains("Cart.charge:none");
        assertComputed(cart, 0, 0, "Cart.charge:none");
    }

    @ActorType(name = "Cart")
    static class CopiedAndScaled extends WithTotal {
        @Migration(1)
        void copy() { total = credit; }

        @Migration(2)
        void toCents() { credit *= 100; }
    }

    @Test
    void norIsOneWhoseInputALaterOneHasChanged() {
        fill("ann");
        visit(CopiedAndScaled.class);
        goBack(Old.class, "copy", "toCents", "total");

        assertThat(refusal(release(CopiedAndScaled.class))).contains("A later migration may have changed credit");
    }

    @ActorType(name = "Cart")
    static class Pruned extends Cart {
        @Migration(2)
        void tip() { credit++; }
    }

    @Test
    void goingBackFromAVersionThatHasRemovedAFieldAndItsMigrationComputesItAgain() {
        fill("ann");
        visit(Summed.class);
        open(release(Pruned.class).discardFields(Set.of("Cart.total")), _ -> {});
        goBack(Summed.class, "tip");

        assertComputed(Summed.class, 500, 0);
    }

    @Test
    void butADeletedMigrationOfALaterVersionStaysDone() {
        fill("ann");
        visit(InCents.class);
        run(Pruned.class, all -> all.of("bob").pay(200));
        goBack(InCents.class, "tip");

        assertComputed(InCents.class, 301, 200);
    }

    @ActorType(name = "Cart")
    static class Labelled extends Cart {
        private String label = "";

        public void label(String text) { label = text; }
    }

    @ActorType(name = "Cart")
    static class Parsed extends WithTotal {
        @Migration(1)
        void parse(String label) { total = Long.parseLong(label); }
    }

    @ActorType(name = "Cart")
    static class LabelledWithTotal extends WithTotal {
        private String label = "";

        public void label(String text) { label = text; }
    }

    private void parseAnn() {
        run(Labelled.class, all -> all.of("ann").label("7"));
        visit(Parsed.class);
    }

    @Test
    void aVersionThatHasDeletedTheMethodAndWhatItTakesIsANewerOne() {
        parseAnn();
        run(Unmaintained.class, all -> all.of("bob").put(1), "Cart.parse:none");

        assertComputed(Parsed.class, 7, 0);
    }

    @Test
    void theRestGetsTheFieldsThatAMigrationTakes() {
        parseAnn();
        goBack(LabelledWithTotal.class, "parse");
        run(LabelledWithTotal.class, all -> all.of("bob").label("8"));

        assertThat(refusal(release(Parsed.class))).contains("Cart.parse:rest");
        assertComputed(Parsed.class, 7, 8, "Cart.parse:rest");
    }

    @Test
    void aSecondRunThatFailsNamesTheWayAroundIt() {
        parseAnn();
        goBack(Labelled.class, "parse", "total");

        assertThat(refusal(release(Parsed.class))).contains("NumberFormatException", "add Cart.parse:none to");
        assertComputed(Parsed.class, 0, 0, "Cart.parse:none");
    }

    @ActorType(name = "Cart")
    static class Counted extends Cart {
        private World world;

        @Migration(value = 1, online = true)
        void enrol() {
            if (credit < 0) {
                throw new IllegalStateException("as the test wants");
            }
            world.of(Census.class, "all").add(1);
        }
    }

    private void assertCounted(int carts, String... choices) {
        open(release(Counted.class, choices),
                kay -> assertThat(kay.actors(Census.class).of("all").add(0)).isEqualTo(carts));
    }

    @Test
    void anOnlineMigrationRunsOnTheRestIfThatIsChosen() {
        fill("ann");
        assertCounted(1);
        assertThat(refusal(release(Old.class))).contains("add Cart.enrol to kay.snapshot.discard-fields");
        goBack(Old.class, "enrol");
        fill("bob");

        assertThat(refusal(release(Counted.class))).contains("effects outside its instance", "Cart.enrol:rest");
        assertCounted(2, "Cart.enrol:rest");
    }

    @Test
    void theStartAsksIfAnotherTypeHasLostWhatAnOnlineMigrationMayHaveDone() {
        fill("ann");
        assertCounted(1);
        open(withoutCensus(Old.class).discardFields(Set.of("Cart.enrol"))
                .snapshots(SnapshotSettings.in(directory).discardTypes(Set.of("Census"))),
                _ -> {});

        assertThat(refusal(release(Counted.class))).contains("Cart.enrol:all");
        assertCounted(1, "Cart.enrol:all");
    }

    @Test
    void anOnlineMigrationThatWasGivenUpGoesOnWhereItWas() {
        fill("ann");
        run(Old.class, all -> all.of("bob").pay(-1));
        assertCounted(1);
        open(release(Old.class).discardFields(Set.of("Cart.enrol")), _ -> {});

        assertCounted(1);
        run(Counted.class, all -> all.of("bob").pay(1));
        assertCounted(2);
    }

    @ActorType(name = "Cart")
    static class Wider extends WithTotal {
        private long level;

        @Migration(1)
        void start() { level = 1; }

        @Migration(2)
        void migrateLevel() { level++; }

        public void remind() {}

        public void sum() { total = 9; }
    }

    @ActorType(name = "Cart")
    static class Narrow extends Cart {
        private int level;
        private String note = "";

        @Migration(1)
        void start() { level = 1; }
    }

    @ActorType(name = "Cart")
    static class Advised extends Cart {
        private int level;
        private String note = "";

        @Migration(3)
        void migrateLevel3(long level) { this.level = (int) level; }

        @Override
        public long computed() { return level; }
    }

    @Test
    void oneRefusalListsAllObstaclesAndItsRemediesWork() {
        fill("ann");
        open(release(Wider.class), kay -> {
            Actors<Wider> carts = kay.actors(Wider.class);
            carts.of("ann").sum();
            kay.system().timer("remind").sendAfter(Duration.ofDays(1), carts.all(), carts.message(Wider::remind));
            kay.actors(Census.class).of("all").add(1);
        });
        String remind = Wider.class.getCanonicalName() + ".Remind";

        assertThat(refusal(withoutCensus(Narrow.class))).startsWith("The start is refused for 5 reasons")
                .contains("@Migration(3) void migrateLevel3(long level)", "delete the older migrations of the class")
                .endsWith("start with kay.snapshot.discard-fields=Cart.migrateLevel,Cart.total"
                        + " kay.snapshot.discard-types=Census"
                        + " kay.snapshot.discard-messages=" + remind);

        open(withoutCensus(Advised.class).discardFields(Set.of("Cart.total"))
                .snapshots(SnapshotSettings.in(directory)
                        .discardTypes(Set.of("Census"))
                        .discardMessages(Set.of(remind))),
                kay -> assertThat(kay.actors(Advised.class).of("ann").computed()).isEqualTo(2));
    }

    @Test
    void aChoiceNeedsItsForm() {
        for (String entry : List.of("Cart.sumUp", "sumUp:all", "Cart.sumUp:some")) {
            assertThatIllegalArgumentException().isThrownBy(() -> release(Old.class, entry))
                    .withMessageContainingAll("rerun-migrations", entry, "Order.sumUp:all");
        }
        assertThatIllegalArgumentException().isThrownBy(() -> release(Old.class, "Cart.a:all", "Cart.a:none"));
    }

    /** In these files, a migration has run on ann, and then {@link Old} has created bob as {@link #fill} does. */
    private void unpack(String name) throws IOException {
        unpack("gone-back.zip", name);
    }

    private void unpack(String archive, String name) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/test/resources/stored", archive));
                Stream<Path> files = Files.walk(zip.getPath(name))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = directory.resolve(zip.getPath(name).relativize(file).toString());
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

    @Test
    void whereFirHasGoneBackADroppedFieldIsComputedAgain() throws IOException {
        unpack("fir-summed");

        assertComputed(Summed.class, 500, 500);
    }

    @Test
    void whereFirHasGoneBackAChangeInPlaceIsAskedAbout() throws IOException {
        unpack("fir-in-cents");

        assertThat(refusal(release(InCents.class))).contains("Cart.toCents:none").doesNotContain("Cart.toCents:rest");
        assertComputed(InCents.class, 300, 3, "Cart.toCents:none");
    }

    @Test
    void aNoteOfGinkgoOpensWithItsClassesAndRefusesALaterMigration() throws IOException {
        unpack("note-1-in-cents");
        visit(Old.class);

        assertThat(refusal(release(Pruned.class))).contains("Start a version that has toCents first");
    }

    /** The reason is a stamp of {@link Old}, so unlike the note of Ginkgo it also stops a release without migrations. */
    @Test
    void aStoredNoteKnowsThatItsVersionHasGoneBack() throws IOException {
        unpack("notes-2.zip", "gone-back");

        assertThat(refusal(release(AfterCents.class))).contains("Start a version that has toCents first");
        assertComputed(InCents.class, 300, 300, "Cart.toCents:rest");
    }

    /** Here {@link AfterCents} has followed the migration, and has paid 200 to bob. */
    @Test
    void aStoredNoteKnowsThatItsMigrationWasDeleted() throws IOException {
        unpack("notes-2.zip", "deleted");

        run(Pruned.class, all -> assertThat(all.of("bob").credit()).isEqualTo(201));
    }

    @Test
    void aStoredNoteKnowsWhichInstancesHaveHadItsMigration() throws IOException {
        unpack("note-1-in-cents");

        assertComputed(InCents.class, 300, 300, "Cart.toCents:rest");
    }
}
