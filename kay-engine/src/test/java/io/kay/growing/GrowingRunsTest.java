package io.kay.growing;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Runs seeds, a third each with 1, 2 and 4 workers: {@link GrowingRun} says what is done with each. */
@Slow
class GrowingRunsTest {

    private static final Seeds SEEDS = Seeds.of(GrowingRunsTest.class, 200, 200);
    private static final int NUMBERS_OF_WORKERS = 3;
    /** More than a broadcast visits in one go. */
    private static final int CROWD = 5_000;

    @ParameterizedTest(name = "{0} workers")
    @ValueSource(ints = {1, 2, 4})
    void instancesHoldWhatPlainJavaHolds(int workers) {
        SEEDS.filter(seed -> seed % NUMBERS_OF_WORKERS == workers / 2).forEach(seed -> {
            try (GrowingRun run = new GrowingRun(seed, workers)) {
                run.play();
            }
        });
    }

    /** With enough instances for a broadcast to take several turns although chunks are large. */
    @ParameterizedTest(name = "{0} workers")
    @ValueSource(ints = {1, 2, 4})
    void aCrowdHoldsWhatPlainJavaHolds(int workers) {
        try (GrowingRun run = GrowingRun.ofCrowd(Seeds.first() + workers, workers, CROWD)) {
            run.play();
        }
    }
}
