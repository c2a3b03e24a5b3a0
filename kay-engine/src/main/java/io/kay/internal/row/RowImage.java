package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Iterator;
import java.util.List;

/**
 * An on-heap copy of the state of one instance, including its growing values. The owner of the row makes and restores
 * it; any thread may read it.
 */
public final class RowImage {

    private final StateLayout layout;
    private final byte[] row;
    private final List<byte[]> contents;

    private RowImage(StateLayout layout, byte[] row, List<byte[]> contents) {
        this.layout = layout;
        this.row = row;
        this.contents = contents;
    }

    /** The state of an instance that has not been born yet. */
    public static RowImage blank(StateLayout layout) {
        return new RowImage(layout, new byte[layout.stride()], layout.withTails().map(_ -> new byte[0]).toList());
    }

    /** The bytes of the row. */
    public byte[] row() {
        return row.clone();
    }

    /** The contents of growing values, in the order of their fields. */
    public List<byte[]> contents() {
        return contents.stream().map(byte[]::clone).toList();
    }

    /**
     * An image made of these parts.
     *
     * @param contents as returned by {@link #contents()}, or as they are stored
     */
    public static RowImage of(StateLayout layout, byte[] row, List<byte[]> contents) {
        Iterator<byte[]> next = contents.iterator();
        return new RowImage(layout, row, layout.withTails().map(field -> Elements.flat(field, next.next())).toList());
    }

    /** As {@link #of}, but pages stay pages, so that a state which is relative to them fits the restored row. */
    public static RowImage exact(StateLayout layout, byte[] row, List<byte[]> stored) {
        return new RowImage(layout, row, stored);
    }

    /** Restores the state into the row of its instance. An image has no companions, so it gives up its own. */
    public void restore(MemorySegment chunk, long at, Tails tails) {
        Iterator<byte[]> next = contents.iterator();
        for (StateField field : layout.fields()) {
            if (field.hasTail()) {
                tails.content(chunk, at, field, next.next());
            } else if (field.kind() == FieldKind.EXTERNAL) {
                tails.companion(chunk, at, field.offset(), null);
            } else {
                layout.write(row, field.offset(), chunk, at, field);
            }
        }
    }
}
