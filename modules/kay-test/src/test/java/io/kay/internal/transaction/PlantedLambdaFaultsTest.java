package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;
import io.kay.internal.transaction.lambda.LambdaAttempt;
import io.kay.internal.transaction.lambda.LambdaTransactions;

/** Shows that {@link LambdaRun} would notice if sends did not join, or requests were not remembered. */
@Slow
class PlantedLambdaFaultsTest {

    private static final int SEEDS = 30;

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a handler sends at once,         engine.Engine#openFor,            isInUndoableHandler, never
            a lambda spawns at once,         engine.Engine#workOf,                    belongsTo,    never
            the coordinator drops letters,   internal.transaction.lambda.LambdaRoots$Root,       commitSends,
            an answer precedes its commit,   internal.transaction.lambda.LambdaRoots$Root,       afterCommit,  atOnce
            an answer is not kept,           internal.transaction.lambda.LambdaAttempt,          keepAnswer,
            a refusal is not kept,           internal.transaction.lambda.LambdaTransactions,     keepRefusals,
            """)
    void aFaultIsFound(String fault, String caller, String method, String replacement) throws Exception {
        FaultyClasses classes = new FaultyClasses("io.kay.", List.of(new Change(caller, method,
                replacement == null ? "" : "internal.transaction.PlantedLambdaFaultsTest$Instead#" + replacement)));
        Method faulty = classes.loadClass(LambdaRun.class.getName()).getDeclaredMethod("run", long.class);
        faulty.setAccessible(true);
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                faulty.invoke(null, seed);
            } catch (InvocationTargetException found) {
                assertThat(found).cause()
                        .isInstanceOf(AssertionError.class)
                        .message()
                        .doesNotContain("NoSuchMethodError", "IllegalAccessError", "VerifyError", "but was: 0");
                LambdaRun.run(seed); // only the fault fails it
                return;
            }
        }
        throw new AssertionError("No seed finds that " + fault + "; " + classes.planted() + " calls were changed");
    }

    /** What the product calls in the place of the right methods. */
    public static final class Instead {

        private Instead() {}

        public static boolean never() {
            return false;
        }

        public static void atOnce(Site site, Runnable action) {
            action.run();
        }

        public static boolean never(LambdaAttempt attempt, LambdaTransactions system) {
            return false;
        }
    }
}
