package io.kay.storage.migration;

import java.util.ArrayList;
import java.util.List;

import io.kay.plain.OnlineMigration;
import io.kay.state.RowAccess;
import io.kay.state.StateField;
import io.kay.state.StateLayout;
import io.kay.store.InstanceStore;

/** Marks the stored instances of a type for the {@link OnlineMigration}s that are newer than they are. One thread. */
public final class DueMarks {

    private final StateLayout now;
    private final List<StateField> added = new ArrayList<>();

    DueMarks(StateLayout old, StateLayout now) {
        this.now = now;
        List<String> stored = old.fields().stream().map(StateField::name).toList();
        now.fields()
                .stream()
                .filter(field -> OnlineMigration.isMark(field) && !stored.contains(field.name()))
                .forEach(added::add);
    }

    /** Sets no new mark for a migration that the state has seen, as when a version with a deleted method returns. */
    public void skip(int number) {
        OnlineMigration.mark(now, number).ifPresent(added::remove);
    }

    /** Marks a row that has just been converted. */
    void set(byte[] row) {
        for (StateField mark : added) {
            row[mark.offset()] = 1;
        }
    }

    /** How many instances of a store have yet to be migrated; 0 if its layout has no mark with this number. */
    public static long count(InstanceStore store, int number) {
        StateField mark = OnlineMigration.mark(store.layout(), number).orElse(null);
        long due = 0;
        for (int row = 0; mark != null && row < store.count(); row++) {
            due += store.chunk(row).get(RowAccess.BYTE, store.offset(row) + store.layout().distance(mark.offset()));
        }
        return due;
    }
}
