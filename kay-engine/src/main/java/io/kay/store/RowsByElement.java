package io.kay.store;

import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;

/**
 * The index of a list. Each element has a <em>posting</em>: a number that an {@link IndexTable} finds by the element's
 * hash. The postings of a row are linked, as its list has changed by the time they have to be found again.
 */
final class RowsByElement implements IndexedRows, HashedRows {

    private static final int NONE = -1;

    // An entry has three ints for the posting with its number, and one for the row with its number.
    private static final int ROW = 0;
    private static final int NEXT = 4;
    private static final int PREVIOUS = 8;
    private static final int FIRST_POSTING = 12;

    private final IndexedField list;
    private final IndexTable postings;
    private final IndexPages links;
    private int size;

    RowsByElement(IndexedField list, ChunkStorage storage) {
        this.list = list;
        this.postings = new IndexTable(storage);
        this.links = new IndexPages(storage);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public long bytes() {
        return postings.bytes() + links.bytes();
    }

    @Override
    public int count(int hash) {
        return postings.count(hash);
    }

    @Override
    public void rows(int hash, IntConsumer found) {
        postings.rows(hash, posting -> found.accept(links.get(posting, ROW)));
    }

    @Override
    public int append() {
        links.ensure(size);
        links.set(size, FIRST_POSTING, NONE);
        return update(size++);
    }

    @Override
    public int update(int row) {
        List<?> elements = (List<?>) Objects.requireNonNull(list.value(row));
        int previous = NONE;
        for (Object element : elements) {
            int hash = ValueHash.of(list.field(), element);
            int posting = after(row, previous);
            if (posting == NONE) {
                posting = postings.size();
                links.ensure(posting);
                postings.append(hash);
                insert(row, previous, posting, NONE);
            } else {
                postings.set(posting, hash);
            }
            previous = posting;
        }
        removeAfter(row, previous);
        return list.work(row) + elements.size() / 2;
    }

    @Override
    public void removeLast() {
        removeAfter(--size, NONE);
    }

    @Override
    public void clear() {
        size = 0;
        postings.clear();
        links.trim(0);
    }

    private int after(int row, int posting) {
        return posting == NONE ? links.get(row, FIRST_POSTING) : links.get(posting, NEXT);
    }

    private void insert(int row, int previous, int posting, int next) {
        links.set(posting, ROW, row);
        link(row, previous, posting);
        link(row, posting, next);
    }

    private void link(int row, int previous, int next) {
        links.set(previous == NONE ? row : previous, previous == NONE ? FIRST_POSTING : NEXT, next);
        if (next != NONE) {
            links.set(next, PREVIOUS, previous);
        }
    }

    /** The highest posting takes the number of each one that goes, so that the table has no gaps. */
    private void removeAfter(int row, int lastKept) {
        int kept = lastKept;
        for (int gone = after(row, kept); gone != NONE; gone = after(row, kept)) {
            link(row, kept, links.get(gone, NEXT));
            int highest = postings.size() - 1;
            if (highest != gone) {
                postings.set(gone, postings.hash(highest));
                insert(links.get(highest, ROW), links.get(highest, PREVIOUS), gone, links.get(highest, NEXT));
                kept = kept == highest ? gone : kept;
            }
            postings.removeLast();
        }
        links.trim(Math.max(size, postings.size()));
    }
}
