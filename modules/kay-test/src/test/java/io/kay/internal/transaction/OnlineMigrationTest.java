package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Fate;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.SnapshotException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.hidden.Hidden;
import io.kay.internal.storage.copy.DirectorySource;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.internal.transaction.migration.MigrationProgress;
import io.kay.internal.transaction.migration.MigrationProgress.State;
import io.kay.migration.Migration;
import io.kay.query.Query;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;
import io.kay.transaction.Unique;

@Slow
@Promise(page = "docs/migrations.md#use-other-instances",
        value = "An online migration waits for the last domain, and takes effect once through crashes")
class OnlineMigrationTest {

    private static final int ITEMS = 4 * Stocks.WAREHOUSES;

    /** Its first migration takes a negative quantity too, and has another name. */
    @ActorType(name = "Stock")
    public static class Corrected {
        private World world;
        @Key private String code;
        private int quantity;

        @Migration(value = 1, online = true)
        @Formerly("register")
        void enrol() {
            world.of(Stocks.Warehouse.class, Stocks.codeOf(code).warehouse()).register();
            quantity = Math.abs(quantity);
        }

        @Migration(value = 2, online = true)
        Fate move() {
            world.of(Stocks.Shelf.class, Stocks.codeOf(code)).add(quantity);
            world.of(Stocks.Warehouse.class, Stocks.codeOf(code).warehouse()).moved();
            return Fate.DIE;
        }
    }

    @ActorType(name = "Stock", layout = ActorType.Layout.COLUMNS)
    public static class Labelled {
        @Key private String code;
        @Hidden private int quantity;
        @Hidden private String secret = "swordfish";
        @Unique private @Nullable String label;
        private List<String> notes = new ArrayList<>();

        @Migration(value = 1, online = true)
        void label() {
            notes.add("labelled");
            label = "L" + Math.max(1, quantity);
            if (quantity < 0) {
                throw new RefusedException("No label for " + secret);
            }
        }

        public List<String> notes() {
            return notes;
        }
    }

    @ActorType(name = "Stock")
    public static class Overtaking {
        @Key private String code;
        private int quantity;

        @Migration(value = 1, online = true)
        void register() {}

        @Migration(2)
        void round() {
            quantity = quantity / 10 * 10;
        }
    }

    @TempDir private Path folder;

    private ActorTestKit open(Class<?> version) {
        Simulation simulation = Simulation.inOrder();
        ActorTestKit kay = new ActorTestKit(simulation.drive(Stocks.version(folder, version)).start(), simulation,
                "in order", "this test");
        kay.allowFailures();
        kay.run();
        return kay;
    }

    private void store(boolean withNegative) {
        try (ActorTestKit kay = open(Stocks.First.class)) {
            Stocks.fill(kay.system(), ITEMS);
            kay.actors(Stocks.First.class).of(Stocks.code(5)).add(withNegative ? -10 : 0);
        }
    }

    private static List<MigrationProgress> progress(ActorTestKit kay) {
        return ((Engine) kay.system()).migrations().resultNow();
    }

    @Test
    void olderInstancesAreMigratedOnceAndNewerOnesNever() {
        store(false);
        Stocks.version(folder, Stocks.Second.class).dryRun();
        for (long migrated : List.of(ITEMS, 0)) {
            try (ActorTestKit kay = open(Stocks.Second.class)) {
                assertThat(progress(kay)).hasSize(2)
                        .allMatch(each -> each.state() == State.FINISHED && each.migrated() == migrated);
                assertThat(kay.count(Stocks.Second.class)).isEqualTo(migrated == 0 ? 1 : 0);
                kay.actors(Stocks.Second.class).of("1/new").add(1);
                Stocks.assertMigratedOnceAndInOrder(kay.system(), ITEMS, 0);
            }
        }
    }

