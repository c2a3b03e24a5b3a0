package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.spring.boot.actuate.endpoint.DataRequest.Spread;
import io.kay.spring.boot.actuate.endpoint.DataRequest.Swept;

class DistributionTests {

    private static Swept domain(long values, Double... quantiles) {
        return new Swept(List.of(), values, quantiles[0], quantiles[quantiles.length - 1], 0,
                new Spread(values, 1, List.of(quantiles)));
    }

    @Test
    void aDomainCountsByItsInstances() {
        Distribution all = new Distribution(List.of(domain(1000, 1.0, 2.0), domain(3, 7.0, 8.0, 9.0)));

        assertThat(all.figures()).isEqualTo(new Distribution.Figures(2, 1.0, 2.0, 2.0, 9.0));
    }

    @Test
    void onlyATrimmedRangeLeavesOutAnOutlier() {
        Distribution all = new Distribution(List.of(domain(5, 1.0, 20.0, 29.92, 40.0, 1e9)));

        assertThat(List.of(all.from(true), all.to(true), all.to(false))).containsExactly(1.0, 40.0, 1e9);
        assertThat(all.figures().p50()).isEqualTo(29.92);
    }
}
