package io.kay.internal.row;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Changes the growing values of one partition. Before each write it tells all who must know: the undo of the current
 * handler call, the {@link KeptStates}, the indexes, and the memory, for snapshots and commits. One thread at a time.
 *
 * <p>It builds on {@link TailMemory}, which locates and reads values, and on {@link TailCalls}, which tracks the call.
 * Those are superclasses, not fields, so that a handler reaches all three through one reference.
 */
public abstract class Tails extends TailCalls {

    /** Maximum size of a value, in bytes. */
    public static final int MAX_BYTES = 256 << 20;

    /** Stands for all of a value where a leaf of its {@link Pages} could be named. */
    public static final int WHOLE = -1;

    /** Null unless writes are reported. */
    TailRewind.@Nullable Reporter rewindReporter;
    /** So many chances to pack a collection are passed over, as the last one has found no memory. */
    int packingPause;
    private final KeptStates kept;
    /** Created with the first use of a text. */
    private @Nullable TailTexts texts;
    private boolean layoutPinned;

    @SuppressWarnings("this-escape") // the kept states only store the reference
    protected Tails(StateLayout layout) {
        super(layout);
        this.kept = new KeptStates(this);
    }

    /** The earlier states of instances that writes keep up to date. */
    public final KeptStates kept() {
        return kept;
    }

    // Flat values

    /**
     * Replaces elements of a flat value by others of undefined content.
     *
     * @return where the first new element is in the {@link #chunk} of the tail, which may have changed
     */
    final long splice(MemorySegment chunk, long row, int offset, int elementBytes, int index, int removed,
            int inserted) {
        long word = word(chunk, row, offset);
        int size = size(word);
        int used = size * elementBytes;
        long needed = (long) (size - removed + inserted) * elementBytes;
        requirePossible(offset, needed);
        int from = index * elementBytes;
        int ref = (int) word;
        changed();
        undo(chunk, row, offset).beforeShift(ref, used, from);
        if (!kept.isEmpty()) {
            kept.beforeShift(chunk, row, offset, ref, used, from);
        }
        if (needed > capacity(ref)) {
            ref = grow(chunk, row, offset, ref, used, (int) needed);
            ref(chunk, row, offset, ref);
        }
        if (needed == 0 && ref == 0) {
            return 0;
        }
        touch(ref, from, removed == inserted ? inserted * elementBytes : (int) needed - from);
        MemorySegment tail = chunk(ref);
        long content = offset(ref);
        int rest = used - from - removed * elementBytes;
        if (rest > 0 && removed != inserted) {
            MemorySegment.copy(tail, content + from + (long) removed * elementBytes, tail,
                    content + from + (long) inserted * elementBytes, rest);
        }
        clearRest(ref, (int) needed, used);
        chunk.set(RowAccess.INT, row + layout.distance(offset) + Integer.BYTES, size - removed + inserted);
        if (removed > inserted && needed < capacity(ref) / 4) {
            shrinkLater(chunk, row, offset, ref);
        }
        return content + from;
    }

    /** As {@link #splice} of one new element at the end, but returns the new {@link #word}. */
    final long append(MemorySegment chunk, long row, int offset, int elementBytes) {
        long word = word(chunk, row, offset);
        int ref = (int) word;
        int used = size(word) * elementBytes;
        if (ref == 0 || elementBytes > Math.min(capacity(ref), MAX_BYTES) - used || !kept.isEmpty()) {
            splice(chunk, row, offset, elementBytes, size(word), 0, 1);
            return word(chunk, row, offset);
        }
        changed();
        undo(chunk, row, offset).beforeAppend(used);
        touch(ref, used, elementBytes);
        word += 1L << Integer.SIZE;
        word(chunk, row, offset, word);
        return word;
    }

    /** Announces that a range of bytes will be overwritten in place. */
    final void beforeWrite(MemorySegment chunk, long row, int offset, int elementBytes, int at, int length) {
        beforeWrite(chunk, row, offset, word(chunk, row, offset), elementBytes, at, length);
    }

    /** The same for a caller that has just read the {@link #word}. */
    final void beforeWrite(MemorySegment chunk, long row, int offset, long word, int elementBytes, int at, int length) {
        report(chunk, row, offset, WHOLE);
        beforeUnreportedWrite(chunk, row, offset, word, elementBytes, at, length);
    }

