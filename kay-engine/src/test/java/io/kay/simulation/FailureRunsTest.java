package io.kay.simulation;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Seeded programs in which any call may fail under the policy undo; see {@link FailureRun}. */
@Slow
@Promise(page = "docs/failures.md", value = "A refusal or a handler that throws changes nothing")
class FailureRunsTest {

    @Test
    void aProgramEqualsAModelThatSkipsItsFailedCalls(@TempDir Path directory) {
        Seeds.of(FailureRunsTest.class, 5, 10).forEach(seed -> FailureRun.run(seed, directory));
    }
}
