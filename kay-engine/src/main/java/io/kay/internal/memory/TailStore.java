package io.kay.internal.memory;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.commit.CommitOutput;
import io.kay.internal.row.IndexMarks;
import io.kay.internal.row.SlottedPage;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.Tails;

/**
 * The tails of one partition, in size classes that grow by a half and a third in turn: 16, 24, 32, 48, 64 bytes and so
 * on. A tail that outgrows its class moves to a larger one at once. A tail that has shrunk, and is still small when the
 * turn ends, moves to a smaller one then. Holes are also filled between turns. So tails that a broadcast leaves in
 * order stay in order, and memory follows what is in use.
 *
 * <p>A reference holds the class number, starting with 1, in the upper six bits, and the place within the class in the
 * others.
 */
final class TailStore extends Tails implements IndexMarks {

    private static final Logger LOG = LoggerFactory.getLogger(TailStore.class);

    private static final int INDEX_BITS = 26;
    private static final int MAX_INDEX = (1 << INDEX_BITS) - 1;
    private static final int CLASSES = 1 << (Integer.SIZE - INDEX_BITS);
    private static final int SMALLEST = 16;
    private static final int SHRINKING = 4096;
    private static final int SHRINK_MARK = 1 << 31;
    /** Maximum bytes moved between two turns to fill holes. */
    private static final long COMPACTION_BYTES = 1 << 20;
    /** Up to this size a value is packed on the heap, as smaller chunks never return to the operating system. */
    private static final int HEAP_SCRATCH = 1 << 20;

    private final ChunkStorage storage;
    private final InstanceStore instances;
    final @Nullable SizeClass[] classes = new SizeClass[CLASSES];
    /** Tails that may have shrunk for good: slot, and offset of the field. */
    private long[] shrinking = new long[0];
    private int shrinkingCount;
    /** One bit for each class that has many holes. */
    private long wasteful;
    /** Null unless changes are tracked. */
    private @Nullable DirtyWords dirty;

    TailStore(ChunkStorage storage, StateLayout layout, InstanceStore instances) {
        super(layout);
        this.storage = storage;
        this.instances = instances;
    }

    /** Size of a tail of a class in bytes, including its header. */
    private static int bytes(int number) {
        int power = SMALLEST << ((number - 1) / 2);
        return (number & 1) == 1 ? power : power + power / 2;
    }

    /** The smallest class with room for {@code content} bytes. */
    private static int classFor(int content) {
        int needed = content + SizeClass.HEADER;
        int number = needed <= SMALLEST ? 1 : 2 * (28 - Integer.numberOfLeadingZeros(needed - 1)) - 1;
        while (bytes(number) < needed) {
            number++;
        }
        return number;
    }

    private SizeClass sizeClass(int ref) {
        SizeClass found = classes[ref >>> INDEX_BITS];
        if (found == null) {
            throw new IllegalStateException("No tail " + Integer.toHexString(ref));
        }
        return found;
    }

    private static int index(int ref) {
        return ref & MAX_INDEX;
    }

    @Override
    protected MemorySegment chunk(int ref) {
        return sizeClass(ref).chunk(index(ref));
    }

    @Override
    protected long offset(int ref) {
        return sizeClass(ref).offset(index(ref)) + SizeClass.HEADER;
    }

    @Override
    protected void touch(int ref) {
        touch(ref, 0, capacity(ref));
    }

    @Override
    protected void touch(int ref, int at, int length) {
        sizeClass(ref).touch(index(ref), at, length);
    }

    @Override
    protected void clear(int ref, int at, int length) {
        sizeClass(ref).clear(index(ref), at, length);
    }

    @Override
    protected void touchRow(MemorySegment chunk, long row) {
        instances.touchLate(StateReader.id(chunk, row));
    }

    @Override
    public void beforeIndexedWrite(int index, MemorySegment chunk, long row) {
        instances.indexes().markWritten(index, instances.rowOfSlot(instances.localSlot(chunk, row)));
    }

    /** A list has no setter that could tell its index. */
    @Override
    protected void beforeTailWrite(MemorySegment chunk, long row, int offset, int leaf) {
        int index = instances.indexes().ofList(offset);
        if (index >= 0) {
            instances.indexes().markLeaf(index, instances.rowOfSlot(instances.localSlot(chunk, row)), leaf);
        }
    }

    @Override
    protected int foundLeaf(MemorySegment chunk, long row, int offset) {
        return instances.indexes().foundLeaf(offset, instances.rowOfSlot(instances.localSlot(chunk, row)));
    }

