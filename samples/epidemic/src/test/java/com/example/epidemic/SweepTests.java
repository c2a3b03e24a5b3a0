package com.example.epidemic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

@Timeout(600)
class SweepTests {

    @TempDir private Path results;

    /** The share z of a large population that falls ill solves z = 1 - exp(-R0 z). */
    private static double formula(double r0) {
        double z = 1;
        for (int i = 0; i < 1000; i++) {
            z = 1 - Math.exp(-r0 * z);
        }
        return z;
    }

    @Test
    void theFinalSizeIsThatOfTheFormula() throws IOException {
        // Without seeds, the start runs no epidemic.
        try (ConfigurableApplicationContext application = SpringApplication.run(EpidemicApplication.class,
                "--spring.main.web-application-type=none", "--epidemic.results=" + results, "--epidemic.seeds=",
                "--epidemic.people=30000", "--epidemic.days=120")) {
            Sweep sweep = application.getBean(Sweep.class);

            assertThat(sweep.finalSize(2, 1)).isCloseTo(formula(2), within(0.01));
            assertThat(sweep.finalSize(3, 1)).isCloseTo(formula(3), within(0.01));
            assertThat(sweep.finalSize(0.5, 1)).isLessThan(0.01);
        }
        assertThat(Files.readAllLines(results.resolve("r2.0-seed1.csv")))
                .startsWith("tick,series,value", "0,health.SUSCEPTIBLE,29970", "0,health.ILL,30");
    }
}
