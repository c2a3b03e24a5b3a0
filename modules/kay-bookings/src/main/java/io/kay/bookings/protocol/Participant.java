package io.kay.bookings.protocol;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.kay.Alarm;
import io.kay.Id;
import io.kay.IntList;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.TextList;
import io.kay.annotation.ActorTrait;
import io.kay.failure.Refusal;
import io.kay.hidden.Hidden;
import io.kay.internal.guard.DeathGuard;
import io.kay.internal.guard.UsesReserve;

/**
 * An instance, as a booking sees it. A <em>part</em> of a booking is all that it wants of one address.
 *
 * <p>The booking asks, as only the handler of a question can be rolled back under both failure policies. The answers say
 * nothing, as a crash loses them: the instance sends what counts to the {@link Coordinator}.
 */
@ActorTrait
@DeathGuard(field = "kayOpenHolds",
        reason = "a booking has an open hold on it; try again when that is confirmed or released")
public interface Participant {

    /** One hold of a part. */
    record Wanted(long item, long amount, String owner) {}

    /**
     * Asks for all holds of a part, or none.
     *
     * @param overdueAfter when a sound booking has long confirmed or released them
     * @param attempt zero at first, and greater with each repetition
     */
    record Prepare(Id<Coordinator> booking, int part, String request, List<Wanted> holds, Duration overdueAfter,
            int attempt) implements Question<Participant, Boolean> {}

    /**
     * Confirms or releases the holds of a part, if they are open.
     *
     * @param attempt the one whose holds may be confirmed. This goes by id, so it can overtake a repeated {@link Prepare}
     *     by key. What that one is granted must not be confirmed when this is repeated too
     */
    @UsesReserve
    record Settle(Id<Coordinator> booking, int part, int attempt, boolean confirm, boolean acknowledge)
            implements Question<Participant, Boolean> {

        /** In the place of the attempt, after an operator has given up. No hold has it, so none is confirmed. */
        public static final int RELEASE = -1;
        /** The same, but the holds are closed without a call, as their release fails too. */
        public static final int DROP = -2;
    }

    /** What the instance has learnt about the booking of an overdue part. */
    record Checked(Id<Coordinator> booking, int part, boolean over) implements Message<Participant> {}

    /**
     * A method of the application has thrown.
     *
     * @param actor the name of the actor type
     * @param failed whether it was anything but a refusal; then clients must not see the text
     * @param refusal the application's own record, if it can be stored
     */
    @Refusal
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Thrown(String actor, long item, boolean failed, String text, @Hidden byte[] refusal) {

        @Override
        public String toString() {
            return actor + " has not granted, confirmed or released a hold";
        }
    }

    /** A hold in the state of its instance. It is closed if its booking is none. */
    record Entry(Id<Coordinator> booking, int part, int attempt, long item, long amount, Instant overdue,
            short requestLength) {}

    /** In the order in which they were granted. */
    RecordList<Entry> kayHolds();

    /** For each entry its request id, a space and its owner. */
    TextList kayHoldTexts();

    /** A hash table that finds the first entry of a part. It is empty while the entries are few. */
    IntList kayHoldIndex();

    /** The number of entries that are not closed. */
    int kayOpenHolds();

    void kayOpenHolds(int value);

    /** It is set while a hold is open. It fires once, as only such an alarm keeps an instance from idle expiry. */
    Alarm kayHoldCheck();
}
