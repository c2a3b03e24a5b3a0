package io.kay.internal.runs.state;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Collects instances of one type as bytes. Each follows its length as an int. One thread at a time. */
final class Page {

    /** A page is full from this size on. It takes a worker some milliseconds, and with commits it waits for one. */
    static final int FULL_BYTES = 1 << 20;

    private ByteBuffer bytes = ByteBuffer.allocate(4096).order(ByteOrder.LITTLE_ENDIAN);
    private int begun;

    /** The instances in the bytes of a page, without their lengths. */
    static List<ByteBuffer> instances(byte[] page) {
        List<ByteBuffer> instances = new ArrayList<>();
        ByteBuffer all = ByteBuffer.wrap(page).order(ByteOrder.LITTLE_ENDIAN);
        while (all.hasRemaining()) {
            int length = all.getInt();
            instances.add(all.slice(all.position(), length).order(ByteOrder.LITTLE_ENDIAN));
            all.position(all.position() + length);
        }
        return instances;
    }

    void beginInstance() {
        begun = bytes.position();
        room(Integer.BYTES).putInt(0);
    }

    /** Returns the size of the instance. */
    int endInstance() {
        int length = bytes.position() - begun - Integer.BYTES;
        bytes.putInt(begun, length);
        return length;
    }

    /** Adds one of the {@link #instances} of another page. */
    void add(ByteBuffer instance) {
        room(Integer.BYTES + instance.limit()).putInt(instance.limit())
                .put(instance.array(), instance.arrayOffset(), instance.limit());
    }

    void put(byte[] source, int from, int length) {
        room(length).put(source, from, length);
    }

    /** Puts a value behind its length. */
    void putSized(byte[] value) {
        room(Integer.BYTES + value.length).putInt(value.length).put(value);
    }

    /** Reads what {@link #putSized} has written. */
    static byte[] getSized(ByteBuffer in) {
        byte[] value = new byte[in.getInt()];
        in.get(value);
        return value;
    }

    private ByteBuffer room(int needed) {
        if (bytes.remaining() < needed) {
            bytes = ByteBuffer.allocate(Math.max(2 * bytes.capacity(), bytes.position() + needed))
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .put(bytes.flip());
        }
        return bytes;
    }

    boolean isEmpty() {
        return bytes.position() == 0;
    }

    boolean isFull() {
        return bytes.position() >= FULL_BYTES;
    }

    /** Returns the content, and is empty afterwards. */
    byte[] take() {
        byte[] content = Arrays.copyOf(bytes.array(), bytes.position());
        bytes.clear();
        return content;
    }
}
