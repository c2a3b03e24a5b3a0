package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.simulation.IndexOracle.Tally;

/** Seeded programs whose queries use indexes; see {@link IndexRun}. */
@Slow
@Promise(page = "docs/queries.md", value = "Queries are right with indexes too")
class IndexRunsTest {

    @Test
    void anIndexGivesTheResultsOfAScan(@TempDir Path directory) {
        Tally tally = new Tally();

        Seeds.of(IndexRunsTest.class, 3, 14).forEach(seed -> IndexRun.run(seed, directory, tally));

        System.out.println(tally);
        assertThat(tally.indexed).as("%s", tally).isGreaterThan(tally.indexable / 2);
        assertThat(tally.endedEarly).as("%s", tally).isPositive();
        assertThat(tally.racingIndexed).as("%s", tally).isGreaterThanOrEqualTo(tally.racing / 4);
    }
}
