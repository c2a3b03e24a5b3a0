package io.kay.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

@Slow
class ReleaseRunsTest {

    @TempDir private Path directory;

    @Test
    @Promise(page = "docs/releases.md",
            value = "Each way through the releases gives the values of the straight one, or a refusal whose remedy"
                    + " leads there, unless it skips a migration with an unchanged actor class")
    void eachWayEndsWithTheValuesOfTheStraightOne() {
        Seeds.of(ReleaseRunsTest.class, 1, 3).forEach(seed -> ReleaseRun.run(directory, seed));
    }

    @Test
    void theWaysTakeEachKindOfStep() throws IOException {
        Set<String> steps = new HashSet<>();
        for (long seed = 0; seed < 40; seed++) {
            steps.addAll(ReleaseRun.run(directory, seed));
        }
        assertThat(steps).contains("goes back to 1", "goes back to 5", "skips to 5", "restores a copy of 3",
                "reads several obstacles", "sets choices Account.enrol:rest", "sets choices Account.giveBonus:rest",
                "sets fields Account.enrol", "sets types Voucher", "starts the deleted migration first",
                "lets the online migration finish", "writes the sketched method", "keeps the type");
    }
}
