package io.kay.message;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_CHAR_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_DOUBLE_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_FLOAT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_SHORT_UNALIGNED;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;
import io.kay.internal.row.TextBytes;

/**
 * A block of message bytes: one producer fills it, then one consumer reads it. The handover goes through a queue, so
 * nothing here is atomic. Values are unaligned, in native byte order.
 *
 * <p>There are two ways to read and write. Fixed-size messages use absolute offsets; others use a cursor
 * ({@link #seek}, then {@code put…} or {@code next…}).
 */
@Internal
public final class Block {

    private static final int WIDE = 1;
    /** Length in chars above which a bound of two bytes per char would waste too much space. */
    private static final int LONG_TEXT = 4096;
    /** Upper limit of all bounds: far above the largest message, yet an envelope can be added without overflow. */
    public static final int BOUNDLESS = Integer.MAX_VALUE - 1024;

    /** In the place of a sequence number that is not known. It is lower than all others. */
    public static final long UNKNOWN = Long.MIN_VALUE;

    private final MemorySegment bytes;
    private final int capacity;
    private final @Nullable Home home;

    private int end;
    private int read;
    private int messages;
    private boolean spawns;
    private long filledSince;
    private long opened = UNKNOWN;
    private long published = UNKNOWN;
    private @Nullable Moment moment;
    private int origin;
    private @Nullable TraceContext trace;
    private @Nullable Step step;
    private int cursor;
    private long charge;
    /**
     * Whether a snapshot retains the block. Set during a cut, cleared under the lock of this object by the last of reader
     * and snapshot. Each of the two reads it before it has finished, so without the lock.
     */
    private boolean retained;
    /** Whether reader or snapshot has finished with a retained block. Under the lock of this object. */
    private boolean left;

    /** Memory that has lent a block, and cannot be released without it. */
    public interface Home {

        /** Takes back an empty block that nobody touches any longer. */
        void takeBack(Block block);
    }

    /** A block that covers a whole segment. */
    public Block(MemorySegment bytes) {
        this(bytes, null);
    }

    /** The same for one that must return to its home, if it has one. */
    public Block(MemorySegment bytes, @Nullable Home home) {
        this.bytes = bytes;
        this.capacity = Math.toIntExact(bytes.byteSize());
        this.home = home;
    }

    /** Where it must return; null if any pool of its size may keep it. */
    public @Nullable Home home() {
        return home;
    }

    /** Sets what an inbox is charged for it besides its messages, and returns the charge before. */
    public long charge(long next) {
        long former = charge;
        charge = next;
        return former;
    }

    // The producer's and consumer's view of the whole block

    /** Capacity in bytes. */
    public int capacity() {
        return capacity;
    }

    /** Offset after the last message. */
    public int end() {
        return end;
    }

    /** Free bytes. */
    public int free() {
        return capacity - end;
    }

    /** Number of messages in the block, including those already read. */
    public int messages() {
        return messages;
    }

    /** Whether the block contains a message that creates an instance. */
    public boolean spawns() {
        return spawns;
    }

    /** When the first message was written, by the system's clock. */
    public long filledSince() {
        return filledSince;
    }

    /** A sequence number from before any of its messages was sent, or {@link #UNKNOWN}. */
    public long opened() {
        return opened;
    }

    /** Sets {@link #opened()}. */
    public void opened(long sequence) {
        opened = sequence;
    }

    /** A sequence number from after all its messages were sent. It is {@link #UNKNOWN} unless external threads sent them. */
    public long published() {
        return published;
    }

    /** Sets {@link #published()}. */
    public void published(long sequence) {
        published = sequence;
    }

    /** Offset of the next message to handle. */
    public int readOffset() {
        return read;
    }

    /** Sets the offset of the next message to handle. */
    public void readOffset(int offset) {
        read = offset;
    }

    /** Announces that the first message is about to be written, at this time by the system's clock. */
    public void fill(long now) {
        filledSince = now;
    }

    /** Completes a message that ends at this offset. */
    public void append(int newEnd, boolean spawning) {
        messages++;
        spawns |= spawning;
        end = newEnd;
    }

