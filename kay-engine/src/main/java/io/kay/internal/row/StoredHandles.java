package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

import io.kay.Answer;

/** Finds the answer handles in the state of an instance: in fields, in records, and in the elements of lists and maps. */
public final class StoredHandles {

    private final StateLayout layout;
    private final List<StateField> fields;

    public StoredHandles(StateLayout layout) {
        this.layout = layout;
        this.fields = layout.fields()
                .stream()
                .filter(field -> isHandle(field) || hasHandle(field.element()))
                .toList();
    }

    private static boolean hasHandle(List<StateField> components) {
        for (StateField component : components) {
            if (isHandle(component)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isHandle(StateField field) {
        return field.kind() == FieldKind.ANSWER;
    }

    /** Whether no row can hold a handle. */
    public boolean isEmpty() {
        return fields.isEmpty();
    }

    /** The handles of a row, with those that were never set. */
    public List<Answer<?>> of(MemorySegment chunk, long row, Tails tails) {
        List<Answer<?>> handles = new ArrayList<>();
        MemorySegment copy = MemorySegment.ofArray(layout.copy(chunk, row));
        for (StateField field : fields) {
            if (isHandle(field)) {
                handles.add(read(copy, field.offset()));
            } else {
                addElements(field,
                        field.isBoundedList() ? ListWords.content(copy, field) : tails.content(chunk, row, field),
                        handles);
            }
        }
        return handles;
    }

    private static void addElements(StateField field, byte[] content, List<Answer<?>> handles) {
        if (field.kind().isSlotted()) {
            SlottedPage.read(content).forEach(entry -> addElement(field, entry.value(), 0, handles));
            return;
        }
        int key = field.kind() == FieldKind.RECORD_LIST ? 0 : Long.BYTES;
        for (int at = 0; at < content.length; at += field.elementBytes()) {
            addElement(field, content, at + key, handles);
        }
    }

    private static void addElement(StateField field, byte[] bytes, long at, List<Answer<?>> handles) {
        for (StateField component : field.element()) {
            if (isHandle(component)) {
                handles.add(read(MemorySegment.ofArray(bytes), at + component.offset()));
            }
        }
    }

    private static Answer<?> read(MemorySegment bytes, long at) {
        return Answer.ofBits(bytes.get(RowAccess.LONG, at), bytes.get(RowAccess.LONG, at + Long.BYTES));
    }
}