    /** The same for pages, which {@link #report} their leaves themselves. */
    final void beforeUnreportedWrite(MemorySegment chunk, long row, int offset, long word, int elementBytes, int at,
            int length) {
        int used = used(word, elementBytes);
        int ref = (int) word;
        unreportedUndo(chunk, row, offset).beforeSet(ref, used, at, length);
        if (!kept.isEmpty()) {
            kept.of(chunk, row).forEach(state -> state.undo(offset, this).beforeSet(ref, used, at, length));
        }
        touch(ref, at, length);
    }

    /**
     * Resizes a value of bytes that is not empty, and announces that all of it will be rearranged. The current call saves
     * nothing, which would copy the value to the heap; so it must not have changed the value before.
     */
    final void rewrite(MemorySegment chunk, long row, int offset, int bytes) {
        beforeRowWrite(chunk, row);
        requirePossible(offset, bytes);
        int used = size(chunk, row, offset);
        int ref = ref(chunk, row, offset);
        kept.beforeShift(chunk, row, offset, ref, used, 0);
        if (bytes > capacity(ref)) {
            ref = grow(chunk, row, offset, ref, used, bytes);
            ref(chunk, row, offset, ref);
        }
        touch(ref, 0, bytes);
        clearRest(ref, bytes, used);
        chunk.set(RowAccess.INT, row + layout.distance(offset) + Integer.BYTES, bytes);
        if (bytes < capacity(ref) / 4) {
            shrinkLater(chunk, row, offset, ref);
        }
    }

    final void requirePossible(int offset, long bytes) {
        if (bytes > MAX_BYTES) {
            throw new IllegalStateException(layout.at(offset).name() + " would take " + bytes + " bytes; at most "
                    + MAX_BYTES + " are possible");
        }
    }

    final TailUndo undo(MemorySegment chunk, long row, int offset) {
        report(chunk, row, offset, WHOLE);
        return unreportedUndo(chunk, row, offset);
    }

    // Values of either form

    /** Replaces the content of a growing value. */
    public final void content(MemorySegment chunk, long row, StateField field, byte[] content) {
        if (field.packsDecimals()) {
            long word = DecimalWords.ofContent(content);
            replaceDecimal(chunk, row, field.offset(), word, undo(chunk, row, field.offset()));
            if (DecimalWords.isPacked(word)) {
                return;
            }
        }
        resize(chunk, row, field.offset(), field.elementBytes(), 0, content.length);
        if (content.length > 0) {
            int ref = ref(chunk, row, field.offset());
            MemorySegment.copy(content, 0, chunk(ref), RowAccess.BYTE, offset(ref), content.length);
        }
    }

    /** Gives a tail the capacity for so many bytes, or throws and changes nothing. */
    final void reserve(MemorySegment chunk, long row, int offset, int elementBytes, int bytes) {
        long word = word(chunk, row, offset);
        if (bytes > capacity((int) word)) {
            beforeRowWrite(chunk, row);
            changed();
            ref(chunk, row, offset, grow(chunk, row, offset, (int) word, used(word, elementBytes), bytes));
        }
    }

    /** Gives a tail the capacity for so many bytes. Where memory has a limit, it returns false if that is reached. */
    protected boolean tryReserve(MemorySegment chunk, long row, int offset, int elementBytes, int bytes) {
        reserve(chunk, row, offset, elementBytes, bytes);
        return true;
    }

    /** Gives a value of either form a size, and announces that all its bytes from an offset on will be written. */
    final void resize(MemorySegment chunk, long row, int offset, int elementBytes, int from, int bytes) {
        requirePossible(offset, bytes);
        long word = word(chunk, row, offset);
        int used = used(word, elementBytes);
        changed();
        if (from == 0) {
            report(chunk, row, offset, WHOLE);
        }
        unreportedUndo(chunk, row, offset).beforeShift((int) word, used, from);
        if (!kept.isEmpty()) {
            kept.beforeShift(chunk, row, offset, (int) word, used, from);
        }
        resizeUnsaved(chunk, row, offset, elementBytes, from, bytes);
    }