    /** Completes several messages that end at this offset and create no instance. */
    public void appendAll(int newEnd, int count) {
        messages += count;
        end = newEnd;
    }

    /** Takes back the messages behind an offset, which nobody has read, and keeps this many. */
    public void truncate(int newEnd, int kept) {
        messages = kept;
        end = newEnd;
    }

    /** Declares this empty block full of messages that were written to its bytes elsewhere. */
    public void load(int loadedMessages, int loadedBytes) {
        messages = loadedMessages;
        end = loadedBytes;
    }

    /** The journal's time for the record from which its messages follow; null if none is known. */
    public @Nullable Moment moment() {
        return moment;
    }

    /** Sets the {@link #moment()}. */
    public void moment(@Nullable Moment ofMessages) {
        if (ofMessages != null || moment != null) { // storing a reference costs the barriers of the garbage collector
            moment = ofMessages;
        }
    }

    /** Who has filled it; see {@code Origin}. */
    public int origin() {
        return origin;
    }

    /** Sets the {@link #origin()}. */
    public void origin(int sender) {
        origin = sender;
    }

    /** The context in which all its messages were sent; null if they have none. */
    public @Nullable TraceContext trace() {
        return trace;
    }

    /** Sets the {@link #trace()}. */
    public void trace(@Nullable TraceContext context) {
        if (context != trace) { // as for the moment
            trace = context;
        }
    }

    /** The step to which all its messages belong; null if they belong to none. */
    public @Nullable Step step() {
        return step;
    }

    /** Sets the {@link #step()}, which the block holds until it gets another or is emptied. */
    @SuppressWarnings("ReferenceEquality") // a step equals only itself
    public void step(@Nullable Step next) {
        Step former = step;
        if (next != former) {
            step = next;
            if (next != null) {
                next.hold();
            }
            if (former != null) {
                former.release();
            }
        }
    }

    /** Empties the block. */
    public void clear() {
        end = 0;
        read = 0;
        messages = 0;
        spawns = false;
        opened = UNKNOWN;
        published = UNKNOWN;
        origin = 0;
        moment(null);
        trace(null);
        step(null);
    }

    /** The underlying bytes, for callers that write them elsewhere. */
    public MemorySegment bytes() {
        return bytes;
    }

    /** Copies bytes from another block to an offset of this one. */
    public void copyFrom(Block source, int from, int to, int length) {
        MemorySegment.copy(source.bytes, from, bytes, to, length);
    }

    /** Copies bytes at an offset to an array. */
    public void copyTo(int from, byte[] target, int to, int length) {
        MemorySegment.copy(bytes, JAVA_BYTE, from, target, to, length);
    }

    /** Makes this empty block an unread copy of another block. */
    public void copyOf(Block source) {
        copyFrom(source, 0, 0, source.end);
        end = source.end;
        messages = source.messages;
        spawns = source.spawns;
        filledSince = source.filledSince;
        opened = source.opened;
        published = source.published;
        origin = source.origin;
        moment(source.moment);
        trace(source.trace);
        step(source.step);
    }

    // Shared by its reader and a snapshot

    /** Retains the block: the current snapshot needs its unread bytes. Call only while no one is reading the block. */
    public synchronized void hold() {
        retained = true;
        left = false; // the snapshot before this one may have left a block that is still unread
    }

    /**
     * Called by the reader, and by the snapshot, when it no longer needs the block.
     *
     * @return whether neither needs it any longer
     */
    public boolean leave() {
        return !retained || isLast();
    }

    private synchronized boolean isLast() {
        if (!left) {
            left = true;
            return false;
        }
        left = false;
        retained = false;
        return true;
    }

    // At given offsets

    public boolean getBoolean(int offset) {
        return bytes.get(JAVA_BYTE, offset) != 0;
    }

    public void putBoolean(int offset, boolean value) {
        bytes.set(JAVA_BYTE, offset, (byte) (value ? 1 : 0));
    }

    public byte getByte(int offset) {
        return bytes.get(JAVA_BYTE, offset);
    }

    public void putByte(int offset, byte value) {
        bytes.set(JAVA_BYTE, offset, value);
    }

