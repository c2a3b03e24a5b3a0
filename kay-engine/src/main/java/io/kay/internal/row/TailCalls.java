package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The handler call that runs in one partition, and what it has overwritten. A view of a growing value belongs to the
 * call that created it, and is rejected afterwards. What a call overwrites is kept until the next call begins, in one
 * {@link TailUndo} for each field, so that a failed call can be undone. One thread at a time.
 */
public abstract class TailCalls extends TailMemory {

    final Companions companions;
    /** Whether an undo may have grown large since {@link #dropLargeUndos}. */
    boolean hasLargeUndo;
    /** The fields of {@link StateLayout#growing}. */
    protected final StateField[] growing;
    private final @Nullable TailUndo[] undos;
    /** Number of the current handler call, 0 if none is running. */
    private long call;
    /** Number of the current or last handler call. */
    private long calls;
    private boolean rowsUntouched;
    /** The pages that a view has read last, with their word, and the changes and calls up to then. */
    private @Nullable Elements lastRead;
    private long lastWord;
    private long lastChanges;

    TailCalls(StateLayout layout) {
        super(layout);
        this.growing = new StateField[layout.growing().size()];
        for (int i = 0; i < growing.length; i++) {
            growing[i] = layout.growing().get(i);
        }
        this.undos = new TailUndo[layout.stride() / Integer.BYTES];
        this.companions = new Companions(layout);
    }

    /** A handler call on a row begins: views created earlier are rejected from now on. */
    public final void enter() {
        call = ++calls;
    }

    /** No handler is running: all views are rejected. */
    public final void leave() {
        call = 0;
        companions.leave();
    }

    // The views of a call

    final long call() {
        return call;
    }

    final IllegalStateException stale(int offset) {
        return new IllegalStateException(
                layout.at(offset).name() + ": this view was obtained in a handler that has returned,"
                        + " or on another thread; it cannot be kept: call " + layout.at(offset).name()
                        + "() again in each handler");
    }

    /** A reader for a view of the current call. It stays the same while nothing changes, and so knows the last leaf. */
    final Elements elements(long word, int width) {
        Elements elements = lastRead;
        if (elements == null || lastWord != word || lastChanges != changes() + calls) {
            elements = newElements(word, width);
            lastRead = elements;
            lastWord = word;
            lastChanges = changes() + calls;
        }
        return elements;
    }

    // Announcing writes to a row

    /** Tells whether the handlers that follow are expected to write nothing, so that nobody has touched their rows. */
    public final void rowsUntouched(boolean untouched) {
        rowsUntouched = untouched;
    }

    /** Whether {@link #beforeRowWrite} has anything to do. */
    public final boolean areRowsUntouched() {
        return rowsUntouched;
    }

    /** Comes before each write to a row that its handler may not be expected to make. Snapshots and commits need it. */
    public final void beforeRowWrite(MemorySegment chunk, long row) {
        if (rowsUntouched) {
            touchRow(chunk, row);
        }
    }

    /** Announces writes to a row, where rows are stored. */
    protected void touchRow(MemorySegment chunk, long row) {}

    // What a call has overwritten

    /** The undo of a value that the current call is about to change. */
    final TailUndo unreportedUndo(MemorySegment chunk, long row, int offset) {
        beforeRowWrite(chunk, row);
        TailUndo undo = undos[offset / Integer.BYTES];
        if (undo == null) {
            undo = new TailUndo(this);
            undos[offset / Integer.BYTES] = undo;
        }
        undo.enter(calls, chunk, row);
        return undo;
    }

    /**
     * The usual way to replace a packed decimal, or one that was never set. Returns false, and does nothing, if the row
     * must be announced first, or if the field has no undo yet.
     */
    final boolean savePacked(MemorySegment chunk, long row, int offset, long was) {
        TailUndo undo = undos[offset / Integer.BYTES];
        if (undo == null || rowsUntouched) {
            return false;
        }
        undo.enter(calls, chunk, row);
        undo.beforeReplace(was);
        return true;
    }

