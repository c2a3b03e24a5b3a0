package io.kay.internal.runs.state;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.List;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.memory.SpentKeys;
import io.kay.internal.route.Counters;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RowView;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.run.Partition;

/** What the owner of a partition does for a {@link Request}, between two messages. No handler runs. */
final class PartitionWork {

    /** So many removals take some milliseconds. */
    private static final int REMOVALS_PER_TURN = 32_768;

    /** An instance of a page, with the id that it gets. */
    record Unborn(long id, ByteBuffer state) {}

    private PartitionWork() {}

    /** Messages that a panic holds up do not count, as no waiting would end them. */
    static Activity look(Partition partition) {
        TurnState turn = partition.turn();
        partition.fetchFromIngress();
        boolean idle = turn.isPaused() || !turn.paused().isEmpty()
                || (partition.hasHandledAll() && !(turn.isEnlisted() && turn.locks().hasLocks()));
        Counters counters = turn.counters();
        return new Activity(idle, counters.handled + counters.dead + counters.forwarded + counters.refused
                + counters.panics + counters.failures());
    }

    /** Removes some instances, and returns their number. It begins at the end, where no other row has to move. */
    static long remove(Partition partition) {
        InstanceStore store = partition.store();
        int removals = Math.min(store.count(), REMOVALS_PER_TURN);
        for (int i = 0; i < removals; i++) {
            int row = store.count() - 1;
            long id = store.id(row);
            RowView watched = partition.turn().watches().before(id);
            partition.turn().watches().changed(id, "the end of its run", watched, true);
            store.remove(row);
        }
        return removals;
    }

    /** Fills a page from a cursor on, and returns the cursor behind it. */
    static Cursor read(Partition partition, InstanceCodec codec, Cursor from, Page page) {
        InstanceStore store = partition.store();
        if (from.row() > 0 && from.deaths() != store.deaths()) {
            throw new IllegalStateException("A " + codec.name() + " has died while a checkpoint was written;"
                    + " send such messages in a phase of the run");
        }
        int row = from.row();
        for (; row < store.count() && !page.isFull(); row++) {
            codec.write(store, row, page);
        }
        if (row < store.count()) {
            return new Cursor(from.partition(), row, store.deaths());
        }
        int next = from.partition() + 1;
        return next < partition.type().mailboxes().size() ? new Cursor(next, 0, 0) : Cursor.END;
    }

    /** Returns the number of instances. After a failure, the earlier ones stay. */
    static long create(Partition partition, InstanceCodec codec, List<Unborn> instances) {
        InstanceStore store = partition.store();
        int born = 0;
        try {
            for (; born < instances.size(); born++) {
                store.settle();
                store.tails().enter();
                create(partition, codec, instances.get(born));
            }
        } finally {
            store.tails().leave();
            instances.subList(born, instances.size()).forEach(unborn -> store.decline(unborn.id));
        }
        return born;
    }

    private static void create(Partition partition, InstanceCodec codec, Unborn instance) {
        InstanceStore store = partition.store();
        int row = store.spawn(instance.id);
        try {
            codec.read(instance.state, store, row);
            KeyedRows keys = store.keys();
            if (keys != null) {
                putKey(partition, keys, row);
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            store.unspawn(row, false);
            throw e;
        }
    }

    private static void putKey(Partition partition, KeyedRows keys, int row) {
        byte[] key = keys.key(row);
        long hash = KeyFormat.hash(key);
        if (keys.find(MemorySegment.ofArray(key), 0, key.length, hash) != InstanceStore.NONE) {
            throw new IllegalStateException("Another " + partition.type().name() + " has the key of one in the"
                    + " checkpoint; send nothing to this type before the run has started");
        }
        SpentKeys spent = partition.type().spentKeys();
        if (spent != null) {
            spent.chosen(KeyFormat.number(key));
        }
        keys.put(row, key, hash);
    }
}