    @Override
    protected int capacity(int ref) {
        return ref == 0 ? 0 : sizeClass(ref).bytes() - SizeClass.HEADER;
    }

    @Override
    protected int grow(MemorySegment chunk, long row, int offset, int ref, int used, int bytes) {
        return move(ref, instances.localSlot(chunk, row), offset, used, classFor(bytes));
    }

    @Override
    protected boolean tryReserve(MemorySegment chunk, long row, int offset, int elementBytes, int bytes) {
        try {
            return super.tryReserve(chunk, row, offset, elementBytes, bytes);
        } catch (OutOfMemoryError e) { // a full memory must not keep a handler from removing elements
            LOG.debug("A collection keeps its form, as there is no memory for another one", e);
            return false;
        }
    }

    @Override
    protected @Nullable MemorySegment scratch(int bytes) {
        try {
            // The storage keeps spare chunks by their sizes, so this has a size that a tail can use afterwards.
            return bytes <= HEAP_SCRATCH ? super.scratch(bytes)
                    : storage.allocateCopy(bytes(classFor(bytes))).fill((byte) 0);
        } catch (OutOfMemoryError e) {
            LOG.debug("A collection keeps its form, as there is no memory in which to pack it", e);
            return null;
        }
    }

    @Override
    protected void releaseScratch(MemorySegment scratch) {
        if (scratch.isNative()) {
            storage.releaseCopy(scratch);
        }
    }

    @Override
    protected boolean allowsPages() {
        return storage.pages().isAllowed();
    }

    @Override
    protected void beforePages() {
        storage.pages().use();
    }

    PageUse pages() {
        return storage.pages();
    }

    /** Moves the content of a tail to a tail of another class and frees the old tail. */
    private int move(int ref, int slot, int field, int used, int number) {
        changed();
        int index = numbered(number).allocate(slot, field);
        if (index > MAX_INDEX) {
            throw new IllegalStateException(layout().at(field).name() + ": more than " + MAX_INDEX
                    + " values of one size in one partition; spread the actor type over more partitions");
        }
        int moved = (number << INDEX_BITS) | index;
        if (ref != 0) {
            touch(moved, 0, used);
            MemorySegment.copy(chunk(ref), offset(ref), chunk(moved), offset(moved), used);
            free(ref);
        }
        return moved;
    }

    private SizeClass numbered(int number) {
        SizeClass of = classes[number];
        if (of == null) {
            of = new SizeClass(storage, bytes(number));
            if (dirty != null) {
                of.elements.track(dirty, number);
            }
            classes[number] = of;
        }
        return of;
    }

    @Override
    protected void free(int ref) {
        SizeClass from = sizeClass(ref);
        from.free(index(ref));
        if (from.isWasteful()) {
            wasteful |= 1L << (ref >>> INDEX_BITS);
        }
    }

    @Override
    protected void shrinkLater(MemorySegment chunk, long row, int offset, int ref) {
        SizeClass of = sizeClass(ref);
        if ((of.field(index(ref)) & SHRINK_MARK) == 0) {
            of.field(index(ref), offset | SHRINK_MARK);
            if (shrinkingCount == SHRINKING) {
                shrink();
            }
            if (shrinkingCount == shrinking.length) {
                shrinking = Arrays.copyOf(shrinking, Math.max(64, 2 * shrinkingCount));
            }
            shrinking[shrinkingCount++] = ((long) instances.localSlot(chunk, row) << Integer.SIZE) | offset;
        }
    }

    void shrink() {
        for (int i = 0; i < shrinkingCount; i++) {
            int row = instances.rowOfSlot((int) (shrinking[i] >>> Integer.SIZE));
            if (row != InstanceStore.NONE) {
                instances.touchReference(row, (int) shrinking[i]);
                shrink(instances.chunk(row), instances.offset(row), (int) shrinking[i]);
            }
        }
        shrinkingCount = 0;
    }

    private void shrink(MemorySegment chunk, long row, int field) {
        int ref = tailOf(chunk, row, field);
        if (ref == 0) {
            return;
        }
        SizeClass of = sizeClass(ref);
        int used = used(chunk, row, layout().at(field));
        of.field(index(ref), field);
        if (used == 0) {
            free(ref);
            ref(chunk, row, field, 0);
        } else if (used < capacity(ref) / 4) {
            int slot = of.slot(index(ref));
            try {
                ref(chunk, row, field, move(ref, slot, field, used, classFor(used + used / 2)));
            } catch (OutOfMemoryError e) { // nothing is lost: the tail merely keeps its size
                LOG.debug("A tail stays where it is, as there is no memory for a smaller one", e);
            }
        }
    }

