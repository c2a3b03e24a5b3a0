package io.kay.state;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/** A {@link StateBefore} as two whole states of an instance, which can be converted to another layout. */
public record StateTransition(RowImage before, RowImage after) {

    /** The earlier state is relative to the later one. */
    public static StateTransition of(StateLayout layout, StateBefore.Image before, RowImage after) {
        List<byte[]> values = new ArrayList<>(after.contents());
        for (int i = 0; i < values.size(); i++) {
            TailUndo.Image undo = before.undo(i);
            if (undo != null) {
                values.set(i, Arrays.copyOf(values.get(i), undo.used()));
                MemorySegment value = MemorySegment.ofArray(values.get(i));
                undo.copySaved(value, undo.savedFrom(), undo.savedFrom(), undo.savedBytes());
                undo.applyLog(value, 0, undo.used());
            }
        }
        return new StateTransition(RowImage.of(layout, before.row(), values), after);
    }

    /** Keeps the earlier state of the instance in a row, which has the later one. */
    public StateBefore keep(StateLayout layout, MemorySegment chunk, long row, Tails tails) {
        StateBefore state = tails.keep(chunk, row);
        System.arraycopy(before.row(), StateLayout.FIRST_FIELD, state.row(), StateLayout.FIRST_FIELD,
                layout.stride() - StateLayout.FIRST_FIELD);
        Iterator<byte[]> earlier = before.contents().iterator();
        Iterator<byte[]> later = after.contents().iterator();
        for (StateField field : layout.withTails().toList()) {
            byte[] content = earlier.next();
            if (!Arrays.equals(content, later.next())) {
                state.undo(field.offset(), tails).saveAll(content);
            }
        }
        return state;
    }
}
