package io.kay.turn;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;
import io.kay.InspectionException;
import io.kay.NoSuchInstanceException;
import io.kay.guard.UserCode;
import io.kay.route.SentMessages;
import io.kay.state.RowView;
import io.kay.store.InstanceStore;

/** The watched instances of one turn. Without any, a call costs a single check. Owner only. */
public final class Watches {

    private static final Logger LOG = LoggerFactory.getLogger(Watches.class);

    /** Maximum number of watches: more would make turns long. */
    private static final int MAX = 16;

    private final TurnState turn;
    private final Map<Long, List<Watch>> byId = new HashMap<>();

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

    /** Records that a watched instance has handled a message. Its state before is still available. */
    void handled(int row, Object message, boolean died, @Nullable Throwable thrown) {
        try {
            seen(turn.store().id(row), message, died, thrown, turn.viewBefore(row), turn.view(row));
        } catch (Throwable failure) { // any of them: an inspection must not panic the system
            LOG.error("A watch failed", failure);
        }
    }

    /** A transaction has installed a new state in the row of a watched instance. */
    public void changed(int row, String subject, boolean died, RowView before) {
        UserCode.run("A watch", subject, () -> seen(turn.store().id(row), subject, died, null, before, turn.view(row)));
    }

    private void seen(long id, Object message, boolean died, @Nullable Throwable thrown, RowView before,
            RowView after) {
        SentMessages recorded = turn.probe().takeSent();
        SentMessages sent = thrown != null && turn.undoes() ? new SentMessages() : recorded; // these have never left
        for (Watch watch : List.copyOf(Objects.requireNonNull(byId.get(id)))) {
            watch.handled(message, died, thrown, before, after, sent);
            if (watch.end() != null) {
                remove(watch);
            }
        }
    }
}