    @Test
    void aFailedInstanceHoldsUpLaterMigrationsUntilItsStateIsCorrected() {
        store(true);
        try (ActorTestKit kay = open(Stocks.Second.class)) {
            kay.actors(Stocks.Second.class).of("1/new").add(1);
            kay.advance(Duration.ofSeconds(2));
            MigrationProgress first = progress(kay).getFirst();
            assertThat(first).extracting("state", "remaining", "migrated", "failed")
                    .containsExactly(State.FAILING, 1L, ITEMS - 1L, 1L);
            assertThat(first.failures()).extracting("message").containsExactly("A quantity of -5");
            assertThat(progress(kay).getLast()).extracting("state", "remaining", "obstacle")
                    .containsExactly(State.WAITING, (long) ITEMS, "the migration Stock.register");

            Stocks.add(kay.system(), Stocks.code(5), 20);
            kay.advance(Duration.ofMinutes(5));
            Stocks.add(kay.system(), Stocks.code(5), -10);

            assertThat(progress(kay)).allMatch(each -> each.state() == State.FINISHED && each.failures().isEmpty());
            Stocks.assertMigratedOnceAndInOrder(kay.system(), ITEMS, 0);
        }
    }

    @Test
    void aCorrectedMethodRunsOnlyForWhatIsLeft() {
        store(true);
        open(Stocks.Second.class).close();
        try (ActorTestKit kay = open(Corrected.class)) {
            Stocks.assertMigratedOnceAndInOrder(kay.system(), ITEMS, 0);
        }
    }

    @Test
    void uniqueValuesAreClaimedAndHiddenOnesNotShown() {
        store(true);
        try (ActorTestKit kay = open(Labelled.class)) {
            kay.advance(Duration.ofSeconds(2));
            assertThat(progress(kay).getFirst().failures()).extracting(MigrationProgress.Failure::message)
                    .satisfiesExactlyInAnyOrder(taken -> assertThat(taken).contains("label is taken"),
                            own -> assertThat(own).contains("No label for").doesNotContain("swordfish"));
            assertThat(kay.actors(Labelled.class).of(Stocks.code(5)).notes()).isEmpty();
            assertThat(kay.actors(Labelled.class).of(Stocks.code(6)).notes()).containsExactly("labelled");
        }
    }

    @Test
    void nobodyElseCanRunIt() {
        try (ActorTestKit kay = open(Stocks.Second.class)) {
            Actors<Stocks.Second> stock = kay.actors(Stocks.Second.class);
            stock.of("1/tea").add(1);
            var message = new Stocks$Second__Plain.MoveMigration2();

            assertThatThrownBy(() -> stock.of("1/tea").move()).hasMessageContaining("Second.move");
            assertThatThrownBy(() -> kay.system().ask(stock.key("1/tea"), message).join())
                    .hasMessageContaining("move is a migration, which only kay runs");
            assertThatThrownBy(() -> kay.transactions().run(() -> kay.transactions().call(stock.key("1/tea"), message)))
                    .hasMessageContaining("only kay runs");
            assertThat(kay.count(Stocks.Shelf.class)).isZero();
        }
    }

    @Test
    void anUnfinishedMigrationCanNeitherGoNorBeOvertaken() {
        store(true);
        assertThatThrownBy(() -> open(Overtaking.class)).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("register", "round");
        open(Stocks.Second.class).close();
        assertThatThrownBy(() -> open(Stocks.First.class)).isInstanceOf(SnapshotException.class)
                .hasMessageContainingAll("Stock.register", "discard-fields");
        try (ActorTestKit kay = open(Corrected.class)) {
            Stocks.assertMigratedOnceAndInOrder(kay.system(), ITEMS, 0);
        }
    }

    @Test
    void aFinishedMigrationMayGoAndDoesNotRunAgainIfItReturns() {
        store(false);
        try (ActorTestKit kay = open(Stocks.Second.class)) {
            kay.actors(Stocks.Second.class).of("1/new").add(1);
        }
        Stocks.version(folder, Stocks.First.class)
                .rerunMigrations(Set.of("Stock.register:none", "Stock.move:none"))
                .start()
                .close();
        try (ActorTestKit kay = open(Stocks.Second.class)) {
            Stocks.assertMigratedOnceAndInOrder(kay.system(), ITEMS, 0);
        }
    }

    @Test
    void theFormerTypeMayGoOnceAllHaveMoved() {
        store(false);
        open(Stocks.Second.class).close();
        try (ActorTestKit kay = open(TestBed.Blank.class)) {
            Stocks.assertMigratedOnceAndInOrder(kay.system(), ITEMS, 0);
        }
    }

