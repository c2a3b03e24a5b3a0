package io.kay.events.planted;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.events.lane.LaneRun;
import io.kay.events.task.SupervisionRun;
import io.kay.events.task.TaskRun;
import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;

/** The oracles of {@link LaneRun}, {@link TaskRun} and {@link SupervisionRun} find each fault, by the harm that it does. */
@Slow
class PlantedFaultsTests {

    /** As many as CI runs of each family. */
    private static final int SEEDS = 12;

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
    enum Fault {

        THE_DELIVERY_RACES_ITS_COMMIT(LaneRun.class, LaneRun.UNDONE,
                instead("internal.turn.world.BlockingTasks", "commitForWork", "ungated")),
        THE_HANDLER_DELIVERS(LaneRun.class, LaneRun.UNDONE, instead("events.lane.Lane", "offload", "callInHandler")),
        A_SEND_IS_NOT_UNDONE(LaneRun.class, LaneRun.UNDONE, new Change("internal.turn.UndoableCall", "truncate", "")),
        A_LOST_VERDICT_GOES_UNNOTICED(LaneRun.class, LaneRun.MISSING,
                instead("events.lane.Lane", "orElseSend", "sendNothing")),
        THE_TASK_RACES_ITS_COMMIT(TaskRun.class, TaskRun.UNDONE,
                instead("internal.turn.world.BlockingTasks", "commitForWork", "ungated")),
        EACH_ATTEMPT_HAS_A_NEW_ID(TaskRun.class, TaskRun.KEYS,
                instead("events.task.TaskMethod#readAndCall", "id", "newId")),
        A_PART_OF_A_CANCELLED_TASK_ARRIVES(SupervisionRun.class, SupervisionRun.AFTER_THE_END,
                new Change("events.relay.Supervision", "admit", "")),
        THE_RESULT_OF_A_CANCELLED_TASK_ARRIVES(SupervisionRun.class, SupervisionRun.AFTER_THE_END,
                new Change("events.relay.Supervision", "close", "")),
        A_PART_OF_AN_EARLIER_ATTEMPT_ARRIVES(SupervisionRun.class, SupervisionRun.OVERTAKEN,
                new Change("events.relay.Supervision", "isCurrent", ""));

        private final Class<?> family;
        private final String harm;
        private final Change change;

        Fault(Class<?> family, String harm, Change change) {
            this.family = family;
            this.harm = harm;
            this.change = change;
        }

        private static Change instead(String caller, String method, String replacement) {
            return new Change(caller, method, "events.planted.Faults#" + replacement);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault) throws Exception {
        FaultyClasses classes = FaultyClasses.withCodeSources("io.kay.", List.of(fault.change));
        Method faulty = run(classes.loadClass(fault.family.getName()));
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                faulty.invoke(null, seed);
            } catch (InvocationTargetException found) {
                assertThat(found).cause().isInstanceOf(AssertionError.class);
                if (String.valueOf(found.getCause()).contains(fault.harm)) {
                    run(fault.family).invoke(null, seed); // only the fault fails it
                    System.out.println(fault + " is found by seed " + seed);
                    return;
                }
            }
        }
        throw new AssertionError(
                fault + " is not found by the seeds below " + SEEDS + "; " + classes.planted() + " calls were changed");
    }

    private static Method run(Class<?> family) throws NoSuchMethodException {
        Method run = family.getDeclaredMethod("run", long.class);
        run.setAccessible(true);
        return run;
    }
}
