package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;
import io.kay.simulation.IndexRun.Plan;
import io.kay.simulation.IndexRun.Storage;

/**
 * The checks of {@link IndexRun} find mistakes. Each is planted in the bytecode of the engine.
 *
 * <p>The rollback of a refused or undone call is not among them. It follows its handler at once, so the marks of the
 * setters are still there. And a death marks only the row that moves: an index sees by itself that the last one has gone.
 */
@Slow
class PlantedIndexFaultsTest {

    private static final int SEEDS = 40;
    private static final Predicate<Plan> IN_MEMORY = plan -> plan.storage() == Storage.NONE && !plan.threads();
    private static final Predicate<Plan> PANICS = IN_MEMORY.and(plan -> !plan.undoes());

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
    enum Fault {
        NO_MARK_IN_A_BROADCAST(IN_MEMORY, "internal.memory.TailStore", "markWritten",
                "internal.memory.IndexFaults#markUnlessInBroadcast"),
        NO_MARK_FOR_A_LIST(IN_MEMORY, "internal.row.Tails", "beforeTailWrite", ""),
        CHANGED_ROW_STAYS_IN_THE_TREE(IN_MEMORY, "internal.memory.RowsInOrder#update", "remove", ""),
        TIES_ARE_NOT_SEEN(IN_MEMORY, "internal.query.access.FirstRows$Search", "isTie",
                "internal.query.pass.LookupFaults#noTie"),
        NO_MARK_AT_A_BIRTH(IN_MEMORY, "internal.memory.InstanceStore", "markBorn", ""),
        NO_MARK_WHEN_A_BIRTH_IS_RETRIED(PANICS, "internal.turn.run.Births", "touchForRollback",
                "internal.memory.IndexFaults#touchWithoutMark"),
        NO_MARK_FOR_THE_ROW_THAT_A_DEATH_MOVES(IN_MEMORY, "internal.memory.InstanceStore", "markMoved", ""),
        PAUSED_INSTANCES_ARE_NO_CANDIDATES(PANICS, "internal.query.pass.Pass$Reader", "ids",
                "internal.query.pass.LookupFaults#nobody"),
        CANDIDATES_REPEAT(IN_MEMORY, "internal.query.access.Lookup#rows", "distinct",
                "internal.query.pass.LookupFaults#sorted"),
        PAGES_ARE_NOT_RETURNED(IN_MEMORY, "internal.memory.IndexTable", "trim", "");

        private final Predicate<Plan> showsIn;
        private final Change change;

        Fault(Predicate<Plan> showsIn, String caller, String method, String replacement) {
            this.showsIn = showsIn;
            this.change = new Change(caller, method, replacement);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault, @TempDir Path directory) throws Exception {
        FaultyClasses classes = new FaultyClasses("io.kay.", List.of(fault.change));
        Method run = classes.loadClass(IndexRun.class.getName()).getDeclaredMethod("run", long.class, Path.class);
        run.setAccessible(true);
        for (long seed : LongStream.iterate(0, seed -> seed + 1)
                .filter(seed -> fault.showsIn.test(Plan.of(seed)))
                .limit(SEEDS)
                .toArray()) {
            try {
                run.invoke(null, seed, directory);
            } catch (InvocationTargetException found) {
                assertThat(found).cause().isInstanceOf(AssertionError.class);
                IndexRun.run(seed, directory); // only the fault fails it
                System.out.println(fault + " is found by seed " + seed + ": "
                        + String.valueOf(found.getCause()).replaceAll("\\s+", " ").replaceAll("(.{200}).*", "$1"));
                return;
            }
        }
        throw new AssertionError(fault + " is not found; " + classes.planted() + " calls were changed");
    }
}
