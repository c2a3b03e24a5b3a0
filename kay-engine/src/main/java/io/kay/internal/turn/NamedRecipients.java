package io.kay.internal.turn;

import java.lang.foreign.MemorySegment;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeySuffix;
import io.kay.message.Block;

/** Finds the recipients of messages in one partition, whether an id or a key names them. Owner only. */
public final class NamedRecipients {

    private final InstanceStore store;
    private final @Nullable KeyedRows keys;
    private long[] hashes = {};
    /** By message: the row that {@link #prefetch} has found for its hash. */
    private int[] likely = {};
    /** How many messages have a likely row. It is 0 unless a key names the recipient of each. */
    private int likelyCount;

    public NamedRecipients(InstanceStore store) {
        this.store = store;
        this.keys = store.keys();
    }

    /** Makes {@link #rowByKey} faster for the messages at these offsets; see {@link KeyedRows#prefetch}. */
    void prefetch(Block block, int[] offsets, int count) {
        likelyCount = 0;
        if (keys == null || count < 2) {
            return;
        }
        if (hashes.length < count) {
            hashes = new long[offsets.length];
            likely = new int[offsets.length];
        }
        int keyed = 0;
        for (int i = 0; i < count; i++) {
            if (keysFor(block, offsets[i]) != null) {
                hashes[keyed++] = KeySuffix.hash(block.bytes(), (long) offsets[i] + Envelope.length(block, offsets[i]));
            }
        }
        keys.prefetch(hashes, keyed, likely);
        likelyCount = keyed == count ? count : 0;
    }

    /** As {@link #rowByKey}, for a message of the last {@link #prefetch}. Mostly it spares a second search of the index. */
    int prefetchedRow(Block block, int offset, int message) {
        if (keys != null && message < likelyCount && likely[message] != InstanceStore.NONE) {
            MemorySegment bytes = block.bytes();
            int end = offset + Envelope.length(block, offset);
            if (keys.hasKey(likely[message], bytes, KeySuffix.start(bytes, end), KeySuffix.length(bytes, end))) {
                return likely[message];
            }
        }
        return rowByKey(block, offset);
    }

    /** The row of the recipient of the message at an offset, {@link InstanceStore#NONE} if it is not alive. */
    public int row(Block block, int offset) {
        int row = store.find(Envelope.recipient(block, offset));
        return row == InstanceStore.NONE ? rowByKey(block, offset) : row;
    }

    /** As {@link #row}, for a recipient that no id names. */
    public int rowByKey(Block block, int offset) {
        KeyedRows known = keysFor(block, offset);
        return known == null ? InstanceStore.NONE : owner(known, block, offset);
    }

    /** Whether a key names the recipient of the message at an offset. */
    public boolean isByKey(Block block, int offset) {
        return keysFor(block, offset) != null;
    }

    /** Where to look for the recipient of a message; null if an id names it. */
    private @Nullable KeyedRows keysFor(Block block, int offset) {
        // A guest sends only to ids. What it wrote behind the payload may be made to harm.
        return KeySuffix.isNamedBy(Envelope.recipient(block, offset)) && !Envelope.isFromGuest(block, offset) ? keys
                : null;
    }

    /** The row of the instance that has the key behind the payload of a message. */
    public static int owner(KeyedRows keys, Block block, int offset) {
        MemorySegment bytes = block.bytes();
        int end = offset + Envelope.length(block, offset);
        return keys.find(bytes, KeySuffix.start(bytes, end), KeySuffix.length(bytes, end), KeySuffix.hash(bytes, end));
    }

    /** The key that names the recipient of a message, as people write it; null if an id does. */
    @Nullable
    public String key(Block block, int offset) {
        KeyedRows known = keysFor(block, offset);
        return known == null || !KeySuffix.follows(block, offset) ? null
                : known.show(KeySuffix.key(block.bytes(), offset + Envelope.length(block, offset)));
    }

    /** The id of the recipient. If nobody has the key that names it, that is the recipient as in the envelope. */
    public long id(Block block, int offset) {
        int row = rowByKey(block, offset);
        return row == InstanceStore.NONE ? Envelope.recipient(block, offset) : store.id(row);
    }
}
