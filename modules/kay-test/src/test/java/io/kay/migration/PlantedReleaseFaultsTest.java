package io.kay.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;

/** Shows that {@link ReleaseRun} notices faults in going back and forward, and after a skipped release. */
@Slow
class PlantedReleaseFaultsTest {

    private static final int SEEDS = 40;
    private static final String VALUES = "the values of the straight way";

    @TempDir private Path directory;

    /** Each leaves out a call, which then gives true if it gives anything. */
    enum Fault {
        A_RECORD_OUTLIVES_THE_DROPPED_FIELD(VALUES + "|counted once", "Migrations", "decide"),
        THE_REST_ARE_ALL_INSTANCES(VALUES + "|counted once", "Reruns", "lacks"),
        AN_UNFINISHED_MIGRATION_COUNTS_AS_DONE("counted once", "Migrations", "requireFinished"),
        A_FIELD_COMES_BACK_WITHOUT_ITS_MIGRATION(VALUES, "MissingMigrations", "requireValues"),
        A_MIGRATION_MISSES_WHAT_AN_EARLIER_ONE_HAS_MADE(VALUES, "MigrationStep", "noteChange");

        private final String finding;
        private final String caller;
        private final String method;

        Fault(String finding, String caller, String method) {
            this.finding = finding;
            this.caller = "internal.storage.migration." + caller;
            this.method = method;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault) throws Exception {
        FaultyClasses loader =
                FaultyClasses.withCodeSources("io.kay.", List.of(new Change(fault.caller, fault.method, "")));
        Method faulty = loader.loadClass(ReleaseRun.class.getName()).getDeclaredMethod("run", Path.class, long.class);
        faulty.setAccessible(true);
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                faulty.invoke(null, directory, seed);
            } catch (InvocationTargetException found) {
                assertThat(found).cause().isInstanceOf(AssertionError.class).message().containsPattern(fault.finding);
                ReleaseRun.run(directory, seed); // only the fault fails it
                return;
            }
        }
        throw new AssertionError("No seed finds " + fault + "; " + loader.planted() + " calls were changed");
    }
}
