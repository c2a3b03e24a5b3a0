package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** In all other seeded runs, an assertion of {@link Chunks} compares each saved chunk with its checksum at the cut. */
class CutRunsTest {

    private static final Seeds SEEDS = Seeds.of(CutRunsTest.class, 8, 40);

    @Test
    void eachChunkIsSavedAsItWasAtTheCut() {
        SEEDS.forEach(CutRun::run);
    }

    @ParameterizedTest(name = "{0} without {1}, with assertions: {2}")
    @CsvSource({"internal.memory.Chunks, rewind, false", "internal.memory.Chunks, rewind, true",
            "internal.memory.Chunks#image, forgetReplaced, false",
            "internal.memory.InstanceStore#spawn, touchUnmarked, false",
            "internal.memory.SizeClass, touchHeader, false"})
    @Slow
    void aPlantedFaultIsFound(String caller, String leftOut, boolean assertions) throws ReflectiveOperationException {
        FaultyClasses classes = new FaultyClasses("io.kay.", List.of(new Change(caller, leftOut, "")));
        classes.setDefaultAssertionStatus(assertions);
        Method run = classes.loadClass(CutRun.class.getName()).getDeclaredMethod("run", long.class);
        run.setAccessible(true);

        assertThatThrownBy(() -> {
            for (long seed = 0; seed < 100; seed++) {
                run.invoke(null, seed);
            }
        }).cause().hasMessageContaining(assertions ? "as it was at the cut" : "differs from the cut");
        assertThat(classes.planted()).isPositive();
    }
}
