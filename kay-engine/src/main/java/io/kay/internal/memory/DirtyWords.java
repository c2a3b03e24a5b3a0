package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.row.RowAccess;

/**
 * The words of some numbered {@link Chunks} that were written since the last cut. A hash table has a bit mask for each
 * page of 64 words with a change, so time and memory follow the changes and not the state. The words of a page are
 * neighbours, or <em>strided</em>: the same word of 64 elements, as broadcasts change them. One thread at a time.
 *
 * <p>A commit has the new values, page by page. They are absolute, so they may be applied to a state that has some of
 * them already. Words count from element 0, as the next run may have chunks of another size.
 *
 * <pre>
 * page: strided (1 bit), table (7), first word (56) | mask (8) | lowest byte (4 bits), number of bytes (4)
 *       | for each bit of the mask, these bytes of its word, lowest first
 * </pre>
 *
 * <p>A page with no bytes sets its words to zero, so clearing a large value takes little room. A page with many
 * zeros is written twice: once for these, and once for its other words.
 */
public final class DirtyWords {

    static final int PAGE = Long.SIZE;

    private static final int TABLE_SHIFT = 56;
    private static final int CHUNK_SHIFT = 28;
    private static final int LOW_BITS = (1 << CHUNK_SHIFT) - 1;
    private static final long STRIDED = Long.MIN_VALUE;
    private static final int PAGE_HEADER = 2 * Long.BYTES + 1;
    private static final int FIRST_PAGES = 16;
    private static final int HEAP_PER_PAGE = 3 * Long.BYTES + 2 * Integer.BYTES;
    /** Large arrays outlast so many cuts that hardly use them, as broadcasts alternate with small changes. */
    private static final int SPARSE_CUTS = 256;
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout STORED_WORD = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

    private final TrackingBudget budget;
    private @Nullable Chunks[] tables = new Chunks[0];
    /** Key and mask of each page, in the order of their first changes. A key has table, chunk and first word. */
    private long[] pages = new long[2 * FIRST_PAGES];
    /** For each page, the bits that may have changed in any of its words. Most changes leave the high bytes alone. */
    private long[] changedBits = new long[FIRST_PAGES];
    /** The positions of masks in {@link #pages}, by linear probing; 0 is free. */
    private int[] index = new int[2 * FIRST_PAGES];
    private int end;
    private int sparseCuts;
    /** Whether a change found no room, so that only a snapshot can stand for the commit. */
    private boolean overflowed;

    public DirtyWords(TrackingBudget budget) {
        this.budget = budget;
    }

    void add(int table, Chunks chunks) {
        tables = Arrays.copyOf(tables, Math.max(tables.length, table + 1));
        tables[table] = chunks;
    }

    public boolean isEmpty() {
        return end == 0;
    }

    /** Marks the words that overlap a range of bytes in a chunk. */
    void markBytes(int table, int chunk, long offset, long length) {
        int to = (int) ((offset + length + Long.BYTES - 1) >>> 3);
        int word = (int) (offset >>> 3);
        while (length > 0 && word < to) {
            int words = Math.min(to - word, PAGE - word % PAGE);
            mark(key(table, chunk, word - word % PAGE, false), -1L >>> (PAGE - words) << (word % PAGE), -1L);
            word += words;
        }
    }

    static long key(int table, int chunk, int firstWord, boolean strided) {
        return (strided ? STRIDED : 0) | (long) table << TABLE_SHIFT | (long) chunk << CHUNK_SHIFT | firstWord;
    }

    private static int table(long key) {
        return (int) ((key & ~STRIDED) >>> TABLE_SHIFT);
    }

    private static int step(long key, Chunks chunks) {
        return (key & STRIDED) == 0 ? 1 : chunks.elementWords();
    }

    /** Marks words of a page. Never fails for lack of memory, as handlers call it. */
    void mark(long key, long mask, long bits) {
        if (end == pages.length && !grow()) {
            return;
        }
        int slot = slot(index, key);
        if (index[slot] == 0) {
            pages[end] = key;
            pages[end + 1] = mask;
            changedBits[end / 2] = bits;
            index[slot] = end + 1;
            end += 2;
        } else {
            pages[index[slot]] |= mask;
            changedBits[index[slot] / 2] |= bits;
        }
    }

