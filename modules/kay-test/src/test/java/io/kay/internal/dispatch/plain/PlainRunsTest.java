package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.Effort;
import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

@Slow
class PlainRunsTest {

    /** This recorded seed is about the handlers. Its loops are as good as any others. */
    private static final long SEED_OF_HANDLERS = 904569518169L;

    @TempDir private Path directory;

    /** The seeds take turns between the compilers. With {@code -Dtest.effort=2}, each seed gets both. */
    @ParameterizedTest
    @EnumSource
    @Promise(page = "docs/plain-classes.md", value = "A plain class behaves as an ordinary object")
    void randomHandlersBehaveAsOnOrdinaryObjects(Compiler compiler) {
        int stride = Effort.stride(2, 2);
        Seeds.of(PlainRunsTest.class, 1, 1).filter(seed -> (seed + compiler.ordinal()) % stride == 0).forEach(seed -> {
            Path own = Files.createTempDirectory(directory, "seed" + seed); // a given seed runs several times
            PlainRun.compile(compiler, seed, own);
            PlainRun.withCrashes(seed, own, false);
            PlainRun.compileUpgrade(compiler, seed, own);
            PlainRun.withAnUpgrade(seed, own);
        });
    }

    @Test
    void randomLoopsKeepTheirChangesThoughGarbageIsCollectedAtEachElement() {
        Seeds.of(PlainRunsTest.class, 1, 1)
                .filter(seed -> seed != SEED_OF_HANDLERS)
                .forEach(seed -> LoopRun.inProcess(seed, directory.resolve("seed" + seed)));
    }

    @Test
    void aFaultInEachOfTheThreeRulesIsFound() throws Exception {
        PlainRun.compile(Compiler.JAVAC, 1, directory);
        PlainRun.withCrashes(1, directory, false);

        assertThatThrownBy(() -> without("escapes")).cause().hasMessageContaining(PlainRun.DIFFERS);
        assertThatThrownBy(() -> PlainRun.withCrashes(1, directory, true)).hasMessageContaining(PlainRun.UNSEEN);
        assertThatThrownBy(() -> without("captures")).cause().hasMessageContaining(PlainRun.KEPT);
    }

    private void without(String finding) throws ReflectiveOperationException {
        Method run = new FaultyClasses("io.kay.",
                List.of(new Change("internal.dispatch.plain.ClassScan", finding,
                        "internal.dispatch.plain.PlainRunsTest#overlooked")))
                .loadClass(PlainRun.class.getName())
                .getDeclaredMethod("withCrashes", long.class, Path.class, boolean.class);
        run.setAccessible(true);
        run.invoke(null, 1L, directory, false);
    }

    public static boolean overlooked(Set<?> methods) { return false; }
}
