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
import io.kay.simulation.FailureRun.Plan;

/** The checks of {@link FailureRun} find mistakes. Each is planted in the bytecode of the engine. */
@Slow
class PlantedUndoFaultsTest {

    private static final int SEEDS = 200;
    private static final Predicate<Plan> IN_MEMORY = plan -> !plan.stored() && !plan.keepsOrder();
    private static final Predicate<Plan> CRASHES = plan -> plan.restarts() && plan.commits() && !plan.keepsOrder();

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
    enum Fault {

        NO_TRUNCATION(IN_MEMORY, without("internal.turn.UndoableCall", "truncate")),
        FULL_BLOCKS_ARE_PUBLISHED(IN_MEMORY,
                instead("internal.route.Outbox#touch", "publishEarly", "publishFullBlock")),
        THE_CALL_ENDS_AT_ITS_RETURN(IN_MEMORY,
                instead("internal.turn.run.MessageLoop", "message", "keepEffectsIfReturned")),
        NO_BOUNDARY_WITHIN_A_BATCH(IN_MEMORY, without("internal.turn.UndoableCall", "follow"),
                without("internal.turn.world.TurnWorld", "follow")),
        ANSWERS_LEAVE_AT_ONCE(IN_MEMORY, instead("internal.turn.Completions", "whenKept", "runAtOnce")),
        A_WATCH_PUBLISHES(IN_MEMORY,
                instead("internal.turn.CallProbe#stopRecording", "publishSent", "publishForWatch")),
        BLOCKS_STAY_HELD_OVER_A_CUT(CRASHES, instead("simulation.SteppedWorker#publishForCut", "flush", "holdAtCut"),
                instead("simulation.SteppedOutbox#publishOne", "outbox", "publishHeld")),
        AN_UNDONE_ID_IS_ONLY_DECLINED(IN_MEMORY, instead("internal.turn.UndoableCall$Withdrawal", "retire", "decline")),
        PARKING_FROM_ANOTHER_THREAD(CRASHES, instead("internal.turn.failure.FailedCalls", "park", "parkLater")),
        A_FAILURE_IS_REMEMBERED(IN_MEMORY, instead("internal.turn.request.Requests#ask", "answer", "answerOrRefuse")),
        AN_ID_IS_REUSED(Plan::stored, instead("internal.route.Outbox#spawn", "next", "nextId"),
                instead("internal.turn.UndoableCall$Withdrawal", "retire", "giveBack")),
        A_PARKED_HANDLE_IS_REFUSED(IN_MEMORY,
                instead("internal.turn.request.HandleAnswers#fail", "failed", "refuseHandle")),
        A_PARKED_MESSAGE_IS_NOT_CONVERTED(Plan::upgrades,
                without("internal.storage.parking.ParkedRows#restore", "change"));

        private final Predicate<Plan> showsIn;
        private final List<Change> changes;

        Fault(Predicate<Plan> showsIn, Change... changes) {
            this.showsIn = showsIn;
            this.changes = List.of(changes);
        }

        private static Change without(String caller, String method) {
            return new Change(caller, method, "");
        }

        private static Change instead(String caller, String method, String replacement) {
            return new Change(caller, method, "internal.turn.UndoFaults#" + replacement);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault, @TempDir Path directory) throws Exception {
        FaultyClasses classes = new FaultyClasses("io.kay.", fault.changes);
        Method run = classes.loadClass(FailureRun.class.getName()).getDeclaredMethod("run", long.class, Path.class);
        run.setAccessible(true);
        for (long seed : LongStream.range(0, SEEDS).filter(seed -> fault.showsIn.test(Plan.of(seed))).toArray()) {
            try {
                run.invoke(null, seed, directory);
            } catch (InvocationTargetException found) {
                assertThat(found).cause().isNotInstanceOf(LinkageError.class);
                FailureRun.run(seed, directory); // only the fault fails it
                System.out.println(fault + " is found by seed " + seed + ": "
                        + String.valueOf(found.getCause()).replaceAll("\\s+", " ").replaceAll("(.{200}).*", "$1"));
                return;
            }
        }
        throw new AssertionError(
                fault + " is not found by the seeds below " + SEEDS + "; " + classes.planted() + " calls were changed");
    }
}
