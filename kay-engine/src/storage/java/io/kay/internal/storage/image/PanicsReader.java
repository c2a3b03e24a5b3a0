package io.kay.internal.storage.image;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.panic.RollbackFormat;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.StateBefore;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.migration.StoredMessages;
import io.kay.internal.turn.run.Partition;
import io.kay.message.Block;

/**
 * Restores the state of one actor type as it was before the handlers that threw. Their messages are handled again before
 * all others. One thread, before any other thread uses the system.
 */
final class PanicsReader {

    private final Manifest.Type type;
    private final List<Partition> partitions;
    private final List<InstanceStore> stores;
    private final StoredMessages messages;
    private final Set<Partition> busy;
    private final Set<Long> unborn;
    /** The oldest panic of an instance comes first. The states of later ones contain what its handler has left. */
    private final Set<Long> rolledBack = new HashSet<>();

    /**
     * Reads the panics of one actor type.
     *
     * @param type the type as it was
     * @param partitions those of the type now
     * @param stores their instances, in the layout of the snapshot
     * @param messages those of the snapshot
     * @param busy gets the partitions that have messages
     * @param unborn gets the ids of rows whose birth threw and is discarded
     */
    PanicsReader(Manifest.Type type, List<Partition> partitions, List<InstanceStore> stores, StoredMessages messages,
            Set<Partition> busy, Set<Long> unborn) {
        this.type = type;
        this.partitions = partitions;
        this.stores = stores;
        this.messages = messages;
        this.busy = busy;
        this.unborn = unborn;
    }

    /** Reads the section, and skips the panics of other types. */
    void read(DataInputStream in) throws IOException {
        while (in.available() > 0) {
            int number = in.readInt();
            int partition = in.readInt();
            StateBefore.Image before = RollbackFormat.read(in, type.layout());
            byte[] letter = RollbackFormat.bytes(in, in.readInt());
            if (number == type.number() && letter.length == Long.BYTES) {
                restoreAlarm(partition, before, ByteBuffer.wrap(letter).getLong());
            } else if (number == type.number()) {
                restore(partition, before, letter);
            }
        }
    }

    private void rollBack(InstanceStore store, long id, StateBefore.@Nullable Image before) {
        int row = store.find(id);
        if (before != null && row != InstanceStore.NONE && rolledBack.add(id)) {
            store.touchForRollback(row);
            before.restore(store.chunk(row), store.offset(row), store.tails());
        }
    }

    /** The panic of an alarm has an id in place of a message: the rollback makes the alarm due again. */
    private void restoreAlarm(int index, StateBefore.@Nullable Image before, long id) {
        rollBack(stores.get(index), id, before);
        partitions.get(index).turn().alarms().retry(id);
        busy.add(partitions.get(index));
    }

    private void restore(int index, StateBefore.@Nullable Image before, byte[] letter) {
        Partition partition = partitions.get(index);
        InstanceStore store = stores.get(index);
        Block block = EncodedMessage.open(letter);
        Id<?> id = new Id<>(Envelope.recipient(block, 0));
        int row = store.find(id.bits());
        boolean birth = Envelope.kind(block, 0) == Envelope.SPAWN;
        if (row == InstanceStore.NONE && !birth && !id.isAll()) { // a birth may have found no memory for a row
            return;
        }
        StoredMessages.Letter message =
                messages.readFor(partition.type(), block, 0, "an unresolved panic of " + type.name());
        if (message == null && birth && row != InstanceStore.NONE) {
            unborn.add(id.bits());
        } else {
            rollBack(store, id.bits(), before);
        }
        if (message != null) {
            partition.turn().deferred().readFirst(id, birth, message.message(), false);
            busy.add(partition);
        }
    }
}
