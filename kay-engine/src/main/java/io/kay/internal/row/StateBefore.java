package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The exact state that one instance had at some moment, for as long as it may have to be restored. Of growing values it
 * holds only what has been overwritten since: {@link Tails} reports every change. So creating it costs nothing, however
 * large the instance is. The owner of the instance only.
 */
public final class StateBefore {

    private final StateLayout layout;
    private final long id;
    private final byte[] row;
    private final Map<Integer, TailUndo> undos;
    private final Map<Integer, Object> companions;

    /**
     * A state.
     *
     * @param id of the instance
     * @param row the bytes of the row, except references to values outside it
     * @param undos by offset of the field; a value without an undo is unchanged
     * @param companions by offset of the field
     */
    StateBefore(StateLayout layout, long id, byte[] row, Map<Integer, TailUndo> undos,
            Map<Integer, Object> companions) {
        this.layout = layout;
        this.id = id;
        this.row = row;
        this.undos = undos;
        this.companions = companions;
    }

    /** The id of the instance. */
    long id() {
        return id;
    }

    /** The companions that the instance had. */
    Collection<Object> companions() {
        return companions.values();
    }

    /** The undo that must be informed, because a growing value is about to change. */
    TailUndo undo(int field, TailCalls tails) {
        return undos.computeIfAbsent(field, _ -> new TailUndo(tails));
    }

    /** Grows whenever its {@link #image} changes. */
    public long progress() {
        long sum = 0;
        for (StateField field : layout.growing()) {
            TailUndo undo = undos.get(field.offset());
            sum += undo == null ? 0 : undo.progress();
        }
        return sum;
    }

    /** The bytes of the row, not copied. */
    byte[] row() {
        return row;
    }

    /** An image of what is known now, for any thread. Later changes do not affect it. */
    public Image image() {
        List<TailUndo.@Nullable Image> contents = new ArrayList<>();
        for (StateField field : layout.fields()) {
            if (field.hasTail()) {
                TailUndo undo = undos.get(field.offset());
                contents.add(undo == null ? null : undo.image());
            }
        }
        return new Image(layout, row, contents, companions);
    }

    /** A state relative to the one that the instance had when the image was taken. Immutable. */
    public static final class Image {

        private final StateLayout layout;
        private final byte[] row;
        /** In the order of the growing fields; null for an unchanged value. */
        private final List<TailUndo.@Nullable Image> contents;
        private final Map<Integer, Object> companions;

        private Image(StateLayout layout, byte[] row, List<TailUndo.@Nullable Image> contents,
                Map<Integer, Object> companions) {
            this.layout = layout;
            this.row = row;
            this.contents = contents;
            this.companions = companions;
        }

        /**
         * An image made of these parts, without companions.
         *
         * @param row as returned by {@link #row()}
         * @param contents as returned by {@link #contents()}
         */
        public static Image of(StateLayout layout, byte[] row, List<@Nullable Content> contents) {
            List<TailUndo.@Nullable Image> undos = new ArrayList<>();
            for (Content content : contents) {
                undos.add(content == null ? null
                        : new TailUndo.Image(content.used(), content.savedFrom(), content.saved(), content.log(),
                                content.log().length));
            }
            return new Image(layout, row, undos, Map.of());
        }

        /** The bytes of the row. */
        public byte[] row() {
            return row;
        }

        /** What is known of growing values, in the order of their fields; null for an unchanged value. */
        public List<@Nullable Content> contents() {
            List<@Nullable Content> all = new ArrayList<>();
            for (TailUndo.Image undo : contents) {
                all.add(undo == null ? null : content(undo));
            }
            return all;
        }

        private static Content content(TailUndo.Image undo) {
            return new Content(undo.used(), undo.savedFrom(), undo.saved(), Arrays.copyOf(undo.log(), undo.logEnd()));
        }

        /** The bytes that it has of growing values. */
        public long tailBytes() {
            long bytes = 0;
            for (TailUndo.Image undo : contents) {
                bytes += undo == null ? 0 : undo.savedBytes() + undo.logEnd();
            }
            return bytes;
        }

        /** Whether a growing value, by the order of the fields, may differ from the later one. */
        public boolean hasChanged(int index) {
            return contents.get(index) != null;
        }

        /** What is known of a growing value, by the order of the fields. */
        TailUndo.@Nullable Image undo(int index) {
            return contents.get(index);
        }

        /** Restores this state of the instance, in a row. Companions that it has got since are given up. */
        public void restore(MemorySegment chunk, long at, Tails tails) {
            restore(chunk, at, tails, false);
        }

        /** As {@link #restore}, but as a part of the current handler call, whose undo then covers it. */
        public void redo(MemorySegment chunk, long at, Tails tails) {
            restore(chunk, at, tails, true);
        }

        private void restore(MemorySegment chunk, long at, Tails tails, boolean inCall) {
            int growing = 0;
            for (StateField field : layout.fields()) {
                if (field.hasTail()) {
                    TailUndo.Image undo = contents.get(growing++);
                    if (undo != null) {
                        TailRewind.rewind(tails, chunk, at, field, undo, inCall);
                    }
                } else if (field.kind() != FieldKind.EXTERNAL) {
                    layout.write(row, field.offset(), chunk, at, field);
                }
            }
            tails.restoreCompanions(chunk, at, companions);
        }
    }

    /**
     * What is known of a growing value.
     *
     * @param used size of the whole value in bytes
     * @param savedFrom where the saved bytes begin
     * @param saved ends with the bytes from there to the end; not a copy
     * @param log old bytes of single elements before that, each followed by their offset and length
     */
    @SuppressWarnings("ArrayRecordComponent") // passed on, never compared
    public record Content(int used, int savedFrom, byte[] saved, byte[] log) {

        /** A value that is known completely. */
        public static Content whole(byte[] bytes) {
            return new Content(bytes.length, 0, bytes, new byte[0]);
        }
    }
}
