package io.kay.simulation;

import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Seeds;

/** Seeded programs in which any call may fail under the policy undo; see {@link FailureRun}. */
class FailureRunsTest {

    static {
        silenceFailures();
    }

    /** Handlers throw on purpose, some hundred times for each seed. */
    static void silenceFailures() {
        Stream.of("parking.ParkedMessage", "failure.HandlerFailedException", "DeadLetter")
                .forEach(logger -> System.setProperty("org.slf4j.simpleLogger.log.io.kay." + logger, "off"));
    }

    @Test
    void aProgramEqualsAModelThatSkipsItsFailedCalls(@TempDir Path directory) {
        Seeds.of(FailureRunsTest.class, 5, 45, 2000).forEach(seed -> FailureRun.run(seed, directory));
    }
}
