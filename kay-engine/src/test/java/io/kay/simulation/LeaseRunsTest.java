package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Reads by a lease, amid takeovers, handovers, crashes, freezes, slow statements and clocks that drift and jump. */
@Slow
@Promise(page = "docs/postgresql.md#read-from-memory",
        value = "A former owner answers no read once its successor has answered, also when clocks drift")
class LeaseRunsTest {

    private static final int MOST_SEEDS_FOR_ALL_EVENTS = 20;

    @Test
    void readsAreLinearizableAndTransactionsStrictlySerializable(@TempDir Path directory) {
        Seeds.of(LeaseRunsTest.class, 2, 6).forEach(seed -> LeaseRun.run(seed, directory));
    }

    @Test
    void theRunsBringAboutEachEvent(@TempDir Path directory) throws IOException {
        Set<LeaseEvent> missing = EnumSet.allOf(LeaseEvent.class);
        for (long seed = 0; seed < MOST_SEEDS_FOR_ALL_EVENTS && !missing.isEmpty(); seed++) {
            missing.removeAll(LeaseRun.run(seed, directory));
        }
        assertThat(missing).isEmpty();
    }
}