    @Test
    void aMigrationThatWasGivenUpRunsWhenItReturns() {
        store(true);
        open(Labelled.class).close();
        Simulation simulation = Simulation.inOrder();
        simulation.drive(Stocks.version(folder, Stocks.First.class))
                .discardFields(Set.of("Stock.label", "Stock.notes", "Stock.secret"))
                .start()
                .close();
        try (ActorTestKit kay = open(Labelled.class)) {
            kay.advance(Duration.ofSeconds(2));
            assertThat(kay.actors(Labelled.class).of(Stocks.code(6)).notes()).containsExactly("labelled");
        }
    }

    @Test
    void aReadOnlyStartOnlyCountsWhatIsLeft() {
        store(false);
        try (StateCopy copy = StateCopy.of(new DirectorySource(folder), null);
                Engine system = Stocks.version(new ActorSystemBuilder(), Stocks.Second.class).store(copy).start()) {
            assertThat(Query.from(system.actors(Stocks.Warehouse.class)).count().join()).isZero();
            assertThat(system.migrations().join().getFirst()).extracting("state", "remaining", "obstacle")
                    .containsExactly(State.WAITING, (long) ITEMS, "a start that is not read-only");
        }
    }

    private static void advance(Simulation simulation, Duration time, int steps) {
        long end = simulation.time() + time.toNanos();
        int left = steps;
        while (left > 0 && (simulation.step() || simulation.moveToTimer(end))) {
            left--;
        }
    }

    @Test
    void itBeginsAfterTheLastDomainAndTakesEffectOnceThroughCrashesAndTraffic() throws IOException {
        for (int run = 0; run < Effort.count(2, 2); run++) {
            rollOut(Seeds.first() + run);
        }
    }

    /** What a service does while some instances have moved, and others not. */
    private static void deliver(Simulation simulation, ActorSystem system, String code) {
        Actors<Stocks.Second> stock = system.actors(Stocks.Second.class);
        try {
            await(simulation, system.ask(stock.key(code), new Stocks$Second__Plain.Add(100)));
        } catch (CompletionException moved) {
            assertThat(moved).hasCauseInstanceOf(NoSuchInstanceException.class);
            await(simulation, system.ask(system.actors(Stocks.Shelf.class).key(Stocks.codeOf(code)),
                    new Stocks$Shelf__Plain.Add(100)));
        }
    }

    /** Time must pass, as the locks of a crashed domain end only by a timeout. */
    private static void await(Simulation simulation, CompletableFuture<?> answer) {
        while (!answer.isDone()) {
            advance(simulation, Duration.ofMinutes(2), 1);
        }
        answer.join();
    }

    private static void rollOut(long seed) throws IOException {
        Simulation simulation = Simulation.seeded(seed);
        SplittableRandom random = new SplittableRandom(seed);
        AtomicReference<Class<?>> version = new AtomicReference<>(Stocks.First.class);
        try (CrashingDomains domains =
                new CrashingDomains(simulation, 3,
                        builder -> Stocks.version(builder, version.get()).askTimeout(Duration.ofMinutes(1)))) {
            CrashingDomains.Domain first = domains.all().getFirst();
            IntStream.range(0, ITEMS)
                    .forEach(item -> first.engine().actors(Stocks.First.class).of(Stocks.code(item)).add(item));
            version.set(Stocks.Second.class);
            for (int number = 0; number < 3; number++) {
                advance(simulation, Duration.ofSeconds(5), Integer.MAX_VALUE);
                assertThat(domains.all())
                        .allMatch(each -> each.engine().actors(Stocks.Warehouse.class).countHere() == 0);
                domains.all().get(number).stop();
                domains.all().get(number).resume(number);
            }
            for (int item = 0; item < ITEMS; item++) {
                advance(simulation, Duration.ofMillis(300), random.nextInt(150));
                if (item % 4 == 3) {
                    int number = random.nextInt(3);
                    domains.all().get(number).crash();
                    domains.all().get(number).resume(number);
                }
                deliver(simulation, first.engine(), Stocks.code(item));
            }
            advance(simulation, Duration.ofMinutes(2), Integer.MAX_VALUE);
            Stocks.assertMigratedOnceAndInOrder(first.engine(), ITEMS, 100);
            assertThat(Query.from(first.engine().actors(Stocks.Second.class)).count().join()).isZero();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("The seed " + seed + " has failed", e);
        }
    }
}
