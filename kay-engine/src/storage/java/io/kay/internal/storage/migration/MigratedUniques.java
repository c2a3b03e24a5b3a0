package io.kay.internal.storage.migration;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.StateReader;
import io.kay.internal.transaction.rule.UniqueRule;

/**
 * Finds two instances of a domain to which migrations give the same unique value. Instances that shared theirs before
 * keep it. The table lies outside the heap. One thread.
 *
 * <pre>
 * each slot:  digest (16) | id (8) | whether a migration has changed the value (8)
 * </pre>
 */
final class MigratedUniques {

    private static final int WORDS = 4;

    final UniqueRule rule;
    private final long slots;
    private final MemorySegment table;
    private @Nullable UUID before;

    MigratedUniques(UniqueRule rule, long instances, Arena memory) {
        this.rule = rule;
        this.slots = instances + instances / 4 + 1;
        this.table = memory.allocate(ValueLayout.JAVA_LONG, slots * WORDS);
    }

    private @Nullable UUID digest(InstanceStore store, int row) {
        List<UUID> digests =
                rule.digests(StateReader.fields(store.layout(), store.chunk(row), store.offset(row), store.tails()));
        return digests.isEmpty() ? null : digests.getFirst();
    }

    void beforeMigration(InstanceStore store, int row) {
        before = digest(store, row);
    }

    /** Adds the migrated instance, and returns the id of another one with which it clashes, or 0. */
    long add(InstanceStore store, int row) {
        UUID digest = digest(store, row);
        if (digest == null) {
            return 0;
        }
        boolean changed = !digest.equals(before);
        long slot = Long.remainderUnsigned(digest.getLeastSignificantBits(), slots);
        for (; word(slot, 2) != 0; slot = (slot + 1) % slots) {
            if (digest.equals(new UUID(word(slot, 0), word(slot, 1)))) {
                return changed || word(slot, 3) != 0 ? word(slot, 2) : 0;
            }
        }
        long[] words =
                {digest.getMostSignificantBits(), digest.getLeastSignificantBits(), store.id(row), changed ? 1 : 0};
        MemorySegment.copy(words, 0, table, ValueLayout.JAVA_LONG, slot * WORDS * Long.BYTES, WORDS);
        return 0;
    }

    private long word(long slot, int index) {
        return table.getAtIndex(ValueLayout.JAVA_LONG, slot * WORDS + index);
    }
}
