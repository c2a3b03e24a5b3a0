package io.kay.internal.storage.migration;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.kay.internal.dispatch.plain.OnlineMigration;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/** Marks the stored instances of a type for the {@link OnlineMigration}s that they need. One thread. */
public final class DueMarks {

    private static final long NO_MARK = -1;

    /** The marks that the stored layout lacks, by the numbers of their migrations. */
    private final Map<Integer, StateField> added = new LinkedHashMap<>();
    private Scope scope = (_, _) -> true;

    /** Tells whether a migration is to run on a stored instance. */
    interface Scope {
        boolean covers(int number, long id);
    }

    DueMarks(StateLayout old, StateLayout now) {
        List<String> stored = old.fields().stream().map(StateField::name).toList();
        now.fields()
                .stream()
                .filter(field -> OnlineMigration.isMark(field) && !stored.contains(field.name()))
                .forEach(field -> added.put(Integer.parseInt(field.name().replaceAll("\\D", "")), field));
    }

    /** Has the migrations that the state has seen mark only the instances on which they run again. */
    void limitTo(Scope decided) {
        scope = decided;
    }

    /** Marks a row that has just been converted. */
    void set(long id, byte[] row) {
        for (Map.Entry<Integer, StateField> mark : added.entrySet()) {
            if (scope.covers(mark.getKey(), id)) {
                row[mark.getValue().offset()] = 1;
            }
        }
    }

    /** Where the rows of a store have the mark of a migration, for {@link #isSet}. */
    static long distance(InstanceStore store, int number) {
        return OnlineMigration.mark(store.layout(), number)
                .map(mark -> store.layout().distance(mark.offset()))
                .orElse(NO_MARK);
    }

    static boolean isSet(InstanceStore store, int row, long distance) {
        return distance != NO_MARK && store.chunk(row).get(RowAccess.BYTE, store.offset(row) + distance) != 0;
    }

    /** How many instances have yet to be migrated; 0 if their layout has no mark with this number. */
    static long count(List<InstanceStore> stores, int number) {
        long due = 0;
        for (InstanceStore store : stores) {
            long distance = distance(store, number);
            for (int row = 0; distance != NO_MARK && row < store.count(); row++) {
                due += isSet(store, row, distance) ? 1 : 0;
            }
        }
        return due;
    }
}
