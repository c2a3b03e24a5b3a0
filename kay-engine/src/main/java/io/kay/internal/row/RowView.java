package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The state of one instance for display: a copy of its row and of the beginnings of its growing values. So it costs
 * little, however large the instance is. The owner of the row makes it; any thread may read it.
 */
public final class RowView {

    private final StateLayout layout;
    private final byte[] row;
    private final Map<StateField, Beginning> contents;
    private final Set<String> written;

    /**
     * The first bytes of a growing value.
     *
     * @param size size of the whole value in bytes
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Beginning(byte[] first, int size) {}

    private RowView(StateLayout layout, byte[] row, Map<StateField, Beginning> contents, Set<String> written) {
        this.layout = layout;
        this.row = row;
        this.contents = contents;
        this.written = written;
    }

    /** The current state. */
    public static RowView of(StateLayout layout, MemorySegment chunk, long row, Tails tails) {
        byte[] bytes = layout.copy(chunk, row);
        Map<StateField, Beginning> contents = new HashMap<>();
        Set<String> written = new HashSet<>();
        for (StateField field : layout.growing()) {
            if (field.kind().hasTail()) {
                contents.put(field, beginning(tails, chunk, row, field));
                if (tails.isChanged(chunk, row, field)) {
                    written.add(field.name());
                }
            } else {
                MemorySegment.ofArray(bytes)
                        .set(RowAccess.INT, field.offset(),
                                tails.companions.get(chunk, row, field.offset()) != null ? 1 : 0);
            }
        }
        return new RowView(layout, bytes, contents, written);
    }

    /**
     * The state before the last handler call.
     *
     * @param before the bytes of the row before that call, except references to values outside it
     * @param chunk where the row is now
     */
    public static RowView before(StateLayout layout, byte[] before, MemorySegment chunk, long row, Tails tails) {
        byte[] bytes = before.clone();
        Map<StateField, Beginning> contents = new HashMap<>();
        for (StateField field : layout.growing()) {
            if (field.kind().hasTail()) {
                contents.put(field, beginningBefore(tails, chunk, row, field));
            } else {
                MemorySegment.ofArray(bytes)
                        .set(RowAccess.INT, field.offset(),
                                tails.companionBefore(chunk, row, field.offset()) == null ? 0 : 1);
            }
        }
        return new RowView(layout, bytes, contents, Set.of());
    }

    /** All fields by name, as returned by {@link StateReader#excerpt}. */
    public SequencedMap<String, Object> read() {
        return StateReader.excerpt(layout.fields(), MemorySegment.ofArray(row), 0,
                field -> Objects.requireNonNull(contents.get(field)));
    }

    /** The growing values that the last handler call on the instance has written to. */
    public Set<String> written() {
        return written;
    }

    /** Approximate memory it takes, in bytes. */
    public long bytes() {
        return row.length + contents.values().stream().mapToLong(content -> content.first().length).sum();
    }

    private static Beginning beginning(Elements pages, StateField field) {
        return new Beginning(pages.beginning(StateReader.shownBytes(field)), pages.flatBytes());
    }

    /** The first bytes of the current content of a growing value. */
    static Beginning beginning(Tails tails, MemorySegment chunk, long row, StateField field) {
        if (tails.isPacked(chunk, row, field)) {
            return StateReader.shown(field, tails.content(chunk, row, field));
        }
        if (tails.hasPages(chunk, row, field)) {
            return beginning(tails.elements(chunk, row, field), field);
        }
        int ref = tails.ref(chunk, row, field.offset());
        int size = tails.size(chunk, row, field.offset()) * field.elementBytes();
        byte[] first = new byte[Math.min(size, StateReader.shownBytes(field))];
        if (first.length > 0) {
            MemorySegment.copy(tails.chunk(ref), RowAccess.BYTE, tails.offset(ref), first, 0, first.length);
        }
        return new Beginning(first, size);
    }

    /** The first bytes of a growing value as it was before the last handler call, if that was on this row. */
    private static Beginning beginningBefore(Tails tails, MemorySegment chunk, long row, StateField field) {
        TailUndo.Image undo = tails.lastUndo(chunk, row, field);
        if (undo != null && Pages.width(field) != 1) {
            Elements earlier = undo.before(tails.elements(chunk, row, field));
            if (earlier.isPaged()) {
                return beginning(earlier, field);
            }
        }
        return undo == null ? beginning(tails, chunk, row, field)
                : new Beginning(TailRewind.rewound(tails, chunk, row, field, undo, StateReader.shownBytes(field)),
                        undo.used());
    }
}
