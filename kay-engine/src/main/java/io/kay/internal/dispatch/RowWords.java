package io.kay.internal.dispatch;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;

import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/**
 * Copies words between rows and the array of a {@link Stage}, whose masks it takes. Texts, alarms and the references of
 * growing values are written to the row itself, so their staged bytes may be stale and must not go back.
 */
final class RowWords {

    /** Reverses the places in a word on a big-endian processor. */
    private static final int FLIP = MemorySegment.ofArray(new byte[] {1, 0}).get(RowAccess.SHORT, 0) == 1 ? 0 : 7;

    private final boolean columnar;
    private final int stride;
    private final long step;
    private final long wordDistance;
    /** For each word, the bits that handlers write through the stage, and padding. */
    private final long[] staged;
    private final int words;
    /** The mask of these words. */
    private final long existing;
    /** The words that the engine may change in any row while a handler runs. */
    private final int[] shared;

    RowWords(StateLayout layout) {
        columnar = layout.columnar();
        stride = layout.stride() / Long.BYTES;
        step = layout.step();
        wordDistance = layout.distance(Long.BYTES);
        staged = new long[stride];
        Arrays.fill(staged, -1);
        int[] found = new int[stride + layout.fields().size()];
        int count = 0;
        int lastStaged = 0;
        for (StateField field : layout.fields()) {
            int end = field.offset() + field.size();
            boolean ofEngine = field.isOfEngine() || field.hasTail() || field.kind() == FieldKind.EXTERNAL;
            if (ofEngine || field.kind() == FieldKind.TEXT || field.kind() == FieldKind.ALARM) {
                for (int at = field.offset(); at < end; at++) {
                    staged[at / Long.BYTES] &= ~(0xFFL << shift(at, 1));
                }
            } else {
                lastStaged = Math.max(lastStaged, (end - 1) / Long.BYTES);
            }
            for (int word = field.offset() / Long.BYTES; ofEngine && word * Long.BYTES < end; word++) {
                found[count++] = word;
            }
        }
        words = lastStaged + 1;
        existing = words < Long.SIZE ? (1L << words) - 1 : -1;
        shared = Arrays.copyOf(found, count);
    }

    /** The lowest bit of a number in its word, modulo 64. */
    static int shift(int offset, int size) {
        return (offset ^ (-size & FLIP)) << 3;
    }

    /** Words of a row. */
    int stride() {
        return stride;
    }

    /** Words of a row up to the last that handlers reach through the stage. */
    int words() {
        return words;
    }

    /** Bytes from one row to the next. */
    long step() {
        return step;
    }

    /** Bytes from the start of a row to one of its words. */
    long distance(int word) {
        return word * wordDistance;
    }

    boolean isWorthCopyingWhole(long reads, long writes) {
        long copies = 0;
        for (int word = 0; word < words; word++) {
            copies += (reads >>> word & 1) + (writes >>> word & 1);
        }
        return !columnar && stride <= 3 * copies;
    }

    void read(long mask, MemorySegment chunk, long row, int count, long[] target, int pitch) {
        if (mask == -1 && count == 1 && !columnar) {
            MemorySegment.copy(chunk, RowAccess.LONG, row, target, 0, words);
            return;
        }
        for (long left = mask & existing; left != 0; left &= left - 1) {
            for (int word = Long.numberOfTrailingZeros(left); word < words; word += Long.SIZE) {
                read(chunk, row + distance(word), count, target, word, pitch);
            }
        }
    }

    /** HotSpot moves the bounds check out of a loop only if its step is a constant. */
    private void read(MemorySegment chunk, long from, int count, long[] target, int word, int pitch) {
        if (count == 1) {
            target[word] = chunk.get(RowAccess.LONG, from);
        } else if (columnar) {
            for (int i = 0; i < count; i++) {
                target[word + i * pitch] = chunk.get(RowAccess.LONG, from + (long) i * Long.BYTES);
            }
        } else {
            for (int i = 0; i < count; i++) {
                target[word + i * pitch] = chunk.get(RowAccess.LONG, from + i * step);
            }
        }
    }

    void write(long mask, long[] source, int pitch, MemorySegment chunk, long row, int count) {
        for (long left = mask & existing; left != 0; left &= left - 1) {
            for (int word = Long.numberOfTrailingZeros(left); word < words; word += Long.SIZE) {
                if (staged[word] != -1) {
                    refresh(word, chunk, row, count, source, pitch);
                }
                write(source, word, pitch, chunk, row + distance(word), count);
            }
        }
    }

    private void write(long[] source, int word, int pitch, MemorySegment chunk, long to, int count) {
        if (count == 1) {
            chunk.set(RowAccess.LONG, to, source[word]);
        } else if (columnar) {
            for (int i = 0; i < count; i++) {
                chunk.set(RowAccess.LONG, to + (long) i * Long.BYTES, source[word + i * pitch]);
            }
        } else {
            for (int i = 0; i < count; i++) {
                chunk.set(RowAccess.LONG, to + i * step, source[word + i * pitch]);
            }
        }
    }

    /** Only if no handler has written a text or an alarm of these rows since they were read. */
    void writeWhole(long[] source, MemorySegment chunk, long row, int count) {
        for (int word : shared) {
            refresh(word, chunk, row, count, source, stride);
        }
        MemorySegment.copy(source, 0, chunk, RowAccess.LONG, row, count * stride);
    }

    /** Reads those bits of a word again that are not written through the stage. */
    private void refresh(int word, MemorySegment chunk, long row, int count, long[] copy, int pitch) {
        long own = staged[word];
        long from = row + distance(word);
        for (int i = 0; i < count; i++) {
            int at = word + i * pitch;
            copy[at] = (copy[at] & own) | (chunk.get(RowAccess.LONG, from + i * step) & ~own);
        }
    }

    /** Writes words to a copy of a row in one piece. */
    void restore(long mask, long[] source, MemorySegment image) {
        for (int word = 0; word < words; word++) {
            if ((mask & 1L << word) != 0) {
                long at = (long) word * Long.BYTES;
                long own = staged[word];
                image.set(RowAccess.LONG, at, (source[word] & own) | (image.get(RowAccess.LONG, at) & ~own));
            }
        }
    }
}
