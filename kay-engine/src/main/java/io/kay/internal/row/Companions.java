package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The companions in the rows of one partition, and those that the current handler call has replaced. A row holds a
 * handle of {@link Externals} for each. Calls are named by their numbers. One thread at a time.
 */
public final class Companions {

    private final StateLayout layout;
    /** The offsets of the fields with companions. */
    private final List<Integer> offsets = new ArrayList<>();
    /** By field: the call that has last set or removed its companion, and the object before that call. */
    private final long[] calls;
    private final @Nullable Object[] previous;
    /** Whether {@link #leave} has to let go of previous objects. */
    private boolean changed;
    /** Created with the first companion. */
    private @Nullable Externals externals;
    private int firstHandle = 1;

    Companions(StateLayout layout) {
        this.layout = layout;
        this.calls = new long[layout.stride() / Integer.BYTES];
        this.previous = new Object[calls.length];
        for (StateField field : layout.growing()) {
            if (field.kind() == FieldKind.EXTERNAL) {
                offsets.add(field.offset());
            }
        }
    }

    Externals externals() {
        if (externals == null) {
            externals = new Externals(firstHandle);
        }
        return externals;
    }

    boolean areUsed() {
        return externals != null;
    }

    private int handle(MemorySegment chunk, long row, int offset) {
        return chunk.get(RowAccess.INT, row + layout.distance(offset));
    }

    private static long id(MemorySegment chunk, long row) {
        return chunk.get(RowAccess.LONG, row + StateLayout.ID_OFFSET);
    }

    /** The companion in a field; null if there is none, as after a restart. */
    @Nullable
    Object get(MemorySegment chunk, long row, int offset) {
        return externals == null ? null : externals.get(handle(chunk, row, offset));
    }

    /** The same before a call, which is the current one and on this row. */
    @Nullable
    Object before(long call, MemorySegment chunk, long row, int offset) {
        int field = offset / Integer.BYTES;
        return calls[field] == call ? previous[field] : get(chunk, row, offset);
    }

    /** The companions of an instance, by offset of the field. */
    Map<Integer, Object> all(MemorySegment chunk, long row) {
        return allBefore(-1, chunk, row); // no call has that number
    }

    Map<Integer, Object> allBefore(long call, MemorySegment chunk, long row) {
        if (externals == null) {
            return Map.of();
        }
        Map<Integer, Object> all = new HashMap<>();
        for (int offset : offsets) {
            Object companion = before(call, chunk, row, offset);
            if (companion != null) {
                all.put(offset, companion);
            }
        }
        return Collections.unmodifiableMap(all);
    }

    /** Replaces or removes a companion, in a row whose write has been announced. */
    void set(long call, MemorySegment chunk, long row, int offset, @Nullable Object object) {
        int field = offset / Integer.BYTES;
        int handle = handle(chunk, row, offset);
        Object was = externals().get(handle);
        if (calls[field] != call) {
            calls[field] = call;
            previous[field] = was;
            changed = true;
        }
        if (object == null) {
            chunk.set(RowAccess.INT, row + layout.distance(offset), 0);
            externals().remove(id(chunk, row), handle);
        } else if (was == null) {
            chunk.set(RowAccess.INT, row + layout.distance(offset), externals().add(id(chunk, row), object));
        } else {
            externals().replace(id(chunk, row), handle, object);
        }
    }

    void restore(long call, MemorySegment chunk, long row, Map<Integer, Object> earlier) {
        for (int offset : offsets) {
            set(call, chunk, row, offset, earlier.get(offset));
        }
        // Last, as the loop abandons a companion that a handler has moved to another field.
        earlier.values().forEach(companion -> externals().abandoned().reclaim(id(chunk, row), companion));
    }

    /** Abandons the companions of a dying instance. */
    void abandon(MemorySegment chunk, long row) {
        for (int i = 0; i < offsets.size(); i++) { // without an iterator, as a death allocates nothing
            externals().remove(id(chunk, row), handle(chunk, row, offsets.get(i)));
        }
    }

    /** Whether {@link #pollAbandoned} may have a companion to return. */
    public boolean hasAbandoned() {
        return externals != null && !externals.abandoned().isEmpty();
    }

    /**
     * Takes a companion whose instance has died or replaced it, for the caller to close; null if there is none. Call
     * between two turns.
     */
    public @Nullable AutoCloseable pollAbandoned() {
        return externals().abandoned().poll();
    }

    /** Hands over the companions of all instances when the system stops; the caller must close them. */
    public List<AutoCloseable> takeAll() {
        return externals().takeAll();
    }

    boolean areChangedBy(long call) {
        for (int i = 0; changed && i < calls.length; i++) {
            if (calls[i] == call) {
                return true;
            }
        }
        return false;
    }

    /** No handler is running any longer. */
    void leave() {
        if (changed) {
            changed = false;
            Arrays.fill(previous, null);
            Arrays.fill(calls, 0);
        }
    }

    /** All handles given out so far are below this limit. */
    public int limit() {
        return externals == null ? firstHandle : externals.limit();
    }

    /** Handles below this limit belong to companions of an earlier process. Call before there are any companions. */
    public void limit(int limit) {
        firstHandle = limit;
    }
}
