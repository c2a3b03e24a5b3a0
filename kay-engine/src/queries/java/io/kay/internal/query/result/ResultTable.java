package io.kay.internal.query.result;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.memory.ValueOrder;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.filter.Ranks;
import io.kay.internal.query.filter.SortKeys;
import io.kay.internal.query.filter.Values;
import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.heap.HeapSize;
import io.kay.query.FieldPath;

/**
 * The rows that a list has found. Its columns are the sort keys, of which the id is the last, and then the selected
 * fields. A value that fits into a long is kept as one, and becomes an object only when it is asked for.
 *
 * <p>The rows lie in blocks, so the table grows without a copy, and takes over the blocks of another. The values of one
 * row lie together, because rows are read in another order than they were written. The number of a row is that of its
 * block, followed by its place there. One thread at a time, except that several may write the fields of different rows.
 */
final class ResultTable {

    private static final int PLACE_BITS = 9;
    private static final int BLOCK_ROWS = 1 << PLACE_BITS;
    private static final int BLOCK_BYTES = 32;

    /**
     * One value of each row.
     *
     * @param bits reads the values as longs; null if they are objects
     * @param place among the longs of a row, or among its objects
     */
    private record Column(FieldPath field, @Nullable Ranks bits, int place) {}

    @SuppressWarnings("ArrayRecordComponent") // nobody compares blocks
    private record Block(int capacity, long[] longs, @Nullable Object[] objects) {}

    private final SortKeys order;
    private final int keys;
    private final Column[] columns;
    private final int longsOfRow;
    private final int objectsOfRow;
    private Block[] blocks = {};
    private int blockCount;
    private int end;
    private long arrayBytes;

    /**
     * Has no rows yet.
     *
     * @param lenient whether another version may send values that do not fit their fields, as it may for an inspection
     */
    ResultTable(Filters filters, SortKeys order, List<FieldPath> selected, boolean lenient) {
        this.order = order;
        this.keys = order.size();
        this.columns = new Column[keys + selected.size()];
        int longs = 0;
        for (int i = 0; i < columns.length; i++) {
            FieldPath field = i < keys ? order.fields().get(i) : selected.get(i - keys);
            columns[i] = Ranks.tellValuesOf(field) && (i < keys || !lenient)
                    ? new Column(field, filters.ranks(field), longs++)
                    : new Column(field, null, i - longs);
        }
        this.longsOfRow = longs;
        this.objectsOfRow = columns.length - longs;
    }

    private ResultTable(ResultTable model) {
        this.order = model.order;
        this.keys = model.keys;
        this.columns = model.columns;
        this.longsOfRow = model.longsOfRow;
        this.objectsOfRow = model.objectsOfRow;
    }

    /** A table with the same columns, and no rows. */
    ResultTable emptyCopy() {
        return new ResultTable(this);
    }

    int keys() {
        return keys;
    }

    int width() {
        return columns.length;
    }

    /** The number that the next row gets. It is the number of rows, unless it has taken over another table. */
    int end() {
        return end;
    }

    /** The heap that it takes without the objects in it. */
    long arrayBytes() {
        return arrayBytes;
    }

    /** How many of the selected values of a row become new objects when they are asked for. */
    int boxesOfRow() {
        int boxes = 0;
        for (int i = keys; i < columns.length; i++) {
            boxes += columns[i].bits == null ? 0 : 1;
        }
        return boxes;
    }

    // Writing

    /** Adds rows without values, and returns the number of the first. */
    int append(int count, HeapAccount heap) {
        int first = end;
        while (capacity() < first + count) {
            grow(first + count, heap);
        }
        end += count;
        return first;
    }

    private int capacity() {
        return blockCount == 0 ? 0 : (blockCount - 1) * BLOCK_ROWS + blocks[blockCount - 1].capacity;
    }

    /** The first block begins small, as most lists are short. */
    private void grow(int needed, HeapAccount heap) {
        if (capacity() >= BLOCK_ROWS) {
            addBlock(newBlock(BLOCK_ROWS, heap));
            return;
        }
        Block larger = newBlock(Math.min(BLOCK_ROWS, Math.max(needed, 4 * capacity())), heap);
        if (blockCount > 0) {
            Block small = blocks[--blockCount];
            System.arraycopy(small.longs, 0, larger.longs, 0, small.longs.length);
            System.arraycopy(small.objects, 0, larger.objects, 0, small.objects.length);
            arrayBytes -= bytesOfBlock(small.capacity);
            heap.free(bytesOfBlock(small.capacity));
        }
        addBlock(larger);
    }

    private Block newBlock(int rows, HeapAccount heap) {
        heap.take(bytesOfBlock(rows));
        arrayBytes += bytesOfBlock(rows);
        return new Block(rows, new long[rows * longsOfRow], new Object[rows * objectsOfRow]);
    }

    private long bytesOfBlock(long rows) {
        return BLOCK_BYTES + HeapSize.array(rows * longsOfRow * Long.BYTES)
                + HeapSize.array(rows * objectsOfRow * Integer.BYTES);
    }

    private void addBlock(Block block) {
        if (blockCount == blocks.length) {
            blocks = Arrays.copyOf(blocks, 2 * blockCount + 1);
        }
        blocks[blockCount++] = block;
    }

    /** Reads the sort keys of some rows of a batch into as many consecutive rows. */
    void readKeys(Batch batch, int[] offsets, int count, int first, HeapAccount heap) {
        for (int column = 0; column < keys; column++) {
            read(column, batch, offsets, count, first, heap);
        }
    }

