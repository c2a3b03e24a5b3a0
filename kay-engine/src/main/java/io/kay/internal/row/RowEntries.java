package io.kay.internal.row;

import static io.kay.internal.row.SlottedPage.COUNT;
import static io.kay.internal.row.SlottedPage.END;
import static io.kay.internal.row.SlottedPage.HEADER;
import static io.kay.internal.row.SlottedPage.SLOT;

import java.lang.foreign.MemorySegment;
import java.util.Objects;

/** A view of entries in a {@link SlottedPage} or in {@link Pages}. To {@link Tails}, its elements are bytes. */
class RowEntries extends RowValue {

    /** A page that grows gets this fraction as free bytes, so that its slots seldom move. */
    private static final int SPARE = 8;

    RowEntries(Tails tails, MemorySegment chunk, long row, int offset) {
        super(tails, chunk, row, offset);
    }

    @Override
    final int elementBytes() {
        return 1;
    }

    @Override
    public final int size() {
        int count = countOrMark();
        return count == Pages.MARK ? number(Pages.COUNT) : count;
    }

    private int countOrMark() {
        check();
        return pageBytes() == 0 ? 0 : number(COUNT);
    }

    @Override
    final int width() {
        return 0;
    }

    @Override
    public final boolean isPaged() {
        return countOrMark() == Pages.MARK;
    }

    /** As {@link PageTree#prepare}. Even the smallest pages are larger than a leaf. */
    private boolean usesPages(int index, long added) {
        return pageBytes() > Pages.LEAF && isLarge() && tree().prepare(index, added);
    }

    /** The location of an entry in {@link #tail()}. */
    final long entry(int index) {
        return entry(tails, word(), index);
    }

    /** The same for the entries with a word. */
    static long entry(Tails tails, long word, int index) {
        if (Tails.size(word) == 0) {
            return Objects.checkIndex(index, 0);
        }
        MemorySegment tail = tails.chunk((int) word);
        long page = tails.offset((int) word);
        int count = tail.get(RowAccess.INT, page + COUNT);
        return count == Pages.MARK ? tails.elements(word, 0).locate(index)
                : page + SlottedPage.start(tail, page, Tails.size(word), Objects.checkIndex(index, count));
    }

    final byte[] valueBytes(int index) {
        long at = entry(index);
        return SlottedPage.value(tail(), at);
    }

    final void insertEntry(int index, SlottedPage.Entry entry) {
        int count = size();
        Objects.checkIndex(index, count + 1);
        if (index == count && tails.openEnd(chunk, row, offset) != null
                && tails.appendToOpenEnd(chunk, row, offset, 1, entry.toBytes())) {
            return;
        }
        if (usesPages(index, entry.bytes())) {
            tree().insert(index, entry.toBytes());
            return;
        }
        reserve(entry.bytes() + SLOT);
        int start = index == count ? number(END) : start(index);
        shift(index, (int) entry.bytes(), 1);
        setNumber(slot(index), start);
        write(start, entry);
        checkSlots(index);
    }

    final void setEntry(int index, SlottedPage.Entry entry) {
        long at = entry(index);
        long growth = entry.bytes() - SlottedPage.entryBytes(tail(), at);
        if (usesPages(growth == 0 ? Integer.MAX_VALUE : index + 1, entry.bytes())) {
            tree().replace(index, entry.toBytes());
            return;
        }
        if (growth != 0) {
            reserve(growth);
            shift(index + 1, (int) growth, 0);
        }
        write(start(index), entry);
        checkSlots(index);
        trim();
    }

    final void removeEntry(int index) {
        removeRange(index, index + 1);
    }

    @Override
    public final void removeRange(int from, int to) {
        int count = size();
        Objects.checkIndex(to - 1, count);
        if (to - from < count ? usesPages(to, 0) : isPaged()) {
            tree().remove(from, to);
            return;
        }
        shift(to, start(from) - (to == count ? number(END) : start(to)), from - to);
        checkSlots(from);
        trim();
    }

    private void checkSlots(int index) {
        if (StateInvariants.areChecked()) {
            StateInvariants.require(StateInvariants.areSoundSlots(tail(), page(), pageBytes(), index),
                    "each slot names the start of its entry");
        }
    }

    /** Makes so many bytes free, or throws and changes nothing. */
    private void reserve(long bytes) {
        int size = pageBytes();
        long missing = bytes - (size == 0 ? -HEADER : free());
        if (missing <= 0) {
            return;
        }
        tails.requirePossible(offset, size + missing);
        int added = (int) Math.min(missing + size / SPARE, Tails.MAX_BYTES - size);
        tails.splice(chunk, row, offset, 1, size == 0 ? 0 : number(END), 0, added);
        if (size == 0) {
            setNumber(COUNT, 0);
            setNumber(END, HEADER);
        } else {
            erase(number(END), Math.min(added, size - number(END))); // where the slots were
        }
    }

    private void trim() {
        if (size() == 0) {
            clear();
        } else if (free() > pageBytes() / 2) {
            tails.splice(chunk, row, offset, 1, number(END), free(), 0);
        }
    }

    /** Moves the entries from an index on by some bytes, and their slots by some places. */
    private void shift(int index, int bytes, int places) {
        int count = size();
        int end = number(END);
        if (index < count) {
            move(start(index), end, bytes);
            move(slot(count - 1), slot(index - 1), -places * SLOT);
            MemorySegment tail = tail();
            long last = page() + slot(index + places);
            for (long at = page() + slot(count - 1 + places); at <= last; at += SLOT) {
                tail.set(RowAccess.INT, at, tail.get(RowAccess.INT, at) + bytes); // move has announced the write
            }
        }
        if (bytes < 0) {
            erase(end + bytes, -bytes);
        }
        if (places < 0) {
            erase(slot(count - 1), -places * SLOT);
        }
        setNumber(COUNT, count + places);
        setNumber(END, end + bytes);
    }

    private void move(int from, int to, int distance) {
        long target = writable(from + distance, to - from);
        MemorySegment.copy(tail(), page() + from, tail(), target, to - from);
    }

    /** Snapshots save the free bytes of a page too. */
    private void erase(int at, int length) {
        tails.beforeWrite(chunk, row, offset, 1, at, length);
        tails.clear(tails.ref(chunk, row, offset), at, length);
    }

    private void write(int start, SlottedPage.Entry entry) {
        long target = writable(start, (int) entry.bytes());
        entry.write(tail(), target);
    }

    private void setNumber(int at, int value) {
        long target = writable(at, Integer.BYTES);
        tail().set(RowAccess.INT, target, value);
    }

    /** Announces a write. Call {@link #tail()} only afterwards, as a snapshot may keep the present one. */
    private long writable(int at, int length) {
        tails.beforeWrite(chunk, row, offset, 1, at, length);
        return page() + at;
    }

    private int free() {
        return slot(size() - 1) - number(END);
    }

    private int start(int index) {
        return number(slot(index));
    }

    private int slot(int index) {
        return SlottedPage.slot(pageBytes(), index);
    }

    private int number(int at) {
        return tail().get(RowAccess.INT, page() + at);
    }

    private long page() {
        return tails.offset(tails.ref(chunk, row, offset));
    }

    private int pageBytes() {
        return tails.size(chunk, row, offset);
    }
}