    private int slot(int[] slots, long key) {
        int slot = home(slots, key);
        while (slots[slot] != 0 && pages[slots[slot] - 1] != key) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    private static int home(int[] slots, long key) {
        return (int) ((key * 0x9E3779B97F4A7C15L) >>> Long.numberOfLeadingZeros(slots.length - 1L));
    }

    private boolean grow() {
        long more = (long) pages.length / 2 * HEAP_PER_PAGE;
        if (overflowed || !budget.take(more)) {
            overflowed = true;
            return false;
        }
        try {
            int[] larger = new int[2 * index.length];
            for (int at = 0; at < end; at += 2) {
                larger[slot(larger, pages[at])] = at + 1;
            }
            changedBits = Arrays.copyOf(changedBits, larger.length / 2);
            pages = Arrays.copyOf(pages, larger.length);
            index = larger;
        } catch (OutOfMemoryError _) { // a snapshot needs no marks
            budget.release(more);
            overflowed = true;
        }
        return !overflowed;
    }

    /**
     * Appends the marked words to the open section, except those whose memory has been released.
     *
     * @throws CommitOutput.TooLargeException if not all changes could be marked
     */
    public void write(CommitOutput out) {
        if (overflowed) {
            throw new CommitOutput.TooLargeException(budget.limit());
        }
        for (int at = 0; at < end; at += 2) {
            write(pages[at], pages[at + 1], changedBits[at / 2], out);
        }
    }

    private void write(long key, long marked, long bits, CommitOutput out) {
        Chunks chunks = Objects.requireNonNull(tables[table(key)]);
        int number = (int) (key >>> CHUNK_SHIFT) & LOW_BITS;
        long step = step(key, chunks);
        long left = chunks.wordsIn(number) - (key & LOW_BITS);
        if (left <= 0) {
            return;
        }
        long mask = left > (PAGE - 1) * step ? marked : marked & ((1L << Math.ceilDiv(left, step)) - 1);
        // Only announced ranges have all bits. Those of tails that have come and gone are zero but for their headers.
        long zeros = bits == -1L ? zeros(chunks.numbered(number), key & LOW_BITS, step, mask) : 0;
        if (zeros != mask && Long.bitCount(zeros) * Long.BYTES > PAGE_HEADER) {
            writePage(chunks, key, zeros, bits, out);
            mask &= ~zeros;
        }
        writePage(chunks, key, mask, bits, out);
    }

    /** The part of a mask whose words are zero. */
    private static long zeros(MemorySegment chunk, long first, long step, long mask) {
        long zeros = 0;
        for (long rest = mask; rest != 0; rest &= rest - 1) {
            long word = chunk.get(RowAccess.LONG, (first + Long.numberOfTrailingZeros(rest) * step) * Long.BYTES);
            zeros |= word == 0 ? Long.lowestOneBit(rest) : 0;
        }
        return zeros;
    }

    private static void writePage(Chunks chunks, long key, long mask, long bits, CommitOutput out) {
        int number = (int) (key >>> CHUNK_SHIFT) & LOW_BITS;
        long first = key & LOW_BITS;
        long step = step(key, chunks);
        int lowest = Long.numberOfTrailingZeros(bits) / Byte.SIZE;
        int length = Long.BYTES - Long.numberOfLeadingZeros(bits) / Byte.SIZE - lowest;
        ByteBuffer buffer = out.room(PAGE_HEADER + (long) Long.bitCount(mask) * Long.BYTES);
        buffer.putLong((key & (-1L << TABLE_SHIFT)) | (number * chunks.chunkWords() + first))
                .putLong(mask)
                .put((byte) (lowest << 4 | length));
        MemorySegment chunk = chunks.numbered(number);
        int to = buffer.arrayOffset() + buffer.position();
        byte[] bytes = buffer.array();
        long any = 0;
        for (; mask != 0; mask &= mask - 1, to += length) {
            long word = chunk.get(RowAccess.LONG, (first + Long.numberOfTrailingZeros(mask) * step) * Long.BYTES);
            WORD.set(bytes, to, word >>> (lowest * Byte.SIZE)); // the next one overwrites what is too much
            any |= word;
        }
        if (any == 0) {
            buffer.put(buffer.position() - 1, (byte) 0);
        } else {
            buffer.position(to - buffer.arrayOffset());
        }
    }

    /**
     * Applies the rest of a section.
     *
     * @param targets by number, each with room for its elements; null for a table that is not wanted
     */
    static void apply(ByteBuffer section, @Nullable Chunks[] targets) {
        while (section.hasRemaining()) {
            long key = section.getLong();
            long mask = section.getLong();
            int span = section.get();
            int shift = (span >>> 4) * Byte.SIZE;
            int length = span & 0xF;
            long bits = length == 0 ? -1L : -1L >>> (Long.SIZE - length * Byte.SIZE) << shift;
            Chunks target = targets[table(key)];
            long first = key & ~(-1L << TABLE_SHIFT);
            if (target != null && length == Long.BYTES && step(key, target) == 1
                    && copyWords(section, target, first, mask)) {
                continue;
            }
            for (; mask != 0; mask &= mask - 1) {
                long value = read(section, length) << shift;
                if (target != null) {
                    long word = first + (long) Long.numberOfTrailingZeros(mask) * step(key, target);
                    target.restoreWord(word, value, bits);
                }
            }
        }
    }

    /**
     * Applies a page of neighbouring, whole words by a copy for each run of them. Texts and lists have such pages, and so
     * most of a long log. Returns false, having done nothing, unless all of them lie in one chunk.
     */
    private static boolean copyWords(ByteBuffer section, Chunks target, long first, long mask) {
        int index = (int) (first / target.chunkWords());
        long inChunk = first - index * target.chunkWords();
        if (inChunk + PAGE - Long.numberOfLeadingZeros(mask) > target.wordsIn(index) || mask == 0) {
            return false;
        }
        MemorySegment chunk = target.restoring(index);
        MemorySegment words = MemorySegment.ofBuffer(section);
        long at = 0;
        for (long rest = mask; rest != 0; rest &= rest + Long.lowestOneBit(rest)) {
            int from = Long.numberOfTrailingZeros(rest);
            int count = Long.numberOfTrailingZeros(~(rest >>> from));
            MemorySegment.copy(words, STORED_WORD, at, chunk, RowAccess.LONG, (inChunk + from) * Long.BYTES, count);
            at += (long) count * Long.BYTES;
        }
        section.position(section.position() + (int) at);
        return true;
    }

    private static long read(ByteBuffer section, int bytes) {
        if (bytes == Long.BYTES) {
            return Long.reverseBytes(section.getLong());
        }
        long value = 0;
        for (int i = 0; i < bytes; i++) {
            value |= (section.get() & 0xFFL) << (i * Byte.SIZE);
        }
        return value;
    }

    /** Forgets all marks, at each cut. */
    public void clear() {
        if (end > pages.length / 32) {
            sparseCuts = 0;
            Arrays.fill(index, 0);
        } else if (pages.length > 2 * FIRST_PAGES && ++sparseCuts >= SPARSE_CUTS) {
            reset();
        } else {
            for (int at = end - 2; at >= 0; at -= 2) { // last first, so that probes still find the others
                index[slot(index, pages[at])] = 0;
            }
        }
        end = 0;
    }

    /** Forgets all marks, and gives their memory back. */
    public void reset() {
        long taken = (long) (pages.length / 2 - FIRST_PAGES) * HEAP_PER_PAGE;
        int[] empty = new int[2 * FIRST_PAGES];
        long[] noBits = new long[FIRST_PAGES];
        pages = new long[empty.length];
        changedBits = noBits;
        index = empty;
        end = 0;
        sparseCuts = 0;
        overflowed = false;
        budget.release(taken);
    }
}