    /**
     * Releases memory that is no longer needed, within the limits of one turn.
     *
     * @return whether more remains to be done
     */
    boolean tidy() {
        shrink();
        long budget = COMPACTION_BYTES;
        while (wasteful != 0 && budget > 0) {
            int number = Long.numberOfTrailingZeros(wasteful);
            SizeClass of = sizeClass(number << INDEX_BITS);
            while (of.isWasteful() && budget > 0) {
                moved(of, number, of.moveLast());
                budget -= of.bytes();
            }
            if (!of.isWasteful()) {
                wasteful &= ~(1L << number);
            }
        }
        return wasteful != 0;
    }

    private void moved(SizeClass of, int number, int index) {
        int row = instances.rowOfSlot(of.slot(index));
        instances.touchReference(row, of.field(index) & ~SHRINK_MARK);
        ref(instances.chunk(row), instances.offset(row), of.field(index) & ~SHRINK_MARK,
                (number << INDEX_BITS) | index);
    }

    /** An instance dies: frees its tails and abandons its companions. */
    void remove(MemorySegment chunk, long row) {
        for (StateField field : growing) {
            int ref = field.hasTail() ? tailOf(chunk, row, field.offset()) : 0;
            if (ref != 0) {
                free(ref);
            }
        }
        abandonExternals(chunk, row);
    }

    /** Erases what the holes contain; see {@link Leftovers}. */
    void eraseHoles() {
        for (SizeClass of : classes) {
            for (int index = 0; of != null && of.holes > 0 && index < of.count(); index++) {
                if (of.isHole(index)) {
                    of.erase(index, 0, of.bytes() - SizeClass.HEADER);
                }
            }
        }
    }

    /** Erases the bytes of a tail that its value does not use; see {@link Leftovers}. */
    void eraseUnused(MemorySegment chunk, long row, StateField field) {
        int ref = tailOf(chunk, row, field.offset());
        if (ref != 0) {
            int used = used(chunk, row, field);
            sizeClass(ref).erase(index(ref), used, capacity(ref));
            if (used > 0 && field.kind().isSlotted() && !hasPages(chunk, row, field)) {
                sizeClass(ref).erase(index(ref), SlottedPage.freeStart(chunk(ref), offset(ref)),
                        SlottedPage.freeEnd(chunk(ref), offset(ref), used));
            }
        }
    }

    /** Places in use, including holes. */
    int count() {
        int count = 0;
        for (SizeClass of : classes) {
            count += of == null ? 0 : of.count();
        }
        return count;
    }

    /** The tails at a cut. Tails that may have shrunk are shrunk first, so that they need not be remembered. */
    List<TailImage> image(String name, ChunkSink snapshot) {
        shrink();
        List<TailImage> images = new ArrayList<>();
        for (int number = 0; number < CLASSES; number++) {
            SizeClass of = classes[number];
            if (of != null) {
                images.add(of.image(number, name + "-" + number, snapshot));
            }
        }
        return images;
    }

    boolean saveNext() {
        for (SizeClass of : classes) {
            if (of != null && of.saveNext()) {
                return true;
            }
        }
        return false;
    }

    void restore(List<TailImage> images, ChunkLoader loader) {
        for (TailImage image : images) {
            SizeClass of = new SizeClass(storage, bytes(image.number()));
            of.restore(image, loader);
            classes[image.number()] = of;
            if (of.isWasteful()) {
                wasteful |= 1L << image.number();
            }
        }
    }

    /** Memory taken, in bytes. */
    long bytes() {
        long bytes = 0;
        for (SizeClass of : classes) {
            bytes += of == null ? 0 : of.memory();
        }
        return bytes;
    }

    // Commits

    void track(DirtyWords words) {
        dirty = words;
        for (int number = 1; number < CLASSES; number++) {
            if (classes[number] != null) {
                numbered(number).elements.track(words, number);
            }
        }
    }

    void writeCounts(CommitOutput out) {
        for (int number = 1; number < CLASSES; number++) {
            if (classes[number] != null) {
                numbered(number).writeCounts(number, out);
            }
        }
        out.write(0);
    }

    /** Reads what {@link #writeCounts} wrote, and enters the chunks of each class under its number. */
    void restoreCounts(ByteBuffer section, @Nullable Chunks[] tables) {
        for (int number = section.get(); number != 0; number = section.get()) {
            numbered(number).restoreCounts(section);
            wasteful |= 1L << number; // tidy finds out
        }
        for (int number = 1; number < CLASSES; number++) {
            if (classes[number] != null) {
                tables[number] = numbered(number).elements;
            }
        }
    }
}
