package io.kay.versions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;
import io.kay.internal.message.schema.Schema;
import io.kay.internal.storage.migration.Signature;
import io.kay.internal.storage.migration.VersionRules;

/** Shows that {@link VersionRun} notices a breach of each rule between two versions, and names the right one. */
@Slow
class PlantedVersionFaultsTest {

    private static final int SEEDS = 20;
    private static final Set<Long> RUN_WITHOUT_FAULT = new HashSet<>();
    private static final String RULES = "internal.storage.migration.VersionRules";

    @TempDir private static Path classes;

    enum Fault {
        AN_ANSWER_CANNOT_LOSE_A_COMPONENT("what both know", "internal.storage.migration.Versions$Way", "ofAnswer",
                "asCall"),
        A_BACKFILL_BECOMES_ZERO("their backfills|is converted", RULES, "substitute", "zeroForBackfill"),
        A_MISSING_COMPONENT_BECOMES_ZERO("no zero is invented", RULES, "substitute", "zeroForNothing"),
        A_CALL_LOSES_ANY_PARAMETER("something new is refused", RULES, "mayLose", ""),
        A_CALL_LOSES_NO_PARAMETER("what both know|is converted|is a conflict", RULES, "mayLose", "never"),
        A_NEW_CONSTANT_BECOMES_THE_FIRST("something new is refused", RULES, "constant", "firstForUnknown"),
        A_NEW_CONSTANT_FAILS_ALL_CALLS("what both know|is converted|is a conflict", RULES, "constant", "noneIfGrown"),
        A_FAILED_CALL_TAKES_EFFECT("each effect is there once", "internal.storage.migration.Versions$Way",
                "requirePossible", ""),
        A_REFUSAL_IS_NOT_CONVERTED("a refusal is converted", "internal.storage.migration.KeptRefusals#convert",
                "convert", "unchanged"),
        A_REPETITION_IS_A_CONFLICT("RequestConflictException", "internal.turn.request.Requests", "differs", ""),
        ANOTHER_CALL_IS_A_REPETITION("another call is a conflict", "internal.turn.request.FormerContent", "mayHave",
                ""),
        A_KEPT_ANSWER_IS_NOT_CONVERTED("what both know", "internal.storage.migration.StoredMessages#<init>", "add", ""),
        A_LAMBDA_KNOWS_ONLY_ITS_VERSION("RequestConflictException", "internal.transaction.lambda.Receipts",
                "ofEarlierContent",
                "none");

        private final String finding;
        private final String caller;
        private final String method;
        private final String replacement;

        Fault(String finding, String caller, String method, String replacement) {
            this.finding = finding;
            this.caller = caller;
            this.method = method;
            this.replacement = replacement.isEmpty() ? "" : "versions.PlantedVersionFaultsTest$Instead#" + replacement;
        }
    }

    @BeforeAll
    static void compile() throws IOException {
        Release.compileBoth(classes);
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault) throws Exception {
        FaultyClasses loader =
                new FaultyClasses("io.kay.", List.of(new Change(fault.caller, fault.method, fault.replacement)));
        Method faulty = loader.loadClass(VersionRun.class.getName()).getDeclaredMethod("run", Path.class, long.class);
        faulty.setAccessible(true);
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                faulty.invoke(null, classes, seed);
            } catch (InvocationTargetException found) {
                assertThat(found).cause()
                        .isInstanceOf(AssertionError.class)
                        .message()
                        .containsPattern(fault.finding)
                        .doesNotContain("NoSuchMethodError", "IllegalAccessError", "VerifyError");
                if (RUN_WITHOUT_FAULT.add(seed)) {
                    VersionRun.run(classes, seed); // only the fault fails it
                }
                return;
            }
        }
        throw new AssertionError("No seed finds " + fault + "; " + loader.planted() + " calls were changed");
    }

    /** What the product calls in the place of the right methods. */
    public static final class Instead {

        private Instead() {}

        public static VersionRules asCall(Signature answerer, Signature asker) {
            return !asker.answer().contains("(") ? VersionRules.ofAnswer(answerer, asker)
                    : VersionRules.ofCall(Signature.stored("", asker.kind(), answerer.answer(), null),
                            Signature.stored("", asker.kind(), asker.answer(), null));
        }

        public static VersionRules asCall(Signature answerer, Signature asker, boolean guardsRoundTrips) {
            return asCall(answerer, asker);
        }

        public static byte[] zeroForBackfill(VersionRules rules, Schema component) throws Exception {
            byte[] right = (byte[]) right(rules, "substitute", component);
            return right != null && component instanceof Schema.Fixed ? new byte[right.length] : right;
        }

        public static byte[] zeroForNothing(VersionRules rules, Schema component) throws Exception {
            byte[] right = (byte[]) right(rules, "substitute", component);
            return right == null && component instanceof Schema.Fixed fixed ? new byte[fixed.bytes()] : right;
        }

        public static boolean never(VersionRules rules, Schema component, byte[] value) {
            return false;
        }

        public static int firstForUnknown(VersionRules rules, String name, Schema from, Schema.Enumeration to)
                throws Exception {
            return Math.max(0, (int) right(rules, "constant", name, from, to));
        }

        public static int noneIfGrown(VersionRules rules, String name, Schema from, Schema.Enumeration to)
                throws Exception {
            return to.constants().contains("GOLD") ? (int) right(rules, "constant", name, from, to) : -1;
        }

        public static byte[] unchanged(VersionRules rules, byte[] payload) {
            return payload;
        }

        public static List<String> none(List<?> content) {
            return List.of();
        }

        private static Object right(VersionRules rules, String name, Object... arguments) throws Exception {
            Method method = Stream.of(VersionRules.class.getDeclaredMethods())
                    .filter(each -> each.getName().equals(name))
                    .findFirst()
                    .orElseThrow();
            method.setAccessible(true);
            return method.invoke(rules, arguments);
        }
    }
}
