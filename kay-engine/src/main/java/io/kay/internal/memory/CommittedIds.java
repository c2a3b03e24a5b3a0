package io.kay.internal.memory;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.kay.Id;

/**
 * Corrects the free ids of one actor type after its commits were applied, as these list none. A slot is free if it was
 * free in the snapshot or has been used since, and now neither an instance nor a birth has it. Any other empty slot
 * stays retired: declined births use up versions that the slot map never sees. One thread, before any ids are taken.
 */
public final class CommittedIds {

    private final SlotReservations reservations;
    /** By partition. */
    private final List<InstanceStore> stores;
    private final int partitionBits;
    private final BitSet unborn = new BitSet();
    /** Slots that may have become free. */
    private final BitSet ended = new BitSet();
    /** By slot, the versions of the snapshot's unread births. */
    private final Map<Integer, Integer> promised = new HashMap<>();
    /** No slot from here on was used. */
    private int end;

    public CommittedIds(SlotReservations reservations, List<InstanceStore> stores) {
        this.reservations = reservations;
        this.stores = stores;
        this.partitionBits = Integer.numberOfTrailingZeros(stores.size());
    }

    /** A birth with this id is yet to be handled, or may be retried. */
    public void unborn(long id) {
        unborn.set(Id.slot(id));
    }

    /** A birth with this id was unread in the snapshot. */
    public void unbornInSnapshot(long id) {
        ended.set(Id.slot(id));
        promised.merge(Id.slot(id), Id.version(id), Math::max);
    }

    /** Finds the births and deaths of a partition since the snapshot, whose slots it loads into a storage. */
    public void compare(int partition, StoreImage snapshot, List<ByteBuffer> beforeCut, ChunkStorage storage,
            ChunkLoader loader) {
        SlotMap before = new SlotMap(storage);
        before.restore(snapshot.slots(), loader);
        beforeCut.forEach(section -> StoreChanges.apply(section, before));
        InstanceStore store = stores.get(partition);
        for (int local = 0; local < store.slotLimit(); local++) {
            int entry = store.slotEntry(local);
            if (entry != before.get(local)) {
                int slot = local << partitionBits | partition;
                end = Math.max(end, slot + 1);
                if (entry < 0) {
                    ended.set(slot);
                }
            }
        }
    }

    /** Call after {@link SlotReservations#goOn}, which has skipped the versions that may have been given out. */
    public void correct() {
        reservations.revise(Math.max(end, unborn.length()), this::stillFree);
        reservations.release(ended.stream()
                .filter(slot -> !isTaken(slot))
                .mapToLong(slot -> reservations.after(slot, Math.max(-entry(slot), promised.getOrDefault(slot, 0))))
                .toArray());
    }

    private long stillFree(long id) {
        int slot = Id.slot(id);
        if (isTaken(slot) || Id.version(id) <= -entry(slot)) { // the latter if the file of ids could not be written
            return SlotReservations.RETIRED;
        }
        ended.clear(slot);
        return id;
    }

    private boolean isTaken(int slot) {
        return entry(slot) > 0 || unborn.get(slot);
    }

    private int entry(int slot) {
        return stores.get(slot & (stores.size() - 1)).slotEntry(slot >>> partitionBits);
    }
}