    private void resizeUnsaved(MemorySegment chunk, long row, int offset, int elementBytes, int from, int bytes) {
        int used = used(word(chunk, row, offset), elementBytes);
        reserve(chunk, row, offset, elementBytes, bytes);
        int ref = ref(chunk, row, offset);
        if (ref != 0) {
            if (StateInvariants.areChecked()) {
                StateInvariants.require(bytes <= capacity(ref), "a value fits into its tail");
            }
            touch(ref, from, bytes - from);
            clearRest(ref, bytes, used);
            setUsed(chunk, row, offset, elementBytes, bytes);
            if (bytes < used && bytes < capacity(ref) / 4) {
                shrinkLater(chunk, row, offset, ref);
            }
        }
    }

    /** Returns false, and does nothing, unless the value has an open end with room for the element. */
    final boolean appendToOpenEnd(MemorySegment chunk, long row, int offset, int elementBytes, byte[] element) {
        OpenEnd open = openEnd(chunk, row, offset);
        if (open == null || !open.hasRoom(element.length)) {
            return false;
        }
        long word = word(chunk, row, offset);
        changed();
        beforeUnreportedWrite(chunk, row, offset, word, elementBytes, open.place(), element.length);
        open.write(chunk((int) word), offset((int) word), element);
        openEnd(offset, open);
        return true;
    }

    /**
     * Tells whether the handlers that follow must leave each byte in its place once they are undone. That is so while a
     * waiting call keeps a state that is relative to those bytes, as only a real change makes it give that up.
     */
    public final void pinLayout(boolean pinned) {
        layoutPinned = pinned;
    }

    /** Whether no undo refers to places in a value, so that its elements may move without being saved. */
    final boolean mayRearrange(MemorySegment chunk, long row, int offset) {
        for (StateBefore state : kept.of(chunk, row)) {
            if (state.undo(offset, this).progress() > 0) {
                return false;
            }
        }
        return !layoutPinned && savedBytes(chunk, row, offset) == 0;
    }

    /**
     * As {@link #resize} of a whole collection that keeps its elements. If {@link #mayRearrange} holds, nothing is
     * saved, and an undo returns to the new bytes.
     */
    final void rearrange(MemorySegment chunk, long row, int offset, int elementBytes, int bytes) {
        if (mayRearrange(chunk, row, offset)) {
            beforeRowWrite(chunk, row);
            changed();
            report(chunk, row, offset, WHOLE);
            resizeUnsaved(chunk, row, offset, elementBytes, 0, bytes);
        } else {
            resize(chunk, row, offset, elementBytes, 0, bytes);
        }
    }

    /** Abandons the companions of a dying instance. */
    protected final void abandonExternals(MemorySegment chunk, long row) {
        if (!kept.isEmpty()) {
            List.copyOf(kept.of(chunk, row)).forEach(kept::forget); // nothing rolls a dead instance back
        }
        companions.abandon(chunk, row);
    }

    // Reports to indexes

    /** Sets whether {@link #beforeTailWrite} is called. */
    public final void reportWrites(boolean reports) {
        rewindReporter = reports ? TailRewind::report : null;
    }

    /**
     * The growing value at an offset of a row is being changed, and cannot be read meanwhile.
     *
     * @param leaf the one of its {@link Leaves} that changes, comes or goes, or {@link #WHOLE}
     */
    protected void beforeTailWrite(MemorySegment chunk, long row, int offset, int leaf) {}

    /** The leaf of a list in which its index has last found an element, or 0. It may have changed since. */
    protected int foundLeaf(MemorySegment chunk, long row, int offset) {
        return 0;
    }

    final boolean reportsWrites() {
        return rewindReporter != null;
    }

    final void report(MemorySegment chunk, long row, int offset, int leaf) {
        if (reportsWrites()) {
            beforeTailWrite(chunk, row, offset, leaf);
        }
    }

    // Values with a setter

    /** The bytes of a {@code byte[]} value. */
    public final byte[] getBytes(MemorySegment chunk, long row, int offset) {
        return content(chunk, row, layout.at(offset));
    }

    /** Replaces a {@code byte[]} value. */
    public final void setBytes(MemorySegment chunk, long row, int offset, byte[] value) {
        content(chunk, row, layout.at(offset), value);
    }

