package io.kay.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.random.RequestOracle.Invariant;

/** Runs seeds of answer handles and request ids against a {@link RequestOracle}. A seed always takes the same steps. */
@Slow
class RequestRunsTest {

    private static final Seeds SEEDS = Seeds.of(RequestRunsTest.class, 10, 10);

    static {
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Snapshot", "error");
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.Panic", "off");
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.RefusedException", "off");
    }

    @TempDir private Path directory;

    @Test
    void eachRequestHasOneOutcomeAndEachAskerGetsItsOwn() {
        SEEDS.forEachInTwoLanes(
                seed -> assertThat(RequestRun.violations(seed, directory.resolve("seed-" + seed))).isEmpty());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"a refusal is not kept, internal.turn.request.Requests#rememberRefusal, remember, ONE_OUTCOME",
            "a kept refusal undoes nothing, internal.turn.request.Requests, undo, ONE_EFFECT",
            "each start numbers its asks from zero, engine.Past, ofStart, OWN_ANSWER"})
    void aPlantedFaultIsFound(String fault, String caller, String omitted, Invariant broken) throws Exception {
        FaultyClasses classes = new FaultyClasses("io.kay.", omitted, List.of(caller));
        Method violations =
                classes.loadClass(RequestRun.class.getName()).getDeclaredMethod("violations", long.class, Path.class);
        violations.setAccessible(true);

        long seed = 0;
        while (!violations.invoke(null, seed, directory.resolve("seed-" + seed)).toString().contains(broken + ":")) {
            assertThat(++seed).as("seeds tried, with %d calls left out", classes.planted()).isLessThan(200);
        }

        assertThat(RequestRun.violations(seed, directory.resolve("sound"))).as("seed %d, unless %s", seed, fault)
                .isEmpty();
    }
}
