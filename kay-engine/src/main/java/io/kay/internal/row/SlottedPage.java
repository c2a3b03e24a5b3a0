package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/**
 * The content of a tail whose entries differ in size. Entries grow from the front and slots from the back, so an append
 * moves nothing, and the beginning can be shown without the slots. All numbers are ints. No bytes mean no entries.
 *
 * <pre>
 * page   | count | end of the entries | entry 0 | entry 1 | … free … | slot 1 | slot 0 |
 * entry  | bytes of the key | bytes of the value | key | value |
 * slot   | start of its entry |
 * </pre>
 */
public final class SlottedPage {

    static final int COUNT = 0;
    static final int END = 4;
    static final int HEADER = 8;
    static final int KEY_BYTES = 0;
    static final int VALUE_BYTES = 4;
    static final int ENTRY_HEADER = 8;
    static final int SLOT = 4;

    private SlottedPage() {}

    /** A copy of an entry. Those of a list have an empty key. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Entry(byte[] key, byte[] value) {

        long bytes() {
            return (long) ENTRY_HEADER + key.length + value.length;
        }

        byte[] toBytes() {
            byte[] bytes = new byte[(int) bytes()];
            write(MemorySegment.ofArray(bytes), 0);
            return bytes;
        }

        void write(MemorySegment page, long at) {
            page.set(RowAccess.INT, at + KEY_BYTES, key.length);
            page.set(RowAccess.INT, at + VALUE_BYTES, value.length);
            MemorySegment.copy(key, 0, page, RowAccess.BYTE, at + ENTRY_HEADER, key.length);
            MemorySegment.copy(value, 0, page, RowAccess.BYTE, at + ENTRY_HEADER + key.length, value.length);
        }
    }

    static int count(byte[] beginning) {
        return beginning.length == 0 ? 0 : MemorySegment.ofArray(beginning).get(RowAccess.INT, COUNT);
    }

    /** The entries that lie wholly within a page, or within its first bytes. */
    public static List<Entry> read(byte[] beginning) {
        MemorySegment page = MemorySegment.ofArray(beginning);
        List<Entry> entries = new ArrayList<>();
        int count = count(beginning);
        for (int at = HEADER; entries.size() < count && at + ENTRY_HEADER <= beginning.length
                && at + entryBytes(page, at) <= beginning.length; at += entryBytes(page, at)) {
            entries.add(new Entry(key(page, at), value(page, at)));
        }
        return entries;
    }

    /** A page without free bytes. */
    public static byte[] write(List<Entry> entries) {
        long size = HEADER;
        for (Entry entry : entries) {
            size += entry.bytes() + SLOT;
        }
        byte[] bytes = new byte[Math.toIntExact(size)];
        MemorySegment page = MemorySegment.ofArray(bytes);
        int at = HEADER;
        for (int i = 0; i < entries.size(); i++) {
            entries.get(i).write(page, at);
            page.set(RowAccess.INT, slot(bytes.length, i), at);
            at += entryBytes(page, at);
        }
        page.set(RowAccess.INT, COUNT, entries.size());
        page.set(RowAccess.INT, END, at);
        return bytes;
    }

    /** Where the free bytes begin in a page that is not empty. */
    public static int freeStart(MemorySegment tail, long page) {
        return tail.get(RowAccess.INT, page + END);
    }

    /** Where they end. */
    public static int freeEnd(MemorySegment tail, long page, int pageBytes) {
        return pageBytes - tail.get(RowAccess.INT, page + COUNT) * SLOT;
    }

    static int slot(int pageBytes, int index) {
        return pageBytes - (index + 1) * SLOT;
    }

    /** Where the entry with an index begins in its page. */
    static int start(MemorySegment tail, long page, int pageBytes, int index) {
        return tail.get(RowAccess.INT, page + slot(pageBytes, index));
    }

    /** The index of a key among sorted entries; if it is absent, {@code -index - 1} of the place where it belongs. */
    static int search(MemorySegment tail, long page, int pageBytes, int count, Object key) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = compare(tail, page + start(tail, page, pageBytes, middle), key);
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    /** Compares the key of an entry, where it lies, with a {@link String} or a {@link Long}. */
    static int compare(MemorySegment page, long entry, Object key) {
        return key instanceof String text
                ? TextBytes.compare(page, entry + ENTRY_HEADER, page.get(RowAccess.INT, entry + KEY_BYTES), text)
                : Long.compare(page.get(RowAccess.LONG, entry + ENTRY_HEADER), (Long) key);
    }

    static int entryBytes(MemorySegment page, long entry) {
        return ENTRY_HEADER + page.get(RowAccess.INT, entry + KEY_BYTES) + page.get(RowAccess.INT, entry + VALUE_BYTES);
    }

    static byte[] key(MemorySegment page, long entry) {
        return copy(page, entry + ENTRY_HEADER, page.get(RowAccess.INT, entry + KEY_BYTES));
    }

    static byte[] value(MemorySegment page, long entry) {
        return copy(page, valueAt(page, entry), valueBytes(page, entry));
    }

    static <V> V value(MemorySegment page, long entry, ValueCodec<V> codec) {
        return codec.decode(page, valueAt(page, entry), valueBytes(page, entry));
    }

    static long valueAt(MemorySegment page, long entry) {
        return entry + ENTRY_HEADER + page.get(RowAccess.INT, entry + KEY_BYTES);
    }

    static int valueBytes(MemorySegment page, long entry) {
        return page.get(RowAccess.INT, entry + VALUE_BYTES);
    }

    static byte[] copy(MemorySegment page, long at, int length) {
        byte[] bytes = new byte[length];
        MemorySegment.copy(page, RowAccess.BYTE, at, bytes, 0, length);
        return bytes;
    }
}
