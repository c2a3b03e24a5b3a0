package io.kay.internal.runs.state;

import static io.kay.internal.runs.state.Models.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.AskTimeoutException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.fixtures.Slow;
import io.kay.internal.runs.state.Models.Cell;
import io.kay.internal.runs.state.Models.Town;
import io.kay.internal.runs.state.Models.Walker;

/** Creates, counts and removes instances in one process. */
@Slow
class PopulationsTest {

    @ActorType
    static class Fragile {

        private World world;
        private int number;

        @Spawn
        public void born(int number) { this.number = 100 / (number - 7); }

        @Spawn
        public void bornAsGuest() { world.send(Town.class, "nowhere", town -> town.visit("me", 1)); }

        public void fail() { number = 1 / (number - number); }
    }

    @ActorType
    @OnFailure(FailurePolicy.PANIC)
    static class Nervous {

        @Key private int number;
        private int calls;

        public void call() { calls++; }

        public void fail() { calls = 1 / (calls - calls); }

        public int calls() { return calls; }
    }

    private final Engine system = Models.builder().actorType(Fragile.class).actorType(Nervous.class).build();
    private final Instances instances =
            new Instances(system, List.of(Walker.class, Town.class, Cell.class, Fragile.class, Nervous.class), LIMIT,
                    () -> {});

    PopulationsTest() {
        system.start();
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private List<String> walkers(int count, long seed, int position) {
        instances.remove();
        instances.populate(Models.walkers(system, count), seed, position);
        return Models.shown(system);
    }

    @Test
    void aGeneratorFollowsFromTheSeedThePositionAndTheIndexAlone() {
        List<String> three = walkers(3, 42, 0);

        assertThat(three).containsExactly("0 at 0 with SeededRandom[92386182522665819]",
                "1 at 0 with SeededRandom[6105306453628587187]", "2 at 0 with SeededRandom[8925724698583579830]");
        assertThat(walkers(40_000, 42, 0)).hasSize(40_000).containsAll(three);
        assertThat(walkers(3, 43, 0)).doesNotContainAnyElementsOf(three);
        assertThat(walkers(3, 42, 1)).doesNotContainAnyElementsOf(three).isNotEqualTo(walkers(3, 43, 0));
    }

    @Test
    void theRowsOfAFileBecomeInstancesAndTheFileIsClosed(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("towns.csv"), "Ulm,1\nBonn,2\n");
        AtomicBoolean closed = new AtomicBoolean();
        Actors<Town> towns = system.actors(Town.class);
        Population<Town> population = Population.of(towns,
                () -> Files.lines(file).map(line -> line.split(",")).onClose(() -> closed.set(true)), row -> row[0],
                (town, row, random) -> town.found(Integer.parseInt(row[1]), random));

        instances.populate(population, 1, 0);

        assertThat(towns.count()).isEqualTo(2);
        assertThat(towns.existing("Bonn").show()).startsWith("Bonn SMALL").contains("guest 1");
        assertThat(closed).isTrue();
        Files.delete(file);
        assertThatThrownBy(() -> instances.populate(population, 1, 0)).isInstanceOf(UncheckedIOException.class)
                .hasMessageContainingAll("The rows of Town cannot be read", "towns.csv");
    }

    @Test
    void theIndexIsTheKeyAndWhatBirthsSendIsHandled() {
        Actors<Cell> cells = system.actors(Cell.class);

        instances.populate(Population.of(cells, 1, (cell, _, _) -> cell.pass(20_000)), 1, 0);

        assertThat(cells.count()).isEqualTo(100);
        assertThat(Models.batons(system)).isEqualTo(20_000);
    }

    @Test
    void aKeyThatIsTakenTwiceFails() {
        assertThatThrownBy(() -> instances.populate(Population.of(system.actors(Town.class), 5,
                index -> "town " + index % 3, (town, _, random) -> town.found(0, random)), 1, 0))
                .hasMessageContaining("The key of the Town with index 3 is taken already");
        assertThatThrownBy(() -> instances.populate(
                Population.of(system.actors(Cell.class), 2, _ -> 9, (cell, _, _) -> cell.pass(1)), 1, 0))
                .hasMessageContaining("The key of the Cell with index 1 is taken already");
    }

