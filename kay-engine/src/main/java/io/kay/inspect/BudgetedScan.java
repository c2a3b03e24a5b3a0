package io.kay.inspect;

import java.lang.foreign.MemorySegment;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.LongFunction;

import org.jspecify.annotations.Nullable;

import io.kay.Instance;
import io.kay.scan.HeapBudget.Lease;
import io.kay.scan.HeapSize;
import io.kay.state.Tails;

/**
 * Takes the heap for the images of a visitor from the budget of queries. It does not see which images the visitor
 * drops, so it counts the largest ones that the visitor could have kept.
 */
final class BudgetedScan<V> implements ScanVisitor<V> {

    private final ScanVisitor<V> visitor;
    private final Lease lease;
    private final PriorityQueue<Long> largest = new PriorityQueue<>();

    BudgetedScan(ScanVisitor<V> visitor, Lease lease) {
        this.visitor = visitor;
        this.lease = lease;
    }

    @Override
    public void visit(MemorySegment chunk, long row, Tails tails) {
        visitor.visit(chunk, row, tails);
    }

    @Override
    public void pause(LongFunction<Optional<Instance<?>>> pictures) {
        visitor.pause(id -> pictures.apply(id).map(this::counted));
    }

    private Instance<?> counted(Instance<?> image) {
        long bytes = HeapSize.of(image.state());
        largest.add(bytes);
        long more = largest.size() > visitor.keptPictures() ? bytes - largest.remove() : bytes;
        lease.takeOrRefuse(more, "ask for fewer instances");
        return image;
    }

    @Override
    public @Nullable V finish() {
        V result = visitor.finish();
        if (result != null) {
            lease.close(); // before the continuations, which may wait for a query
        }
        return result;
    }
}
