package io.kay.subscribing;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;
import io.kay.internal.turn.UndoableCall;

/** Shows that {@link SubscriptionRun} would notice if a rule of subscriptions were missing from the product. */
@Slow
public class PlantedSubscriptionFaultsTest {

    private static final int SEEDS = 100;

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
    enum Fault {
        VALUE_BEFORE_COMMIT("once and in order", new Change("internal.emit.Feeds#queue", "awaitCommit", "")),
        UNDONE_CALL_EMITS("once and in order",
                new Change("internal.turn.world.TurnWorld#emit", "whenKept",
                        "subscribing.PlantedSubscriptionFaultsTest#atOnce")),
        LOST_FEED_TELLS_NOBODY("no silent gap", new Change("internal.link.subscriber.FeedReader#end", "forEach", "")),
        DEAD_POD_STAYS("no ghost", new Change("internal.emit.Feeds#review", "lose", "")),
        START_TELLS_NOBODY("no ghost", new Change("internal.turn.run.Presence#begin", "forEach", ""));

        private final String broken;
        private final Change change;

        Fault(String broken, Change change) {
            this.broken = broken;
            this.change = change;
        }
    }

    public static void atOnce(UndoableCall call, Runnable action) {
        action.run();
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault) throws Exception {
        FaultyClasses classes = FaultyClasses.withCodeSources("io.kay.", List.of(fault.change));
        Method faulty = classes.loadClass(SubscriptionRun.class.getName()).getDeclaredMethod("run", long.class);
        faulty.setAccessible(true);
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                faulty.invoke(null, seed);
            } catch (InvocationTargetException found) {
                assertThat(found).cause().isInstanceOf(AssertionError.class);
                var _ = SubscriptionRun.run(seed); // only the fault fails it
                if (String.valueOf(found.getCause().getMessage()).contains(fault.broken)) {
                    return;
                }
            }
        }
        throw new AssertionError(
                fault + " is not found by " + SEEDS + " seeds; " + classes.planted() + " calls were changed");
    }
}
