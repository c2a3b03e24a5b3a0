package io.kay.internal.storage.migration;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.InstanceBytes;

/** One instance on its way through the migrations of a start, with what they have made so far. One thread. */
final class MigratedInstance {

    final InstanceBytes stored;
    final int row;
    /** The stored fields whose values the conversion has not put into the row. */
    final Set<String> unconverted;
    /** The paths of the {@link Inventions} that the conversion has put into the row. */
    final List<String> invented;
    /** By name, the components of the records that the migrations have returned. */
    final Map<String, @Nullable Object> returned = new HashMap<>();
    private final InstanceStore store;
    private final Set<Change> changes = new HashSet<>();
    /** By their stored names, the fields whose values the present classes reject. */
    private final Map<String, Rejected> rejected = new HashMap<>();

    private record Change(int migration, String field) {}

    private record Rejected(TakenFields.Part field, List<ByteBuffer> atFirst) {}

    /** The start must be refused, as the result for an instance would be a guess. The message has no values. */
    static final class Refusal extends RuntimeException {

        private static final long serialVersionUID = 1;

        Refusal(String message) {
            super(message);
        }
    }

    MigratedInstance(InstanceBytes stored, InstanceStore store, int row, Set<String> unconverted,
            Map<String, TakenFields.Part> rejected, List<String> invented) {
        this.invented = invented;
        this.stored = stored;
        this.store = store;
        this.row = row;
        this.unconverted = unconverted;
        rejected.forEach((name, field) -> this.rejected.put(name, new Rejected(field, field.bytes(current()))));
    }

    long id() {
        return store.id(row);
    }

    InstanceBytes current() {
        return InstanceConversion.instance(store, row);
    }

    void noteChange(MigrationStep step, String field) {
        changes.add(new Change(step.method.number(), field));
    }

    boolean wasChanged(MigrationStep step, String field) {
        return changes.contains(new Change(step.method.number(), field));
    }

    /** The stored fields whose values the present classes reject, and that still have the value of a new field. */
    List<String> unrepaired() {
        return rejected.entrySet()
                .stream()
                .filter(each -> each.getValue().atFirst.equals(each.getValue().field.bytes(current())))
                .map(Map.Entry::getKey)
                .toList();
    }
}
