package io.kay.internal.query.pass;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

import io.kay.PanickedException;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.panic.PanicCase;
import io.kay.internal.panic.PanicEvidence;
import io.kay.internal.panic.Panics;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateLayout;
import io.kay.internal.turn.run.Partition;

/**
 * Shows a query the paused instances of a partition as they were before the handler that threw: the row itself may be
 * half written. Each is taken out of its batch, and follows in one of its own. For one slice; owner only.
 */
final class PausedRows {

    /** For a partition without paused instances. It never changes, so all threads share it. */
    static final PausedRows NONE = new PausedRows(Map.of());

    /** For each instance its oldest panic: the states of later ones contain what that handler has left. */
    private final Map<Long, Paused> byId;
    private final Queue<Paused> taken = new ArrayDeque<>();

    private record Paused(InstanceStore store, PanicCase open) {}

    private PausedRows(Map<Long, Paused> byId) {
        this.byId = byId;
    }

    static PausedRows of(Partition partition, Panics panics) {
        if (!partition.isPaused() && partition.turn().paused().isEmpty()) {
            return NONE;
        }
        Map<Long, Paused> byId = new HashMap<>();
        for (PanicCase open : panics.open()) {
            // The function of a reply cannot write to its instance.
            if (open.mailbox() == partition.mailbox() && open.evidence().kind() != PanicEvidence.Kind.REPLY
                    && !open.isUndone()) {
                byId.putIfAbsent(open.panic().id().bits(), new Paused(partition.store(), open));
            }
        }
        return new PausedRows(byId);
    }

    /** An index knows these by what their rows have now, so a lookup has to read all of them. */
    Set<Long> ids() {
        return byId.keySet();
    }

    /** Takes the paused instances out of a batch, and returns how many rows are left. A failed birth stays out. */
    int takeOut(Batch batch, int[] rows, int count) {
        if (byId.isEmpty()) {
            return count;
        }
        int kept = 0;
        for (int i = 0; i < count; i++) {
            Paused paused = byId.get(batch.chunk.get(RowAccess.LONG, rows[i] + StateLayout.ID_OFFSET));
            if (paused == null) {
                rows[kept++] = rows[i];
            } else if (!paused.open().isBirth()) {
                taken.add(paused);
            }
        }
        return kept;
    }

    /**
     * Selects the earlier state of the next instance that was taken out. Returns 1, or 0 if there is none.
     *
     * @throws PanickedException if there was no memory to keep that state
     */
    int next(Batch batch, int[] rows) {
        if (taken.isEmpty()) {
            return 0;
        }
        Paused paused = taken.remove();
        PanicCase open = paused.open();
        StateBefore before = open.evidence().state();
        if (before == null) {
            throw new PanickedException(open.panic());
        }
        EarlierRow.show(paused.store(), paused.store().find(open.panic().id().bits()), before, batch);
        rows[0] = 0;
        return 1;
    }
}
