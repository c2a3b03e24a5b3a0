package io.kay.bookings;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.FaultyClasses;
import io.kay.fixtures.FaultyClasses.Change;
import io.kay.fixtures.Slow;

/** The oracle of {@link BookingRun} finds each fault, by the harm that it does. */
@Slow
class PlantedBookingFaultsTests {

    /** As many as CI runs. */
    private static final int SEEDS = 6;

    @SuppressWarnings("ImmutableEnumChecker") // nothing changes its fields
    enum Fault {

        A_RELEASE_IS_SKIPPED(BookingRun.HOLD_LEFT, instead("sendDecision", "skipFirstRelease")),
        THE_DECISION_COMES_BEFORE_THE_LAST_VOTE(BookingRun.HALF, instead("isUnanimous", "allButOne")),
        A_LOST_REPLY_IS_TAKEN_FOR_A_REFUSAL(BookingRun.HOLD_LEFT, instead("orElseSend", "takeLossForRefusal"),
                new Change("bookings.BookingActor", "releaseStray", ""));

        private final String harm;
        private final List<Change> changes;

        Fault(String harm, Change... changes) {
            this.harm = harm;
            this.changes = List.of(changes);
        }

        private static Change instead(String method, String replacement) {
            return new Change("bookings.BookingActor", method, "bookings.BookingFaults#" + replacement);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(Fault fault) throws Exception {
        FaultyClasses classes = new FaultyClasses("io.kay.", fault.changes);
        classes.setClassAssertionStatus(BookingActor.class.getName(), false); // the oracle must find the harm by itself
        Method faulty = classes.loadClass(BookingRun.class.getName()).getDeclaredMethod("run", long.class);
        faulty.setAccessible(true);
        for (long seed = 0; seed < SEEDS; seed++) {
            try {
                faulty.invoke(null, seed);
            } catch (InvocationTargetException found) {
                assertThat(found).cause().isInstanceOf(AssertionError.class);
                if (String.valueOf(found.getCause()).contains(fault.harm)) {
                    var _ = BookingRun.run(seed); // only the fault fails it
                    System.out.println(fault + " is found by seed " + seed);
                    return;
                }
            }
        }
        throw new AssertionError(
                fault + " is not found by the seeds below " + SEEDS + "; " + classes.planted() + " calls were changed");
    }
}
