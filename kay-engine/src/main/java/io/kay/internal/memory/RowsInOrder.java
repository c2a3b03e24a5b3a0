package io.kay.internal.memory;

import org.jspecify.annotations.Nullable;

/**
 * An ordered index. Its rows are sorted by the hash of their group, if it has groups, then by a value, then by their ids.
 *
 * <p>The tree has only eight bytes of that for each row, and the rest is compared in the rows themselves. So no row is
 * inserted while the tree has one that has changed: an update first takes its row out, and is finished later.
 */
public final class RowsInOrder implements IndexedRows {

    /** As an id, lower and higher than all. */
    public static final long BEFORE_TIES = Long.MIN_VALUE;
    public static final long AFTER_TIES = Long.MAX_VALUE;

    private final @Nullable IndexedField group;
    private final IndexedField order;
    private final RowTree tree;
    private final MarkedRows takenOut = new MarkedRows();

    RowsInOrder(@Nullable IndexedField group, IndexedField order, ChunkStorage storage) {
        this.group = group;
        this.order = order;
        this.tree = new RowTree(storage);
    }

    public RowTree tree() {
        return tree;
    }

    /** The first place of a group. An index without groups ignores each hash. */
    public int start(int hash) {
        return group == null ? 0 : tree.seek(hash, _ -> false);
    }

    /** The place after a group. */
    public int end(int hash) {
        return group == null ? tree.end() : tree.seek(hash, _ -> true);
    }

    /** The first place after a value with an id. */
    public int after(int hash, @Nullable Object value, long id) {
        return tree.seek(key(hash, value), ties(value, id));
    }

    public @Nullable Object value(int place) {
        return order.value(tree.row(place));
    }

    /** The {@linkplain ValueOrder#abbreviation abbreviation} of the value at a place. Without groups it reads no row. */
    public long abbreviation(int place) {
        return group == null ? tree.key(place) : ValueOrder.abbreviation(order.field(), value(place));
    }

    /** Whether a neighbour of a place has the same value. */
    public boolean isTie(int place, int neighbour) {
        return tree.key(place) == tree.key(neighbour)
                && ValueOrder.compare(order.field(), value(place), value(neighbour)) == 0;
    }

    private long key(int hash, @Nullable Object value) {
        return group == null ? ValueOrder.abbreviation(order.field(), value) : hash;
    }

    private RowTree.Ties ties(@Nullable Object value, long id) {
        return row -> {
            int sign = ValueOrder.compare(order.field(), value, order.value(row));
            return sign == 0 ? id >= order.id(row) : sign > 0;
        };
    }

    private int insert(int row) {
        Object value = order.value(row);
        tree.insert(row, key(group == null ? 0 : group.hash(row), value), ties(value, order.id(row)));
        return order.work(row) + (group == null ? 0 : group.work(row) - 1);
    }

    @Override
    public int size() {
        return tree.rowLimit();
    }

    @Override
    public long bytes() {
        return tree.bytes();
    }

    @Override
    public int append() {
        tree.raiseRowLimit();
        takenOut.fit(size());
        return insert(size() - 1);
    }

    @Override
    public int update(int row) {
        tree.remove(row);
        takenOut.add(row);
        return 1;
    }

    @Override
    public int unfinished() {
        return takenOut.count();
    }

    @Override
    public int finishOne() {
        int row = takenOut.take();
        return row < size() ? insert(row) : 1;
    }

    @Override
    public void removeLast() {
        tree.lowerRowLimit();
    }

    @Override
    public void clear() {
        takenOut.clear();
        tree.clear();
    }
}
