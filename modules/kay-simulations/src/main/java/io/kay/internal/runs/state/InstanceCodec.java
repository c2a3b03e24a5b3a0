package io.kay.internal.runs.state;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/**
 * Turns the instances of one type into bytes, and back. Each value keeps the bytes that it has in a row, so they do not
 * depend on where the row has it. This is a stored format; see {@link InstanceFile}. Immutable; a store is used by its
 * owner only.
 *
 * <pre>
 * int, bytes   the key as {@link KeyFormat} has it, if the type has one
 *              then for each field, in the order of their names:
 * bytes          a value that lies in the row; an id is {@link #OWN_ID} or none
 * int, bytes     or a growing value in its flat form
 * </pre>
 */
final class InstanceCodec {

    /** Two pages and one such instance fit into a call between domains. */
    static final int MAX_BYTES = 32 << 20;
    private static final long OWN_ID = 1;

    private final ActorTypeDefinition<?> type;
    private final StateLayout layout;
    private final StateField[] fields;
    private final boolean[] holdsIds;

    InstanceCodec(ActorTypeDefinition<?> type) {
        this.type = type;
        this.layout = type.layout();
        this.fields =
                layout.fields().stream().sorted(Comparator.comparing(StateField::name)).toArray(StateField[]::new);
        this.holdsIds = new boolean[fields.length];
        for (int i = 0; i < fields.length; i++) {
            holdsIds[i] = Savable.holdsIds(fields[i]);
        }
    }

    String name() {
        return type.name();
    }

    /** All that gives the bytes of each field their meaning, by the field's name. Files have these texts. */
    SortedMap<String, String> shape() {
        KeyDefinition key = type.key();
        SortedMap<String, String> shape = new TreeMap<>();
        for (StateField field : fields) {
            int inKey = key == null ? -1 : KeyFormat.fields(layout, key.name()).indexOf(field);
            shape.put(field.name(), describe(field) + (inKey < 0 ? "" : " key " + inKey));
        }
        return shape;
    }

    private static String describe(StateField field) {
        String element = field.element()
                .stream()
                .map(part -> part.name() + "@" + part.offset() + ": " + describe(part))
                .collect(Collectors.joining(", "));
        return field.kind() + "(" + field.size() + ", " + field.elementBytes() + ")"
                + (field.constants().isEmpty() ? "" : " " + field.constants())
                + (field.form() == null ? "" : " as " + field.form().name())
                + (element.isEmpty() ? "" : " of {" + element + "}");
    }

    /** A number that equal shapes share. */
    long digest() {
        return KeyFormat.hash(shape().toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Adds the instance in a row to a page. Throws if no checkpoint can have it. */
    void write(InstanceStore store, int row, Page out) {
        MemorySegment chunk = store.chunk(row);
        long at = store.offset(row);
        byte[] copy = layout.copy(chunk, at);
        out.beginInstance();
        KeyedRows keys = store.keys();
        if (keys != null) {
            out.putSized(keys.key(row));
        }
        for (int i = 0; i < fields.length; i++) {
            StateField field = fields[i];
            if (field.hasTail()) {
                byte[] content = store.tails().content(chunk, at, field);
                requireNoId(i, content, 0, content.length);
                out.putSized(content);
            } else {
                if (field.kind() != FieldKind.ID || !replaceId(copy, field, store.id(row), OWN_ID)) {
                    requireNoId(i, copy, field.offset(), field.size());
                }
                out.put(copy, field.offset(), field.size());
            }
        }
        int size = out.endInstance();
        if (size > MAX_BYTES) {
            throw new IllegalStateException("A " + name() + " takes " + size + " bytes, and a checkpoint allows "
                    + MAX_BYTES + " for one instance; divide its state among several");
        }
    }

    private static boolean replaceId(byte[] row, StateField field, long old, long replacement) {
        MemorySegment bytes = MemorySegment.ofArray(row);
        boolean found = bytes.get(RowAccess.LONG, field.offset()) == old;
        if (found) {
            bytes.set(RowAccess.LONG, field.offset(), replacement);
        }
        return found;
    }

    /** The id of nobody and an empty collection are all zeros. */
    private void requireNoId(int field, byte[] bytes, int from, int length) {
        for (int at = from; holdsIds[field] && at < from + length; at++) {
            if (bytes[at] != 0) {
                throw new IllegalStateException(name() + "." + fields[field].name() + " keeps ids beyond the tick, but"
                        + " a checkpoint gives all instances new ones; keep keys instead, or empty the field before"
                        + " the tick ends");
            }
        }
    }

    /** The key of one of the instances of a page. */
    static byte[] key(ByteBuffer instance) {
        return Page.getSized(instance.duplicate().order(ByteOrder.LITTLE_ENDIAN));
    }

    /** Gives a new row the state of one of the instances of a page. Its key is not yet among those of the store. */
    void read(ByteBuffer instance, InstanceStore store, int row) {
        MemorySegment chunk = store.chunk(row);
        long at = store.offset(row);
        byte[] copy = new byte[layout.stride()];
        instance.position(store.keys() == null ? 0 : Integer.BYTES + instance.getInt(0));
        for (StateField field : fields) {
            if (field.hasTail()) {
                store.tails().content(chunk, at, field, Page.getSized(instance));
                continue;
            }
            instance.get(copy, field.offset(), field.size());
            if (field.kind() == FieldKind.ID) {
                var _ = replaceId(copy, field, OWN_ID, store.id(row));
            }
            layout.write(copy, field.offset(), chunk, at, field);
        }
    }
}