    @Test
    void aPopulationThatDoesNotFitItsTypeIsRefused() {
        assertThatThrownBy(() -> Models.walkers(system, -1)).hasMessageContaining("Walker has the size -1");
        assertThatThrownBy(
                () -> Population.of(system.actors(Town.class), 1, (town, _, random) -> town.found(0, random)))
                .hasMessageContainingAll("Town.name is a String", "give populate a function for keys");
        assertThatThrownBy(() -> Population.of(system.actors(Walker.class), 1, index -> index,
                (walker, index, random) -> walker.born(index, random))).hasMessageContaining("Walker has no key");
        assertThatThrownBy(() -> instances
                .populate(Population.of(system.actors(Walker.class), 1, (walker, _, _) -> walker.walk()), 1, 0))
                .hasMessageContaining("give a lambda that calls a @Spawn method");
    }

    @Test
    void aBirthThatThrowsFailsThePopulation() {
        assertThatThrownBy(() -> instances.populate(
                Population.of(system.actors(Fragile.class), 10, (fragile, index, _) -> fragile.born(index)), 1, 0))
                .hasMessageContainingAll("The birth of the Fragile with index 7 has failed", "ArithmeticException");
    }

    @Test
    void aMessageOfABirthThatIsNotHandledFailsThePopulation() {
        assertThatThrownBy(() -> instances.populate(
                Population.of(system.actors(Fragile.class), 1, (fragile, _, _) -> fragile.bornAsGuest()), 1, 0))
                .hasMessageContainingAll("The births of Fragile have sent messages that were not handled", "Visit");
    }

    @Test
    void removingTakesTheParkedMessagesAndSparesOtherTypes() {
        Actors<Fragile> fragile = system.actors(Fragile.class);
        instances.populate(Population.of(fragile, 5, (one, index, _) -> one.born(index)), 1, 0);
        instances.populate(Models.walkers(system, 100_000), 1, 1);
        instances.populate(Models.towns(system, 3), 1, 2);
        fragile.send(fragile.all(), Fragile::fail);
        system.actors(Town.class).send("nowhere", town -> town.visit("me", 1));
        instances.settle();

        new Instances(system, List.of(Fragile.class, Walker.class), LIMIT, () -> {}).remove();

        assertThat(instances.count()).isEqualTo(3);
        assertThat(system.parked().list(10).join()).extracting(message -> message.type()).containsExactly("Town");
    }

    @Test
    void removingTakesAPanicAndTheMessagesThatItHoldsUp() {
        Actors<Nervous> nervous = system.actors(Nervous.class);
        Population<Nervous> population = Population.of(nervous, 1000, (one, _, _) -> one.call());
        instances.populate(population, 1, 0);
        assertThatThrownBy(() -> nervous.step(Nervous::fail).join()).hasMessageContaining("panicked");
        IntStream.range(0, 10).forEach(key -> nervous.send(key, Nervous::call));

        instances.remove();

        assertThat(system.panics()).isEmpty();
        assertThat(instances.count()).isZero();
        instances.populate(population, 1, 0);
        assertThat(system.collect(nervous.all(), nervous.question(Nervous::calls), Collectors.toSet()).join())
                .containsExactly(1);
    }

    @Test
    void anEndlessChainOfMessagesEndsTheWaitAtItsLimit() {
        system.actors(Cell.class).send(0, cell -> cell.pass(Integer.MAX_VALUE));

        assertThatThrownBy(new Instances(system, List.of(Cell.class), Duration.ofMillis(300), () -> {})::settle)
                .isInstanceOf(AskTimeoutException.class);
        system.stop(Duration.ZERO);
    }

    @Test
    void rowsOfUnknownNumberAreDealtEvenlyAndInGrowingStripes() {
        Spread spread = new Spread(List.of(0, 1, 2), Population.UNKNOWN);
        int[] counts = new int[3];
        int changes = 0;
        for (int i = 0, last = -1; i < 300_000; i++) {
            int domain = spread.next();
            counts[domain]++;
            changes += domain == last ? 0 : 1;
            last = domain;
            assertThat(counts[0] - counts[2]).isBetween(0, Math.max(1, counts[2] / 32));
        }
        assertThat(changes).isLessThan(2000);
    }
}
