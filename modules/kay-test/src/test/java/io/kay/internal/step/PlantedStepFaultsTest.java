package io.kay.internal.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;

/** Shows that {@link SeededSteps} would notice a step that ends too early, reaches its newborns, or hides a failure. */
@Slow
class PlantedStepFaultsTest {

    private static final int SEEDS = Integer.getInteger("test.planted.seeds", 500);
    private static final String EARLY = "after its end";
    private static final String NEWBORN = "reached their newborns";
    private static final String MISCOUNTED = "handlers have thrown";
    private static final String MISSED = "has got once";

    /** The search for each begins at the seed that found it last. */
    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
    enum Fault {
        SENDS_LEAVE_THE_STEP(0, EARLY, "internal.route.Outbox#touch", "step", ""),
        REPLY_NOT_AWAITED(1, EARLY, "internal.reply.PendingReply", "waits", "none"),
        LOCK_NOT_AWAITED(0, EARLY, "internal.transaction.Roots$Queued", "waits", "none"),
        CALLEE_NOT_AWAITED(0, "", "internal.transaction.Participant", "waits", "none"),
        BIRTH_NOT_AWAITED(3, EARLY, "internal.turn.GracePeriodMessages#born", "in", "unchanged"),
        FRAMES_NOT_COUNTED(4, EARLY, "internal.step.DomainStep#publishes", "countSent", "uncounted"),
        MESSAGE_OVERTAKES_BROADCAST(7, NEWBORN, "internal.turn.run.MessageLoop#awaitsBroadcast", "begin", "never"),
        CALL_BEARS_BEFORE_BROADCAST(0, NEWBORN, "internal.transaction.Installer", "precedeBirth", ""),
        STEP_OVERTAKES_EARLIER_SENDS(1, MISSED, "internal.step.StepRun#announceAfter", "allMatch", ""),
        END_BEFORE_COMMIT(3, "", "internal.step.Steps#end", "whenDurable", "atOnce"),
        FAILURES_NOT_REPORTED(0, MISCOUNTED, "internal.step.Steps#end", "failures", "noFailures"),
        FAILURE_IS_RETRIED(0, EARLY, "internal.storage.parking.Intake#park", "current", "none");

        private final long seed;
        private final String symptom;
        private final Change change;

        Fault(long seed, String symptom, String caller, String method, String replacement) {
            this.seed = seed;
            this.symptom = symptom;
            this.change =
                    new Change(caller, method, replacement.isEmpty() ? "" : "internal.step.StepFaults#" + replacement);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault) throws Exception {
        FaultyClasses classes = FaultyClasses.withCodeSources("io.kay.", List.of(fault.change));
        Method faulty = classes.loadClass(SeededSteps.class.getName()).getDeclaredMethod("run", long.class);
        faulty.setAccessible(true);
        for (long seed = fault.seed; seed < fault.seed + SEEDS; seed++) {
            try {
                faulty.invoke(null, seed);
            } catch (InvocationTargetException found) {
                assertThat(found).cause()
                        .isInstanceOf(AssertionError.class)
                        .message()
                        .contains(fault.symptom)
                        .containsAnyOf(EARLY, NEWBORN, MISSED, MISCOUNTED);
                var _ = SeededSteps.run(seed); // only the fault fails it
                System.out.println(fault + " is found by seed " + seed);
                return;
            }
        }
        throw new AssertionError(
                fault + " is not found by " + SEEDS + " seeds; " + classes.planted() + " calls were changed");
    }
}