    /** About what the current call has saved of a value, and 0 only if it has not changed the value. */
    final long savedBytes(MemorySegment chunk, long row, int offset) {
        TailUndo undo = undos[offset / Integer.BYTES];
        return undo != null && undo.isOf(calls, chunk, row) ? undo.progress() : 0;
    }

    final TailUndo.@Nullable Image lastUndo(MemorySegment chunk, long row, StateField field) {
        TailUndo of = undos[field.offset() / Integer.BYTES];
        return of == null || !of.isOf(calls, chunk, row) ? null : of.image();
    }

    /** Whether the last handler call was on this row and has written to a growing value. */
    public final boolean isChanged(MemorySegment chunk, long row, StateField field) {
        TailUndo undo = undos[field.offset() / Integer.BYTES];
        return undo != null && undo.isOf(calls, chunk, row);
    }

    /** The same for any growing value or companion. */
    public final boolean isAnyChanged(MemorySegment chunk, long row) {
        for (StateField field : growing) {
            if (isChanged(chunk, row, field)) {
                return true;
            }
        }
        return hasChangedCompanions();
    }

    /** Gives away the undos of the last handler call, which was on this row, by offset of the field. */
    final Map<Integer, TailUndo> takeUndos(MemorySegment chunk, long row) {
        Map<Integer, TailUndo> taken = new HashMap<>();
        for (StateField field : growing) {
            int index = field.offset() / Integer.BYTES;
            TailUndo undo = undos[index];
            if (undo != null && undo.isOf(calls, chunk, row)) {
                taken.put(field.offset(), undo);
                undos[index] = null;
            }
        }
        return taken;
    }

    /** No call can be undone any more. What one has saved of a large value must not stay on the heap. */
    public final void dropLargeUndos() {
        if (hasLargeUndo) {
            hasLargeUndo = false;
            for (int i = 0; i < undos.length; i++) {
                TailUndo undo = undos[i];
                if (undo != null && undo.isLarge()) {
                    undos[i] = null;
                }
            }
        }
    }

    /** Returns null unless the current call has last appended to these pages. */
    final @Nullable OpenEnd openEnd(MemorySegment chunk, long row, int offset) {
        TailUndo undo = undos[offset / Integer.BYTES];
        return undo != null && undo.isOf(calls, chunk, row) ? undo.openEnd : null;
    }

    final void openEnd(int offset, @Nullable OpenEnd end) {
        TailUndo undo = undos[offset / Integer.BYTES];
        if (undo != null) {
            undo.openEnd = end;
        }
    }

    final void closeOpenEnds() {
        for (StateField field : growing) {
            openEnd(field.offset(), null);
        }
    }

    // The companions that a call has replaced

    /** The objects on the heap that the rows refer to. */
    public final Companions companions() {
        return companions;
    }

    /** Replaces the companion in a field, or removes it. The previous one is abandoned. */
    final void companion(MemorySegment chunk, long row, int offset, @Nullable Object object) {
        beforeRowWrite(chunk, row);
        companions.set(calls, chunk, row, offset, object);
    }

    /** The companion in a field before the current handler call, which is on this row. */
    final @Nullable Object companionBefore(MemorySegment chunk, long row, int offset) {
        return companions.before(calls, chunk, row, offset);
    }

    /** The same for all fields, by their offsets. */
    final Map<Integer, Object> companionsBefore(MemorySegment chunk, long row) {
        return companions.allBefore(calls, chunk, row);
    }

    /** Whether the current handler call has set or removed a companion. */
    public final boolean hasChangedCompanions() {
        return companions.areChangedBy(calls);
    }

    /** Gives an instance its earlier companions again, by offset of the field. */
    final void restoreCompanions(MemorySegment chunk, long row, Map<Integer, Object> earlier) {
        if (companions.areUsed()) {
            beforeRowWrite(chunk, row);
            companions.restore(calls, chunk, row, earlier);
        }
    }
}
