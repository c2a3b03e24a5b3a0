package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Tells what a call has removed from a list or map and added to it. Of {@link Pages}, it reads only written leaves. */
public final class ElementChanges {

    private static final int FEW = 8;

    private final StateField field;
    private final EarlierElements before;
    private final Elements after;
    private final List<Splice> splices = new ArrayList<>();

    /**
     * Elements that have taken the place of others. An unchanged one between two changes may be among both.
     *
     * @param removed a list or map, as {@link FieldAccess#value} gives it, which is valid until the value changes
     * @param added the same
     */
    public record Splice(int indexBefore, int indexAfter, Object removed, Object added) {}

    private ElementChanges(StateField field, Elements now, TailUndo.Image undo) {
        this.field = field;
        this.before = undo.before(now);
        this.after = now;
    }

    /** The changes of the current or last handler call to a field with a tail, in the order of their indexes. */
    public static List<Splice> ofCall(Tails tails, MemorySegment chunk, long row, StateField field) {
        TailUndo.Image undo = tails.lastUndo(chunk, row, field);
        return undo == null ? List.of() : new ElementChanges(field, tails.elements(chunk, row, field), undo).find();
    }

    private List<Splice> find() {
        if (!before.isPaged() || !after.isPaged()) {
            add(0, before.count(), 0, after.count());
            return splices;
        }
        Map<Integer, Integer> unchanged = new HashMap<>();
        int index = 0;
        for (EarlierElements.Part part : before.parts(after)) {
            if (!part.written()) {
                unchanged.put(part.node(), index);
            }
            index += part.elements();
        }
        int doneBefore = 0;
        int doneAfter = 0;
        index = 0;
        for (EarlierElements.Part part : before.parts(before)) {
            Integer later = part.written() ? null : unchanged.get(part.node());
            if (later != null) {
                add(doneBefore, index, doneAfter, later);
                doneBefore = index + part.elements();
                doneAfter = later + part.elements();
            }
            index += part.elements();
        }
        add(doneBefore, before.count(), doneAfter, after.count());
        return splices;
    }

    private void add(int fromBefore, int toBefore, int fromAfter, int toAfter) {
        while (fromBefore < toBefore && fromAfter < toAfter && areEqual(fromBefore, fromAfter)) {
            fromBefore++;
            fromAfter++;
        }
        while (fromBefore < toBefore && fromAfter < toAfter && areEqual(toBefore - 1, toAfter - 1)) {
            toBefore--;
            toAfter--;
        }
        if (fromBefore < toBefore || fromAfter < toAfter) {
            splices.add(new Splice(fromBefore, fromAfter, shown(before, fromBefore, toBefore),
                    shown(after, fromAfter, toAfter)));
        }
    }

    /** Only the first few changes are read at once, as a call may have changed more than the heap holds. */
    private Object shown(Elements elements, int from, int to) {
        return to - from <= FEW && splices.size() < FEW ? StateReader.growing(field, elements.flat(from, to))
                : StoredElements.of(field, elements, from, to);
    }

    private boolean areEqual(int indexBefore, int indexAfter) {
        return Objects.deepEquals(bytes(before, indexBefore), bytes(after, indexAfter));
    }

    private static byte[] bytes(Elements elements, int index) {
        int place = elements.place(index);
        return elements.read(place, elements.elementBytes(place));
    }
}
