package io.kay.internal.query.result;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.heap.HeapAccount;

/** Keeps the matches of a query as tuples, or merges what others have found. One thread at a time. */
public abstract class Sink extends BatchSink {

    /** Counts what it holds. So each method that adds something may throw a {@code Shortage}. */
    public final HeapAccount heap;

    /** Takes the tuples that leave a sink. */
    public interface Target {

        void add(List<@Nullable Object> tuple);
    }

    Sink(HeapAccount heap) {
        this.heap = heap;
    }

    public static Sink of(Filters filters, Plan plan, HeapAccount heap) {
        return plan.kind() == Plan.Kind.GROUPS ? new GroupSink(filters, plan, heap)
                : new TopSink(filters, plan, heap, false, Cutoffs.NONE);
    }

    /** Takes a tuple from a sink like this one. */
    public abstract void add(List<@Nullable Object> tuple);

    /** Takes all that a sink like this one has, without a copy of the whole. That one is not used again. */
    public final void absorb(Sink other) {
        rowsRead += other.rowsRead;
        scanned |= other.scanned;
        absorbTuples(other);
    }

    abstract void absorbTuples(Sink other);

    /** The number of tuples that {@link #drain} will give. */
    public abstract int size();

    /** Gives all tuples away. */
    public abstract void drain(Target target);
}
