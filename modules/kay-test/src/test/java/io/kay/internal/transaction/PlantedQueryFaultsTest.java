package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** Shows that {@link Readers} would notice if a query could see a part of a transaction. */
@Slow
class PlantedQueryFaultsTest {

    /** About every second seed finds each fault. */
    private static final int SEEDS = 100;

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
    enum Fault {

        CHANGES_ARE_NOT_CHECKED("internal.query.pass.Sight", "check"),
        VIEWS_GET_NO_COPIES("internal.transaction.RowChanges", "keep");

        private final Change change;

        Fault(String caller, String omitted) {
            change = new Change(caller, omitted, "");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault) throws Exception {
        FaultyClasses classes = new FaultyClasses("io.kay.", List.of(fault.change));
        Method faulty =
                classes.loadClass(TransactionRun.class.getName()).getDeclaredMethod("runWithQueries", long.class);
        faulty.setAccessible(true);
        for (long seed = Seeds.first(); seed < Seeds.first() + SEEDS; seed++) {
            try {
                faulty.invoke(null, seed);
            } catch (InvocationTargetException found) {
                assertThat(found).cause().hasMessageStartingWith(Readers.WRONG);
                var _ = TransactionRun.runWithQueries(seed); // only the fault fails it
                System.out
                        .println(fault + " is found by seed " + seed + ", after " + (seed - Seeds.first()) + " others");
                return;
            }
        }
        throw new AssertionError(
                fault + " is not found by " + SEEDS + " seeds; " + classes.planted() + " calls were changed");
    }
}
