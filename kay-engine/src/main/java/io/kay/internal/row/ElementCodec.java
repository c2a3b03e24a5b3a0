package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.List;

/**
 * Writes values of one class as elements of a growing value and reads them back. Generated, stateless.
 *
 * @param <R> a record, or a plain value of fixed size
 */
public abstract class ElementCodec<R> implements ValueCodec<R> {

    private final int bytes;
    private final List<StateField> fields;

    /**
     * For generated code.
     *
     * @param bytes size of one element
     * @param fields the fields of an element, with offsets from its start
     */
    protected ElementCodec(int bytes, List<StateField> fields) {
        this.bytes = bytes;
        this.fields = List.copyOf(fields);
    }

    /** Size of one element, in bytes. */
    public final int bytes() {
        return bytes;
    }

    /** The fields of an element, with offsets from its start. */
    public final List<StateField> fields() {
        return fields;
    }

    /** Reads an element. */
    public abstract R read(MemorySegment chunk, long offset);

    /** Writes an element. */
    public abstract void write(R value, MemorySegment chunk, long offset);

    /** Call it before anything is changed: a record that contains a null must not be stored half. */
    @Override
    public final byte[] encode(R value) {
        byte[] element = new byte[bytes];
        write(value, MemorySegment.ofArray(element), 0);
        return element;
    }

    @Override
    public final R decode(byte[] element) {
        return read(MemorySegment.ofArray(element), 0);
    }

    @Override
    public final R decode(MemorySegment page, long at, int length) {
        return read(page, at);
    }
}
