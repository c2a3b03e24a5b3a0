package io.kay.bookings;

import java.time.Duration;
import java.time.Instant;

import io.kay.Alarm;
import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.bookings.protocol.Coordinator;
import io.kay.bookings.protocol.Participant;
import io.kay.bookings.protocol.Participant.Checked;
import io.kay.bookings.protocol.Participant.Entry;
import io.kay.bookings.protocol.Participant.Prepare;
import io.kay.bookings.protocol.Participant.Settle;
import io.kay.bookings.protocol.Participant.Thrown;
import io.kay.bookings.protocol.Participant.Wanted;
import io.kay.internal.guard.Invariants;
import io.kay.internal.row.redact.HiddenValues;

/** The handlers of {@link Holdable}, for one call. */
final class Participation {

    static final int MAX_OPEN_HOLDS = 100_000;

    private static final Duration CHECK_PAUSE = Duration.ofMinutes(1);

    private final Holdable instance;
    private final World world;
    private final OpenHolds open;

    Participation(Holdable instance, World world) {
        this.instance = instance;
        this.world = world;
        this.open = new OpenHolds(instance);
    }

    void prepare(Prepare prepare) {
        if (prepare.attempt() > 0 && open.first(prepare.booking(), prepare.part()) >= 0) {
            return; // the vote is on its way
        }
        Instant overdue = world.now().plus(prepare.overdueAfter());
        assert open.first(prepare.booking(), prepare.part()) < 0 : Invariants.broken("a part is granted once");
        for (Wanted wanted : prepare.holds()) {
            Hold hold = new Hold(open.id(), wanted.item(), wanted.amount(), wanted.owner(), prepare.request());
            grant(hold);
            open.add(prepare.booking(), prepare.part(), prepare.attempt(), hold, overdue);
        }
        Alarm check = instance.kayHoldCheck();
        if (!check.isSet() || overdue.isBefore(check.due())) {
            check.at(overdue);
        }
        world.send(prepare.booking(), new Coordinator.Granted(prepare.part(), prepare.attempt(), open.id()));
    }

    private void grant(Hold hold) {
        try {
            if (instance.kayOpenHolds() >= MAX_OPEN_HOLDS) {
                throw new RefusedException("Too many holds are open; try again later");
            }
            instance.hold(hold, world);
        } catch (RefusedException refusal) {
            throw new RefusedException(new Thrown(typeName(), hold.item(), false,
                    Texts.shortened(HiddenValues.textOf(refusal)), StoredRefusal.write(refusal)));
        } catch (Exception e) {
            throw failed("hold", hold, "the booking is declined", e);
        }
    }

    void settle(Settle settle) {
        int first = open.first(settle.booking(), settle.part());
        boolean found = first >= 0 && open.attempt(first) == settle.attempt();
        int next = first;
        while (next >= 0 && open.isOf(next, settle.booking(), settle.part())) {
            Hold hold = open.close(next++);
            if (settle.attempt() != Settle.DROP) {
                end(hold, settle.confirm() && found);
            }
        }
        open.forget(first, next);
        if (!instance.hasOpenHolds()) {
            instance.kayHoldCheck().cancel();
        }
        if (settle.acknowledge()) {
            world.send(settle.booking(), new Coordinator.Settled(settle.part(), found));
        }
    }

    private void end(Hold hold, boolean confirm) {
        try {
            if (confirm) {
                instance.confirm(hold, world);
            } else {
                instance.release(hold, world);
            }
        } catch (Exception e) {
            throw failed(confirm ? "confirm" : "release", hold, "it is called again until it succeeds", e);
        }
    }

    /** A refusal rolls the instance back under both policies, and pauses nothing. */
    private RefusedException failed(String method, Hold hold, String consequence, Exception thrown) {
        String name = typeName() + "." + method;
        BookingLog.warn(name, name + " has thrown for the booking " + Texts.quoted(hold.request()) + " at " + open.id()
                + "; " + consequence, thrown);
        return new RefusedException(
                new Thrown(typeName(), hold.item(), true, Texts.shortened(thrown.toString()), StoredRefusal.NONE));
    }

    private String typeName() {
        return Addresses.typeName(instance.getClass());
    }

    /** An instance that freed a hold by its own clock could contradict a confirmation. So it asks the booking. */
    void checkOverdue() {
        Instant now = world.now();
        Instant earliest = Instant.MAX;
        Entry asked = null;
        for (Entry entry : instance.kayHolds()) {
            if (!OpenHolds.isOpen(entry)) {
                continue;
            }
            earliest = entry.overdue().isBefore(earliest) ? entry.overdue() : earliest;
            if (!entry.overdue().isAfter(now)
                    && (asked == null || !asked.booking().equals(entry.booking()) || asked.part() != entry.part())) {
                check(entry.booking(), entry.part());
                asked = entry;
            }
        }
        if (instance.hasOpenHolds()) {
            Instant soonest = now.plus(CHECK_PAUSE);
            instance.kayHoldCheck().at(earliest.isAfter(soonest) ? earliest : soonest);
        }
    }

    private void check(Id<Coordinator> booking, int part) {
        Id<Participant> self = open.id();
        world.ask(booking, new Coordinator.IsOver())
                .thenSend(self, over -> new Checked(booking, part, over))
                .orElseSend(self, failure -> new Checked(booking, part, failure instanceof NoSuchInstanceException));
    }

    void checked(Checked checked) {
        if (checked.over()) {
            Id<Participant> self = open.id();
            // If the release fails, the next check repeats it.
            world.ask(self, new Settle(checked.booking(), checked.part(), 0, false, false))
                    .orElseSend(self, new Checked(checked.booking(), checked.part(), false));
        }
    }
}
