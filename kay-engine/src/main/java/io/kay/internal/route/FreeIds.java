package io.kay.internal.route;

import java.util.Arrays;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.SlotRange;

/** The ids that one producer may give to new instances, by actor type. One thread at a time. */
public final class FreeIds {

    /** By number of the actor type. */
    private final @Nullable SlotRange[] slots = new SlotRange[Id.MAX_TYPE + 1];
    /** For types whose instances have a key, which names their partition: by number of the type, then by partition. */
    private final SlotRange[] @Nullable [] slotsByPartition = new SlotRange[Id.MAX_TYPE + 1][];

    /** The ids for instances without a key. */
    public SlotRange of(RegisteredType<?> born) {
        SlotRange range = slots[born.number()];
        if (range == null) {
            range = new SlotRange(born.reservations());
            slots[born.number()] = range;
        }
        return range;
    }

    /** As {@link #of(RegisteredType)}, for an instance whose key has this hash. */
    public SlotRange of(RegisteredType<?> born, long keyHash) {
        SlotRange[] ranges = slotsByPartition[born.number()];
        if (ranges == null) {
            ranges = IntStream.range(0, born.mailboxes().size())
                    .mapToObj(partition -> new SlotRange(born.reservations(), partition))
                    .toArray(SlotRange[]::new);
            slotsByPartition[born.number()] = ranges;
        }
        return ranges[born.partition(keyHash)];
    }

    /** As {@link #of(RegisteredType)}, for the instance that a message spawns. */
    public SlotRange of(RegisteredType<?> born, EncodedMessage spawning) {
        return born.keyFormat() == null ? of(born) : of(born, spawning.keyHash());
    }

    /** The ids of a type that were not given out. */
    public long[] rest(RegisteredType<?> type) {
        SlotRange[] keyed = slotsByPartition[type.number()];
        if (keyed != null) {
            return Arrays.stream(keyed).flatMapToLong(range -> Arrays.stream(range.rest())).toArray();
        }
        SlotRange range = slots[type.number()];
        return range == null ? new long[0] : range.rest();
    }
}
