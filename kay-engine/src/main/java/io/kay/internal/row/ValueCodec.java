package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.Objects;

/** Gives the keys and values of {@link RowEntries} their bytes. Stateless. */
public interface ValueCodec<V> {

    /** Texts without a bound. */
    ValueCodec<String> TEXT = new ValueCodec<>() {
        @Override
        public byte[] encode(String value) {
            return TextBytes
                    .encode(Objects.requireNonNull(value, "A text in a list or map is null; use \"\" for no text"));
        }

        @Override
        public String decode(byte[] bytes) {
            return TextBytes.decode(bytes);
        }
    };

    /** Numbers, and the bits of ids. */
    ValueCodec<Long> LONG = new ValueCodec<>() {
        @Override
        public byte[] encode(Long value) {
            byte[] bytes = new byte[Long.BYTES];
            MemorySegment.ofArray(bytes).set(RowAccess.LONG, 0, value);
            return bytes;
        }

        @Override
        public Long decode(byte[] bytes) {
            return MemorySegment.ofArray(bytes).get(RowAccess.LONG, 0);
        }
    };

    byte[] encode(V value);

    V decode(byte[] bytes);

    /** Reads a value that lies in a page. */
    default V decode(MemorySegment page, long at, int length) {
        return decode(SlottedPage.copy(page, at, length));
    }
}
