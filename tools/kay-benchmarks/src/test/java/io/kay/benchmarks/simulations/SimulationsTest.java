package io.kay.benchmarks.simulations;

import static io.kay.benchmarks.simulations.Competitor.workers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;

import io.kay.benchmarks.simulations.Competitor.Kind;
import io.kay.benchmarks.simulations.Sky.Flight;
import io.kay.fixtures.Slow;

/** The variants of a model do the same, at the size that the comparison declares. */
@Slow
class SimulationsTest {

    private static final int BIRDS = 400;
    private static final int ANIMALS = 1500;
    private static final int STEPS = 100;

    private static Map<String, Double> after(int steps, Run run) {
        try (run) {
            run.advance(steps);
            return run.observe();
        }
    }

    private static Sample sample(LongFunction<Run> model) {
        return Sample.of(model, 5, 20, STEPS);
    }

    @Test
    void theFlocksThatShareTheSkyFlyExactlyAlike() {
        List<Flight> flights = Sky.scatter(BIRDS, 1);

        assertThat(after(STEPS, new ArtemisFlock(flights))).isEqualTo(after(STEPS, new ObjectFlock(flights)))
                .isNotEqualTo(after(0, new ObjectFlock(flights)));
    }

    /** Both find the neighbours in spaces of their own, and add them in another order. */
    @Test
    void theFlocksOfKayAndMasonDifferOnlyByRounding() {
        List<Flight> flights = Sky.scatter(BIRDS, 1);
        Map<String, Double> objects = after(30, new ObjectFlock(flights));

        assertThat(List.of(after(30, new KayFlock(flights, workers(2))), after(30, new MasonFlock(flights))))
                .allSatisfy(other -> assertThat(other).hasSize(2)
                        .allSatisfy((name, sum) -> assertThat(sum).isCloseTo(objects.get(name), within(1e-9))));
    }

    @Test
    void theFlockInKayDoesNotDependOnTheWorkers() {
        List<Flight> flights = Sky.scatter(BIRDS, 1);

        assertThat(after(STEPS, new KayFlock(flights, workers(2))))
                .isEqualTo(after(STEPS, new KayFlock(flights, workers(1))));
    }

    @Test
    void herdsInKayDoNotDependOnTheWorkers() {
        assertThat(after(STEPS, new KayHerds(ANIMALS, 1, workers(2))))
                .isEqualTo(after(STEPS, new KayHerds(ANIMALS, 1, workers(1))));
    }

    /** Only in MASON do the animals act one by one, as declared. So this also shows that the lotteries stand for that. */
    @Test
    void allHerdsHaveTheStatisticsOfThoseInMason() {
        Sample declared = sample(seed -> new MasonHerds(ANIMALS, seed));

        assertThat(List.<LongFunction<Run>>of(seed -> new KayHerds(ANIMALS, seed, workers(1)),
                seed -> new ObjectHerds(ANIMALS, seed),
                seed -> new ArtemisHerds(ANIMALS, seed)))
                .allSatisfy(model -> assertThat(sample(model).differences(declared)).isEmpty());
        assertThat(sample(seed -> new ObjectHerds(ANIMALS * 5 / 4, seed)).differences(declared))
                .as("differences of a larger herd")
                .isNotEmpty();
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD) // no interrupt ends a read of a pipe
    void theTableMeasuresEachSideOfBothModels() throws Exception {
        String section = SimulationTable.measure(List.of("--count=256", "--warmups=1", "--repeats=1"));

        for (String model : List.of("flocking", "wolves and sheep")) {
            assertThat(Kind.values()).allSatisfy(
                    side -> assertThat(section).containsPattern("\\| " + model + " \\| " + side.title + " \\| \\d"));
        }
    }
}
