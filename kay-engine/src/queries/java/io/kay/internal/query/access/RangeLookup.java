package io.kay.internal.query.access;

import java.util.List;
import java.util.function.IntConsumer;

import io.kay.internal.memory.FieldIndex;
import io.kay.internal.memory.IndexDefinition;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.RowsInOrder;

/** The rows in some intervals of an ordered index, in each of some groups. */
final class RangeLookup extends Lookup {

    final IndexDefinition index;
    /** Of the groups. An index without groups takes any one. */
    final int[] hashes;
    final List<Interval> intervals;

    RangeLookup(IndexDefinition index, int[] hashes, List<Interval> intervals) {
        this.index = index;
        this.hashes = distinct(hashes);
        this.intervals = intervals;
    }

    /** For an index without groups. */
    RangeLookup(IndexDefinition index, List<Interval> intervals) {
        this(index, new int[1], intervals);
    }

    FieldIndex in(InstanceStore store) {
        return store.indexes().get(index.number());
    }

    @Override
    boolean catchUp(InstanceStore store) {
        return in(store).catchUp();
    }

    @Override
    public long count(InstanceStore store) {
        if (!in(store).isCurrent()) {
            return UNKNOWN;
        }
        RowsInOrder rows = in(store).ordered();
        int sum = 0;
        for (int hash : hashes) {
            for (Interval interval : intervals) {
                sum += rows.tree().distance(interval.start(rows, hash), interval.end(rows, hash), MOST);
                if (sum > MOST) {
                    return UNKNOWN;
                }
            }
        }
        return sum;
    }

    @Override
    public void find(InstanceStore store, IntConsumer found) {
        RowsInOrder rows = in(store).ordered();
        for (int hash : hashes) {
            for (Interval interval : intervals) {
                int end = interval.end(rows, hash);
                for (int place = interval.start(rows, hash); place < end; place = rows.tree().next(place)) {
                    found.accept(rows.tree().row(place));
                }
            }
        }
    }
}