    /** The text of a {@code String} value. */
    public final String getString(MemorySegment chunk, long row, int offset) {
        return texts().read(this, chunk, row, offset);
    }

    private TailTexts texts() {
        TailTexts made = texts;
        if (made == null) {
            made = new TailTexts();
            texts = made;
        }
        return made;
    }

    /** Replaces a {@code String} value. */
    public final void setString(MemorySegment chunk, long row, int offset, String value) {
        byte[] buffer = texts().buffer;
        if (TextBytes.encodeShort(value, buffer)) {
            setText(chunk, row, offset, buffer, 1 + value.length());
            return;
        }
        boolean narrow = TextBytes.isNarrow(value);
        requirePossible(offset, 1 + (long) value.length() * (narrow ? 1 : Character.BYTES)); // before allocation
        byte[] bytes = TextBytes.encode(value, narrow);
        setText(chunk, row, offset, bytes, bytes.length);
    }

    private void setText(MemorySegment chunk, long row, int offset, byte[] bytes, int length) {
        long at = splice(chunk, row, offset, 1, 0, size(chunk, row, offset), length);
        if (length > 0) {
            MemorySegment.copy(bytes, 0, chunk(ref(chunk, row, offset)), RowAccess.BYTE, at, length);
        }
    }

    // Decimals

    /** A decimal as one of the {@link DecimalWords}. If that is not packed, use {@link #getDecimal}. */
    public final long decimalWord(MemorySegment chunk, long row, int offset) {
        long word = word(chunk, row, offset);
        return word == 0 ? DecimalWords.ZERO : word;
    }

    /** The number in a {@code BigDecimal} value. */
    public final BigDecimal getDecimal(MemorySegment chunk, long row, int offset) {
        long word = decimalWord(chunk, row, offset);
        return DecimalWords.isPacked(word) ? DecimalWords.unpack(word)
                : RowAccess.decimal(getString(chunk, row, offset));
    }

    /** Replaces the value of a {@link StateField#decimal}. */
    public final void setDecimal(MemorySegment chunk, long row, int offset, BigDecimal value) {
        long word = DecimalWords.pack(value);
        if (DecimalWords.isPacked(word)) {
            setPacked(chunk, row, offset, word);
        } else {
            setLarge(chunk, row, offset, value.toString());
        }
    }

    /** Its usual path stays small: only if the JIT inlines it into a handler do the numbers become no objects. */
    private void setPacked(MemorySegment chunk, long row, int offset, long word) {
        long was = word(chunk, row, offset);
        if (was <= 0 && kept.isEmpty() && savePacked(chunk, row, offset, was)) {
            word(chunk, row, offset, word);
        } else {
            replaceDecimal(chunk, row, offset, word, undo(chunk, row, offset));
        }
    }

    private void setLarge(MemorySegment chunk, long row, int offset, String text) {
        if (DecimalWords.isPacked(word(chunk, row, offset))) {
            // First what can fail, so that the number stays if there is no memory.
            requirePossible(offset, 1L + text.length());
            int ref = grow(chunk, row, offset, 0, 0, 1 + text.length());
            replaceDecimal(chunk, row, offset, DecimalWords.NONE, undo(chunk, row, offset));
            ref(chunk, row, offset, ref);
        }
        setString(chunk, row, offset, text);
    }

    /**
     * Replaces a decimal of either form by a packed one, or by an empty text for {@link DecimalWords#NONE}.
     *
     * @param ofCall the undo of the current handler call; null during a rollback
     */
    final void replaceDecimal(MemorySegment chunk, long row, int offset, long word, @Nullable TailUndo ofCall) {
        long was = word(chunk, row, offset);
        if (ofCall != null) {
            save(was, ofCall);
        }
        if (!kept.isEmpty()) {
            kept.of(chunk, row).forEach(state -> save(was, state.undo(offset, this)));
        }
        int ref = tailOf(chunk, row, offset);
        if (ref != 0) {
            free(ref);
        }
        word(chunk, row, offset, word);
    }

    private static void save(long decimal, TailUndo undo) {
        if (DecimalWords.isPacked(decimal)) {
            undo.beforeReplace(decimal);
        } else {
            undo.beforeShift((int) decimal, (int) (decimal >> Integer.SIZE), 0);
        }
    }
}
