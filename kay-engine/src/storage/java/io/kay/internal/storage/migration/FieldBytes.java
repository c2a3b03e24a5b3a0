package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

import io.kay.internal.row.ElementTexts;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.ValueCodec;
import io.kay.internal.row.ValuePieces;

/**
 * The fields of one row or element, on the heap.
 *
 * @param bytes those of the row or element itself
 * @param contents of its tails and bounded lists, by name; an empty one may be missing
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record FieldBytes(byte[] bytes, Map<String, byte[]> contents) {

    private static final byte[] EMPTY = {};

    /** Fields that are all absent, zero or empty. */
    static FieldBytes blank(int size) {
        return new FieldBytes(new byte[size], new HashMap<>());
    }

    /** The fields of a stored element of a list or map. */
    static FieldBytes ofElement(StateField collection, byte[] stored) {
        Map<String, byte[]> texts = new HashMap<>();
        for (StateField part : collection.element()) {
            if (part.hasTail()) {
                texts.put(part.name(), collection.holdsTexts() ? stored
                        : ElementTexts.read(MemorySegment.ofArray(stored), 0, part.offset()));
            }
        }
        return new FieldBytes(stored, texts);
    }

    /** The way back from {@link #ofElement}. It writes into these bytes. */
    byte[] toElement(StateField collection) {
        if (collection.holdsTexts()) {
            return get(collection.element().getFirst());
        }
        ElementTexts element = new ElementTexts(bytes);
        for (StateField part : collection.element()) {
            if (part.hasTail()) {
                element.add(part.offset(), get(part));
            }
        }
        return element.toBytes();
    }

    /** The content of a field that grows, or the bytes of any other. */
    byte[] get(StateField field) {
        return field.kind().hasTail() ? contents.getOrDefault(field.name(), EMPTY)
                : Arrays.copyOfRange(bytes, field.offset(), field.offset() + field.size());
    }

    /** Fills a blank field. */
    void set(StateField field, byte[] value) {
        if (field.kind().hasTail()) {
            contents.put(field.name(), value);
        } else {
            System.arraycopy(value, 0, bytes, field.offset(), value.length);
        }
    }

    boolean isZero(StateField field) {
        return isZero(field, MemorySegment.ofArray(get(field)));
    }

    /** Whether a value, as {@link #get} gives it, is zero or empty. A text may have older chars behind its end. */
    static boolean isZero(StateField field, MemorySegment value) {
        if (field.kind() == FieldKind.DECIMAL) {
            return RowAccess.decimal(ValueCodec.TEXT.decode(value.toArray(RowAccess.BYTE))).signum() == 0;
        } else if (field.kind().hasTail() && !field.isPacked()) {
            return !new ValuePieces(field, value).hasNext();
        }
        return FieldChanges.isZero(value, 0, field.kind() == FieldKind.TEXT ? Integer.BYTES : value.byteSize());
    }

    /** Whether a field of a row or element belongs to no absent value. */
    static boolean isPresent(StateField field, byte[] bytes) {
        return !field.mayBeAbsent() || bytes[field.presentAt()] != 0;
    }
}
