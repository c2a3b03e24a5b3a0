package io.kay.internal.turn;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.InspectionException;
import io.kay.NoSuchInstanceException;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.internal.guard.UserCode;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Origin;
import io.kay.internal.route.SentMessages;
import io.kay.internal.row.RowView;

/** The watched instances of one turn. Without any, a call costs a single check. Owner only. */
public final class Watches {

    private static final Logger LOG = LoggerFactory.getLogger(Watches.class);

    /** Maximum number of watches: more would make turns long. */
    private static final int MAX = 16;

    private final TurnState turn;
    private final Map<Long, List<Watch>> byId = new HashMap<>();
    /** The call that has thrown, until its ending is carried out. */
    private @Nullable CallReport failing;

    Watches(TurnState turn) {
        this.turn = turn;
    }

    /**
     * Starts a watch.
     *
     * @throws NoSuchInstanceException if the instance is dead
     * @throws InspectionException if there are too many watches
     */
    public void add(Watch watch) {
        if (turn.store().find(watch.id()) == InstanceStore.NONE) {
            throw new NoSuchInstanceException(
                    turn.type().name() + " " + new Id<>(watch.id()) + " is dead; there is nothing to watch");
        }
        if (byId.values().stream().mapToInt(List::size).sum() == MAX) {
            throw new InspectionException(MAX + " watches are running on partition " + turn.mailbox().index() + " of "
                    + turn.type().name() + ", which is the maximum; try again when one has ended");
        }
        if (watch.end() == null) {
            byId.computeIfAbsent(watch.id(), _ -> new ArrayList<>()).add(watch);
            turn.probe().update(turn.runner()); // this turn may have begun before the sampling
        }
    }

    void remove(Watch watch) {
        byId.computeIfPresent(watch.id(), (_, watches) -> {
            watches.remove(watch);
            return watches.isEmpty() ? null : watches;
        });
    }

    /** Ends all watches, as the system has stopped. */
    public void stopped() {
        List.copyOf(byId.values())
                .stream()
                .flatMap(List::stream)
                .toList()
                .forEach(watch -> watch.end(Watch.End.STOPPED));
    }

    /** Whether no instance is watched. */
    public boolean isEmpty() {
        return byId.isEmpty();
    }

    /** Whether an instance is watched. */
    public boolean contains(long id) {
        return !byId.isEmpty() && byId.containsKey(id);
    }

    /** The first row at or after {@code from} whose instance is watched, {@link Integer#MAX_VALUE} if none is. */
    public int nextRow(int from) {
        return byId.isEmpty() ? Integer.MAX_VALUE : turn.store().nextRow(byId.keySet(), from);
    }

    /** Describes the run that has just ended, before anything rolls it back. Returns null if that fails. */
    @Nullable
    CallReport describe(int row, Object message, boolean died, @Nullable Throwable thrown) {
        try {
            CallProbe probe = turn.probe();
            SentMessages sent = probe.takeSent();
            RowView before = turn.viewBefore(row);
            // What a failure has changed helps to find it. A refusal is none, unless it panics.
            boolean refused = thrown instanceof RefusedException && (turn.undoes() || message instanceof Question);
            return new CallReport(turn.store().id(row), message, died, thrown, before,
                    refused ? before : turn.view(row), null, probe.sender(), probe.callerType(),
                    thrown != null && turn.type().withdraws() ? new SentMessages() : sent);
        } catch (Throwable failure) { // any of them: an inspection must not panic the system
            LOG.error("A watch failed", failure);
            return null;
        }
    }

    /** Keeps the report of a call that has thrown. Only {@link #failed} knows what is left of it. */
    void threw(CallReport call) {
        failing = call;
    }

    /** Shows the call that has thrown, if its instance is watched. Never throws. */
    public void failed(boolean rolledBack) {
        CallReport call = failing;
        if (call != null) {
            failing = null;
            int row = turn.store().find(call.instance());
            UserCode.run("A watch", "a failed call",
                    () -> show(rolledBack && row != InstanceStore.NONE ? call.rolledBackTo(turn.view(row)) : call));
        }
    }

    /** The state of an instance that is about to be {@link #changed}; null unless it is watched. Never throws. */
    public @Nullable RowView before(long id) {
        int row = contains(id) ? turn.store().find(id) : InstanceStore.NONE;
        return row == InstanceStore.NONE ? null : UserCode.call(() -> turn.view(row)).value();
    }

    /**
     * Shows a change that no report of a call has, such as the resolution of a panic. Never throws.
     *
     * @param before what {@link #before} has returned
     * @param dies whether the instance is dead although it still has its row
     */
    public void changed(long id, String subject, @Nullable RowView before, boolean dies) {
        if (before != null) {
            int row = turn.store().find(id);
            boolean gone = row == InstanceStore.NONE;
            UserCode.run("A watch", subject, () -> show(new CallReport(id, subject, dies || gone, null, before,
                    gone ? before : turn.view(row), null, Origin.UNKNOWN, -1, new SentMessages())));
        }
    }

    /** Shows a call to those who watch its instance by now. Never throws. */
    public void show(CallReport call) {
        for (Watch watch : List.copyOf(byId.getOrDefault(call.instance(), List.of()))) {
            UserCode.run("A watch", watch, () -> watch.handled(call));
            if (watch.end() != null) {
                remove(watch);
            }
        }
    }
}