    /** The same for the selected fields. */
    void readFields(Batch batch, int[] offsets, int count, int first, HeapAccount heap) {
        for (int column = keys; column < columns.length; column++) {
            read(column, batch, offsets, count, first, heap);
        }
    }

    private void read(int index, Batch batch, int[] offsets, int count, int first, HeapAccount heap) {
        Column column = columns[index];
        if (column.bits != null) {
            long[] bits = column.bits.loadBits(batch, offsets, count);
            for (int i = 0; i < count; i++) {
                setBits(first + i, column, bits[i]);
            }
            return;
        }
        for (int i = 0; i < count; i++) {
            Object value =
                    index < keys ? batch.stored(column.field, offsets[i]) : batch.value(column.field, offsets[i]);
            heap.take(HeapSize.of(value));
            setObject(first + i, column.place, value);
        }
    }

    /** Adds a row with the values of a {@link #tuple} of another table. */
    void add(List<@Nullable Object> tuple, HeapAccount heap) {
        int row = append(1, heap);
        for (int i = 0; i < columns.length; i++) {
            Column column = columns[i];
            if (column.bits != null) {
                setBits(row, column, column.bits.bitsOf(Objects.requireNonNull(tuple.get(i))));
            } else {
                heap.take(HeapSize.of(tuple.get(i)));
                setObject(row, column.place, tuple.get(i));
            }
        }
    }

    /** Drops the objects in a number of the first columns of a row. */
    void clear(int row, int width, HeapAccount heap) {
        for (int i = 0; i < width && objectsOfRow > 0; i++) {
            if (columns[i].bits == null) {
                heap.free(HeapSize.of(object(row, columns[i].place)));
                setObject(row, columns[i].place, null);
            }
        }
    }

    /**
     * Takes the blocks of a table with the same columns, and returns by how much the numbers of its rows have grown.
     * Neither table gets further rows.
     */
    int takeOver(ResultTable other) {
        int shift = blockCount * BLOCK_ROWS;
        for (int i = 0; i < other.blockCount; i++) {
            addBlock(other.blocks[i]);
        }
        end = shift + other.end;
        arrayBytes += other.arrayBytes;
        return shift;
    }

    /** A table with some of the rows, numbered from zero. It shares their objects. */
    ResultTable copyOf(int[] rows, HeapAccount heap) {
        ResultTable copy = emptyCopy();
        var _ = copy.append(rows.length, heap);
        for (int i = 0; i < rows.length; i++) {
            Block from = blockOf(rows[i]);
            Block to = copy.blockOf(i);
            System.arraycopy(from.longs, placeOf(rows[i]) * longsOfRow, to.longs, placeOf(i) * longsOfRow, longsOfRow);
            System.arraycopy(from.objects, placeOf(rows[i]) * objectsOfRow, to.objects, placeOf(i) * objectsOfRow,
                    objectsOfRow);
        }
        return copy;
    }

    // Reading

    @Nullable
    Object value(int row, int index) {
        Column column = columns[index];
        return column.bits == null ? object(row, column.place) : column.bits.valueOf(bits(row, column));
    }

    /** The values in a number of the first columns of a row. */
    List<@Nullable Object> tuple(int row, int width) {
        List<@Nullable Object> values = new ArrayList<>(width);
        for (int i = 0; i < width; i++) {
            values.add(value(row, i));
        }
        return values;
    }

    /** A number that never falls along the order of one key. For the first key it is {@link SortKeys#rank}. */
    long rank(int row, int key) {
        Column column = columns[key];
        long ascending = column.bits != null ? column.bits.rankOf(bits(row, column))
                : ValueOrder.abbreviation(column.field.value(), object(row, column.place));
        return order.descending().get(key) ? ~ascending : ascending;
    }

    /** The {@link #rank} that one row of a batch would have for the first key. */
    long firstRankIn(Batch batch, int[] oneOffset) {
        Column column = columns[0];
        return order.rank(column.bits != null ? column.bits.load(batch, oneOffset, 1)[0]
                : ValueOrder.abbreviation(column.field.value(), batch.stored(column.field, oneOffset[0])));
    }

    /** Whether only equal values of a key share a {@link #rank}. */
    boolean hasExactRanks(int key) {
        return columns[key].bits != null;
    }

    /** Compares two rows by a range of the keys. */
    int compare(int one, int other, int fromKey, int toKey) {
        for (int key = fromKey; key < toKey; key++) {
            Column column = columns[key];
            int sign = column.bits != null
                    ? Long.compare(column.bits.rankOf(bits(one, column)), column.bits.rankOf(bits(other, column)))
                    : Values.compare(column.field, object(one, column.place), object(other, column.place));
            if (sign != 0) {
                return order.descending().get(key) == (sign < 0) ? 1 : -1;
            }
        }
        return 0;
    }

    private Block blockOf(int row) {
        return blocks[row >>> PLACE_BITS];
    }

    private static int placeOf(int row) {
        return row & (BLOCK_ROWS - 1);
    }

    private long bits(int row, Column column) {
        return blockOf(row).longs[placeOf(row) * longsOfRow + column.place];
    }

    private void setBits(int row, Column column, long bits) {
        blockOf(row).longs[placeOf(row) * longsOfRow + column.place] = bits;
    }

    private @Nullable Object object(int row, int place) {
        return blockOf(row).objects[placeOf(row) * objectsOfRow + place];
    }

    private void setObject(int row, int place, @Nullable Object value) {
        blockOf(row).objects[placeOf(row) * objectsOfRow + place] = value;
    }
}
