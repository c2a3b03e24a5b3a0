package io.kay.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;

/** Shows that {@link RuleRun} would notice if kay broke one of its three rules. */
@Slow
class PlantedRuleFaultsTest {

    private static final int SEEDS = 100;

    /** The search for each begins at the seed that found it last. */
    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
    enum Fault {

        CALL_PASSES_THE_INBOX(0, RuleRun.OVERTAKEN, "internal.transaction.CallOrder", "beginsBefore", "never"),
        CALL_PASSES_AN_OPEN_BLOCK(0, RuleRun.OVERTAKEN, "internal.door.Ingress", "open", ""),
        DEAD_LETTER_IS_NOT_PARKED(0, RuleRun.DROPPED, "internal.turn.run.Undelivered", "parkUndelivered", ""),
        TAKEN_KEY_DROPS_THE_BIRTH(0, RuleRun.DROPPED, "internal.turn.run.Undelivered#birth", "end", ""),
        CHANGES_ARE_NOT_CHECKED(1, RuleRun.NEVER_EXISTED, "internal.query.pass.Sight", "check", ""),
        VIEWS_GET_NO_COPIES(4, RuleRun.NEVER_EXISTED, "internal.transaction.RowChanges", "keep", "");

        private final long seed;
        private final String symptom;
        private final Change change;

        Fault(long seed, String symptom, String caller, String method, String replacement) {
            this.seed = seed;
            this.symptom = symptom;
            this.change = new Change(caller, method, replacement.isEmpty() ? "" : "rules.RuleFaults#" + replacement);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault) throws Exception {
        FaultyClasses classes = FaultyClasses.withCodeSources("io.kay.", List.of(fault.change));
        Method faulty = classes.loadClass(RuleRun.class.getName()).getDeclaredMethod("run", long.class);
        faulty.setAccessible(true);
        for (long seed = fault.seed; seed < fault.seed + SEEDS; seed++) {
            try {
                faulty.invoke(null, seed);
            } catch (InvocationTargetException found) {
                assertThat(found).cause().isInstanceOf(AssertionError.class).hasMessageContaining(fault.symptom);
                var _ = RuleRun.run(seed); // only the fault fails it
                System.out.println(fault + " is found by seed " + seed);
                return;
            }
        }
        throw new AssertionError(
                fault + " is not found by " + SEEDS + " seeds; " + classes.planted() + " calls were changed");
    }
}