    public short getShort(int offset) {
        return bytes.get(JAVA_SHORT_UNALIGNED, offset);
    }

    public void putShort(int offset, short value) {
        bytes.set(JAVA_SHORT_UNALIGNED, offset, value);
    }

    public char getChar(int offset) {
        return bytes.get(JAVA_CHAR_UNALIGNED, offset);
    }

    public void putChar(int offset, char value) {
        bytes.set(JAVA_CHAR_UNALIGNED, offset, value);
    }

    public int getInt(int offset) {
        return bytes.get(JAVA_INT_UNALIGNED, offset);
    }

    public void putInt(int offset, int value) {
        bytes.set(JAVA_INT_UNALIGNED, offset, value);
    }

    public long getLong(int offset) {
        return bytes.get(JAVA_LONG_UNALIGNED, offset);
    }

    public void putLong(int offset, long value) {
        bytes.set(JAVA_LONG_UNALIGNED, offset, value);
    }

    public float getFloat(int offset) {
        return bytes.get(JAVA_FLOAT_UNALIGNED, offset);
    }

    public void putFloat(int offset, float value) {
        bytes.set(JAVA_FLOAT_UNALIGNED, offset, value);
    }

    public double getDouble(int offset) {
        return bytes.get(JAVA_DOUBLE_UNALIGNED, offset);
    }

    public void putDouble(int offset, double value) {
        bytes.set(JAVA_DOUBLE_UNALIGNED, offset, value);
    }

    // Along a cursor

    /** Sets the cursor. */
    public void seek(int offset) {
        cursor = offset;
    }

    /** The offset of the next value. Beyond the capacity after a value did not fit. */
    public int cursor() {
        return cursor;
    }

    private int advance(int size) {
        int offset = cursor;
        cursor = offset + size;
        return offset;
    }

    public boolean nextBoolean() {
        return getBoolean(advance(1));
    }

    public void putBoolean(boolean value) {
        putBoolean(advance(1), value);
    }

    public byte nextByte() {
        return getByte(advance(Byte.BYTES));
    }

    public void putByte(byte value) {
        putByte(advance(Byte.BYTES), value);
    }

    public short nextShort() {
        return getShort(advance(Short.BYTES));
    }

    public void putShort(short value) {
        putShort(advance(Short.BYTES), value);
    }

    public char nextChar() {
        return getChar(advance(Character.BYTES));
    }

    public void putChar(char value) {
        putChar(advance(Character.BYTES), value);
    }

    public int nextInt() {
        return getInt(advance(Integer.BYTES));
    }

    public void putInt(int value) {
        putInt(advance(Integer.BYTES), value);
    }

    public long nextLong() {
        return getLong(advance(Long.BYTES));
    }

    public void putLong(long value) {
        putLong(advance(Long.BYTES), value);
    }

    public float nextFloat() {
        return getFloat(advance(Float.BYTES));
    }

    public void putFloat(float value) {
        putFloat(advance(Float.BYTES), value);
    }

    public double nextDouble() {
        return getDouble(advance(Double.BYTES));
    }

    public void putDouble(double value) {
        putDouble(advance(Double.BYTES), value);
    }

    // Arrays of primitives: the length as an int, then all values at once, which is faster than one after the other

    public void putBytes(byte[] values) {
        putArray(values, values.length, JAVA_BYTE, Byte.BYTES);
    }

    public byte[] nextBytes() {
        byte[] values = new byte[nextInt()];
        nextArray(values, values.length, JAVA_BYTE, Byte.BYTES);
        return values;
    }

    public void putShorts(short[] values) {
        putArray(values, values.length, JAVA_SHORT_UNALIGNED, Short.BYTES);
    }

    public short[] nextShorts() {
        short[] values = new short[nextInt()];
        nextArray(values, values.length, JAVA_SHORT_UNALIGNED, Short.BYTES);
        return values;
    }

    public void putChars(char[] values) {
        putArray(values, values.length, JAVA_CHAR_UNALIGNED, Character.BYTES);
    }

