package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.List;

/**
 * Like {@link ElementCodec}, for a record that has {@link ElementTexts}. Generated, stateless.
 *
 * @param <R> the record
 */
public abstract class TextElementCodec<R> implements ValueCodec<R> {

    private final int bytes;
    private final List<StateField> fields;

    /** For generated code. */
    protected TextElementCodec(int bytes, List<StateField> fields) {
        this.bytes = bytes;
        this.fields = List.copyOf(fields);
    }

    /** Size of one element without its texts, in bytes. */
    public final int bytes() { return bytes; }

    /** The fields of an element, with offsets from its start. */
    public final List<StateField> fields() {
        return fields;
    }

    /** Reads an element. */
    public abstract R read(MemorySegment chunk, long offset);

    /** Writes the fields of an element, and adds its texts. */
    public abstract void write(R value, MemorySegment chunk, long offset, ElementTexts texts);

    @Override
    public final byte[] encode(R value) {
        byte[] element = new byte[bytes];
        ElementTexts texts = new ElementTexts(element);
        write(value, MemorySegment.ofArray(element), 0, texts);
        return texts.toBytes();
    }

    @Override
    public final R decode(byte[] element) { return read(MemorySegment.ofArray(element), 0); }
}
