package io.kay.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

class ValueSampleTest {

    private static List<Double> quantilesUpTo(int last) {
        ValueSample sample = new ValueSample();
        IntStream.rangeClosed(1, last).forEach(sample::add);
        return sample.quantiles();
    }

    @Test
    void fewValuesHaveExactQuantiles() {
        assertThat(quantilesUpTo(0)).isEmpty();
        assertThat(quantilesUpTo(3)).containsExactly(1.0, 2.0, 3.0);
        assertThat(quantilesUpTo(10_000)).hasSize(1000).element(499).isEqualTo(5000.0);
    }

    @Test
    void lateValuesCountAsMuchAsEarlyOnes() {
        List<Double> quantiles = quantilesUpTo(1_000_000);

        assertThat(quantiles.get(499)).isCloseTo(500_000, within(15_000.0));
        assertThat(quantiles.get(989)).isCloseTo(990_000, within(3000.0));
    }
}
