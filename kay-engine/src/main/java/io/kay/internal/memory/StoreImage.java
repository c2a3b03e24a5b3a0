package io.kay.internal.memory;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The instances of one partition at a cut.
 *
 * @param count number of instances
 * @param externals all companion handles given out so far are below this
 * @param rows their rows
 * @param slots the slot map
 * @param tails their growing values
 * @param keys their keys, null if the type had none
 * @param timers the timers of the partition
 * @param cleared whether its unused bytes are known to be zero; see {@link Leftovers}
 * @param paged whether collections of its domain may have pages, also by later commits; see {@link PageUse}
 */
public record StoreImage(int count, int externals, ChunkImage rows, ChunkImage slots, List<TailImage> tails,
        @Nullable KeyIndexImage keys, List<TimerTableImage> timers, boolean cleared, boolean paged) {

    public StoreImage {
        tails = List.copyOf(tails);
        timers = List.copyOf(timers);
    }

    /** An image without timers. */
    public StoreImage(int count, int externals, ChunkImage rows, ChunkImage slots, List<TailImage> tails,
            @Nullable KeyIndexImage keys, boolean cleared, boolean paged) {
        this(count, externals, rows, slots, tails, keys, List.of(), cleared, paged);
    }

    /** The same instances with timers. */
    public StoreImage with(List<TimerTableImage> tables) {
        return new StoreImage(count, externals, rows, slots, tails, keys, tables, cleared, paged);
    }

    /** All chunks. */
    public List<ChunkPart> parts() {
        List<ChunkPart> parts = new ArrayList<>(rows.parts());
        parts.addAll(slots.parts());
        tails.forEach(size -> parts.addAll(size.chunks().parts()));
        if (keys != null) {
            parts.addAll(keys.parts());
        }
        for (TimerTableImage table : timers) {
            parts.addAll(table.rows().parts());
            parts.addAll(table.bodies().parts());
        }
        return parts;
    }
}
