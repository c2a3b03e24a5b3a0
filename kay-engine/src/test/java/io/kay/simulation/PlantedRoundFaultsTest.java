package io.kay.simulation;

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

/** The checks of {@link RoundRun} find mistakes. Each is planted in the bytecode of the engine. */
@Slow
class PlantedRoundFaultsTest {

    private static final int SEEDS = 20;

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
    enum Fault {

        A_PUBLICATION_BEFORE_THE_STATEMENT_HAS_RETURNED(
                new Change("internal.storage.save.Committer#appendInRound", "store",
                        "internal.storage.save.RoundFaults#storeAndPublish")),
        A_READ_IS_PUBLISHED_WITHOUT_THE_CONFIRMATION(without("appendInRound", "confirmAtFlush")),
        A_READ_LEAVES_WITHOUT_ASKING_THE_STORE(
                new Change("internal.door.OutputGate#holdAnswer", "getAsLong", "")),
        A_DOMAIN_IS_LEFT_BEHIND_FOR_EVER(without("cutInRound", "wake")),
        NOBODY_PUBLISHES_A_REPEATED_STATEMENT(without("publishInRound", "wake")),
        THE_ROUND_FORGETS_A_DOMAIN_THAT_WAS_LOCKED(without("unlock", "raised"));

        private final Change change;

        Fault(Change change) {
            this.change = change;
        }

        private static Change without(String caller, String method) {
            return new Change("internal.storage.save.Committer#" + caller, method, "");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault, @TempDir Path directory) throws Exception {
        FaultyClasses classes = new FaultyClasses("io.kay.", List.of(fault.change));
        Method run = classes.loadClass(RoundRun.class.getName()).getDeclaredMethod("run", long.class, Path.class);
        run.setAccessible(true);
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                run.invoke(null, seed, directory);
            } catch (InvocationTargetException found) {
                assertThat(found).cause().isNotInstanceOf(LinkageError.class);
                var _ = RoundRun.run(seed, directory); // only the fault fails it
                System.out.println(fault + " is found by seed " + seed + ": "
                        + String.valueOf(found.getCause()).replaceAll("\\s+", " ").replaceAll("(.{200}).*", "$1"));
                return;
            }
        }
        throw new AssertionError(
                fault + " is not found by the seeds below " + SEEDS + "; " + classes.planted() + " calls were changed");
    }
}
