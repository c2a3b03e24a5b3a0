package io.kay.internal.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** The sketch and the sampling of recipients, beside exact counts. */
class HeavyHittersTest {

    private static final int ALL = Integer.MAX_VALUE;

    @Test
    @Slow
    void eachCountIsWithinItsErrorAndNoFrequentInstanceIsMissed() {
        Seeds.of(HeavyHittersTest.class, 30, 100).forEach(seed -> {
            SplittableRandom random = new SplittableRandom(seed);
            Map<Long, Long> exact = new HashMap<>();
            List<HeavyHitters> seconds = new ArrayList<>();
            for (int left = random.nextInt(1, 5); left > 0; left--) {
                seconds.add(new HeavyHitters());
                int instances = 1 << random.nextInt(1, 20);
                int shift = random.nextInt(100); // other instances are hot in each second
                for (int call = random.nextInt(10_000); call > 0; call--) {
                    long id = shift + (long) Math.pow(instances, random.nextDouble()); // as by Zipf's law
                    seconds.getLast().add(id, 1);
                    exact.merge(id, 1L, Long::sum);
                }
            }
            long total = exact.values().stream().mapToLong(Long::longValue).sum();
            long bound = 2 * total / HeavyHitters.CAPACITY;

            Ranking ranking = HeavyHitters.top(seconds, ALL);

            assertThat(ranking.total()).isEqualTo(total);
            assertThat(ranking.top()).isSortedAccordingTo(Ranking.HIGHEST_FIRST);
            for (Ranking.Entry entry : ranking.top()) {
                assertThat(exact.remove(entry.id())).isBetween(entry.value(), entry.value() + entry.error());
                assertThat(entry.error()).isLessThanOrEqualTo(bound);
            }
            assertThat(exact.values()).as("those that are not listed").allMatch(calls -> calls <= bound);
        });
    }

    @Test
    void aSketchStaysSmallAndFindsAnInstanceThatBecomesHotLate() {
        HeavyHitters sketch = new HeavyHitters();
        for (long id = 1; id <= 200_000; id++) {
            sketch.add(id, 1);
            if (id > 196_000) {
                sketch.add(0, 1);
            }
        }

        List<Ranking.Entry> kept = HeavyHitters.top(List.of(sketch), ALL).top();

        assertThat(kept).hasSizeLessThanOrEqualTo(HeavyHitters.CAPACITY);
        assertThat(kept.getFirst().id()).isZero();
    }

    /** The seeds are fixed, as the bound of a sample fails by chance in up to 3 of 1,000 cases. */
    @Test
    void aSampleOfHeavyTrafficIsWithinItsErrorAlsoIfTheTrafficIsPeriodic() {
        int calls = 300_000;
        int misses = 0;
        for (long seed = 0; seed < 50; seed++) {
            RecipientSampler sampler = new RecipientSampler(1, seed);
            Second second = new Second(1, 0);
            for (int call = 0; call < calls; call++) {
                sampler.called(second, call % 10 < 7 ? 0 : call);
            }

            Ranking ranking = HeavyHitters.top(List.of(second.recipientsOf(1)), 1);

            Ranking.Entry hottest = ranking.top().getFirst();
            assertThat(hottest.id()).isZero();
            assertThat(hottest.error()).isBetween(1L, calls / 10L);
            assertThat((double) hottest.value() / ranking.total()).isBetween(0.65, 0.75);
            misses += Math.abs(hottest.value() - 0.7 * calls) > hottest.error() ? 1 : 0;
        }
        assertThat(misses).isZero();
    }

    @Test
    void eachSecondBeginsWithExactCounts() {
        RecipientSampler sampler = new RecipientSampler(1, 0);
        Second busy = new Second(1, 0);
        Second quiet = new Second(2, 0);
        for (int call = 0; call < 101_000; call++) {
            sampler.called(call < 100_000 ? busy : quiet, 7);
        }

        assertThat(HeavyHitters.top(List.of(quiet.recipientsOf(1)), 1).top())
                .containsExactly(new Ranking.Entry(7, 1000, 0, 0, null));
    }
}
