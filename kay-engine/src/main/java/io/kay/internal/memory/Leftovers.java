package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/**
 * Erases the remains of earlier values from state that was stored without clearing them: in holes, behind shortened
 * values, and between the entries and the slots of a page. A store clears such bytes itself when it frees them, and its
 * snapshots say so. So this reads all instances only once, for the first snapshot after an upgrade.
 *
 * <p>It must not happen during the restore. The rollback of a stored panic may need bytes that its handler has freed, and
 * a journal recognises calls by checksums that include them. Only at a cut.
 */
public final class Leftovers {

    private final InstanceStore store;
    /** The ids of instances with an open panic, whose rollback may need their unused bytes. They are erased later. */
    private List<Long> suspects = List.of();

    public Leftovers(InstanceStore store) {
        this.store = store;
    }

    /** Erases all that there are, before the image of the store is taken. */
    public void erase() {
        if (store.cleared) {
            return;
        }
        List<StateField> fields = store.layout()
                .fields()
                .stream()
                .filter(field -> field.hasTail() || field.kind() == FieldKind.TEXT)
                .toList();
        List<Long> remaining = new ArrayList<>();
        if (suspects.isEmpty() && !fields.isEmpty()) {
            store.tails.eraseHoles();
            for (int row = 0; row < store.count(); row++) {
                erase(row, fields, remaining);
            }
        }
        for (long id : suspects) {
            int row = store.find(id);
            if (row != InstanceStore.NONE) {
                erase(row, fields, remaining);
            }
        }
        suspects = remaining;
        store.cleared = suspects.isEmpty();
    }

    private void erase(int row, List<StateField> fields, List<Long> remaining) {
        MemorySegment chunk = store.chunk(row);
        if (store.tails.kept().has(chunk, store.offset(row))) {
            remaining.add(store.id(row));
            return;
        }
        for (StateField field : fields) {
            if (field.hasTail()) {
                store.tails.eraseUnused(chunk, store.offset(row), field);
            } else {
                eraseBehindText(row, field);
            }
        }
    }

    private void eraseBehindText(int row, StateField field) {
        StateLayout layout = store.layout();
        long start = store.offset(row);
        int chars = store.chunk(row).get(RowAccess.INT, start + layout.distance(field.offset()));
        int end = field.offset() + field.size();
        int at = field.offset() + Integer.BYTES + chars * Character.BYTES;
        while (at < end) {
            int length = layout.columnar() ? Math.min(end - at, Long.BYTES - at % Long.BYTES) : end - at;
            store.rows.erase(row, start + layout.distance(at), length);
            at += length;
        }
    }
}