    public char[] nextChars() {
        char[] values = new char[nextInt()];
        nextArray(values, values.length, JAVA_CHAR_UNALIGNED, Character.BYTES);
        return values;
    }

    public void putInts(int[] values) {
        putArray(values, values.length, JAVA_INT_UNALIGNED, Integer.BYTES);
    }

    public int[] nextInts() {
        int[] values = new int[nextInt()];
        nextArray(values, values.length, JAVA_INT_UNALIGNED, Integer.BYTES);
        return values;
    }

    public void putLongs(long[] values) {
        putArray(values, values.length, JAVA_LONG_UNALIGNED, Long.BYTES);
    }

    public long[] nextLongs() {
        long[] values = new long[nextInt()];
        nextArray(values, values.length, JAVA_LONG_UNALIGNED, Long.BYTES);
        return values;
    }

    public void putFloats(float[] values) {
        putArray(values, values.length, JAVA_FLOAT_UNALIGNED, Float.BYTES);
    }

    public float[] nextFloats() {
        float[] values = new float[nextInt()];
        nextArray(values, values.length, JAVA_FLOAT_UNALIGNED, Float.BYTES);
        return values;
    }

    public void putDoubles(double[] values) {
        putArray(values, values.length, JAVA_DOUBLE_UNALIGNED, Double.BYTES);
    }

    public double[] nextDoubles() {
        double[] values = new double[nextInt()];
        nextArray(values, values.length, JAVA_DOUBLE_UNALIGNED, Double.BYTES);
        return values;
    }

    private void putArray(Object values, int length, ValueLayout element, int elementBytes) {
        putInt(length);
        MemorySegment.copy(values, 0, bytes, element, advance(elementBytes * length), length);
    }

    private void nextArray(Object values, int length, ValueLayout element, int elementBytes) {
        MemorySegment.copy(bytes, element, advance(elementBytes * length), values, 0, length);
    }

    // Texts

    /** Upper bound of the bytes {@link #putString} takes. Exact for long Latin-1 texts. */
    public static int stringBound(String value) {
        int length = value.length();
        return boundSum(Integer.BYTES,
                length > LONG_TEXT && TextBytes.isNarrow(value) ? length : boundProduct(Character.BYTES, length));
    }

    /** The sum of two bounds, at most {@link #BOUNDLESS}. */
    public static int boundSum(int one, int other) {
        return (int) Math.min(BOUNDLESS, (long) one + other);
    }

    /** The bound for {@code count} elements, at most {@link #BOUNDLESS}. */
    public static int boundProduct(int each, int count) {
        return (int) Math.min(BOUNDLESS, (long) each * count);
    }

    /** Writes a text: one byte per char if all chars are below 256, otherwise two. */
    public void putString(String value) {
        int length = value.length();
        int header = advance(Integer.BYTES + length);
        int start = header + Integer.BYTES;
        for (int i = 0; i < length; i++) {
            char c = value.charAt(i);
            if (c > 0xFF) {
                seek(header);
                putWide(value);
                return;
            }
            bytes.set(JAVA_BYTE, start + i, (byte) c);
        }
        putInt(header, length << 1);
    }

    private void putWide(String value) {
        int length = value.length();
        putInt(length << 1 | WIDE);
        for (int i = 0; i < length; i++) {
            putChar(value.charAt(i));
        }
    }

    /** Reads what {@link #putString} wrote. */
    public String nextString() {
        int header = nextInt();
        int length = header >>> 1;
        if ((header & WIDE) == 0) {
            byte[] latin1 = new byte[length];
            MemorySegment.copy(bytes, JAVA_BYTE, advance(length), latin1, 0, length);
            return new String(latin1, StandardCharsets.ISO_8859_1);
        }
        char[] chars = new char[length];
        MemorySegment.copy(bytes, JAVA_CHAR_UNALIGNED, advance(2 * length), chars, 0, length);
        return new String(chars);
    }

    /** The bytes after the first four that {@link #nextString} would read at an offset: up to 4 GiB in a wrong text. */
    public long stringSize(int offset) {
        int header = getInt(offset);
        return (long) (header >>> 1) << (header & WIDE);
    }
}
