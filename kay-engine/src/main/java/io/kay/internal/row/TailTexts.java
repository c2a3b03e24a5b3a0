package io.kay.internal.row;

import java.lang.foreign.MemorySegment;

import org.jspecify.annotations.Nullable;

/**
 * Reads the texts of one partition with few objects. It remembers the strings of up to 64 short texts that many
 * instances share, such as a country or a status, so that reading one usually creates no object. A string is found by
 * the stored bytes themselves, so no write can make an entry wrong. One thread at a time.
 */
final class TailTexts {

    /** The longest text that is remembered, in stored bytes: 15 Latin-1 or 7 other chars. */
    private static final int MAX_REMEMBERED = 2 * Long.BYTES;
    /** Bytes of the longest text that is copied without a temporary array. */
    private static final int SHORT_TEXT = 128;

    private static final int PLACE_BITS = 6;
    private static final long MIXER = 0x9E3779B97F4A7C15L;
    /** Only one of so many texts that were not found is entered, so texts that all differ cost little. A prime. */
    private static final int ENTERED_EVERY = 31;

    /** A short text passes through here on its way from or to a tail. */
    final byte[] buffer = new byte[SHORT_TEXT];
    private final @Nullable Entry[] entries = new Entry[1 << PLACE_BITS];
    private int untilEntered;

    private record Entry(long first, long second, int size, String text) {}

    String read(TailMemory tails, MemorySegment chunk, long row, int offset) {
        long word = tails.word(chunk, row, offset);
        int size = TailMemory.size(word);
        if (size <= 0 || size > MAX_REMEMBERED) {
            return decode(tails, chunk, row, offset, word);
        }
        MemorySegment tail = tails.chunk((int) word);
        long at = tails.offset((int) word);
        long first = tail.get(RowAccess.LONG, at);
        long second = size > Long.BYTES ? tail.get(RowAccess.LONG, at + Long.BYTES) : 0;
        String text = find(first, second, size);
        return text != null ? text : offer(first, second, size, decode(tails, chunk, row, offset, word));
    }

    private String decode(TailMemory tails, MemorySegment chunk, long row, int offset, long word) {
        int size = TailMemory.size(word);
        if (size == 0) {
            return "";
        }
        if (size > 0 && size <= SHORT_TEXT) {
            MemorySegment.copy(tails.chunk((int) word), RowAccess.BYTE, tails.offset((int) word), buffer, 0, size);
            return TextBytes.decode(buffer, size);
        }
        return TextBytes.decode(tails.content(chunk, row, tails.layout.at(offset)));
    }

    /** The text with these first two words and this size in bytes; null if it is not here. */
    private @Nullable String find(long first, long second, int size) {
        Entry entry = entries[place(first, second)];
        return entry != null && entry.first() == first && entry.second() == second && entry.size() == size
                ? entry.text()
                : null;
    }

    /** May enter a text that was not found. Returns it. */
    private String offer(long first, long second, int size, String text) {
        if (--untilEntered < 0) {
            untilEntered = ENTERED_EVERY - 1;
            entries[place(first, second)] = new Entry(first, second, size, text);
        }
        return text;
    }

    private static int place(long first, long second) {
        return (int) (((first * MIXER + second) * MIXER) >>> (Long.SIZE - PLACE_BITS));
    }
}
