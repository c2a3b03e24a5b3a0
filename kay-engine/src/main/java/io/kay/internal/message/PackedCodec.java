package io.kay.internal.message;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.message.Block;

/**
 * Stores a value that has no flat layout, such as a list inside a record, as bytes in the encoding of messages.
 * Generated, stateless.
 */
public abstract class PackedCodec<T> {

    protected abstract int bound(T value);

    protected abstract void put(Block block, T value);

    protected abstract T next(Block block);

    public final byte[] toStored(T value) {
        byte[] bytes = new byte[bound(value)];
        Block block = new Block(MemorySegment.ofArray(bytes));
        put(block, value);
        return Arrays.copyOf(bytes, block.cursor());
    }

    public T fromStored(byte[] stored) {
        return next(open(stored));
    }

    /** A field that was never set has no bytes, and reads as a collection of size zero. */
    public static Block open(byte[] stored) {
        return new Block(MemorySegment.ofArray(stored.length == 0 ? new byte[Integer.BYTES] : stored));
    }

    protected static <K, V> Map<K, V> distinct(Map<K, V> map) {
        return MessageCodec.distinct(map);
    }

    protected static <V> V present(@Nullable V value, String component) {
        return MessageCodec.present(value, component);
    }
}
