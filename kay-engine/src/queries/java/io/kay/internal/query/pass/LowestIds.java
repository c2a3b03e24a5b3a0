package io.kay.internal.query.pass;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Filter;
import io.kay.internal.query.result.BatchSink;
import io.kay.internal.query.result.Plan;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.StateLayout;
import io.kay.query.Condition.AllOf;

/**
 * Spares a short list without an order the scan of a large partition. Such a list has the matches with the lowest ids, and
 * the ids of a partition ascend with their slots. So if its first slots have enough matches, no other can be in the list.
 *
 * <p>As with {@code FirstRows}, the matches must be read in the turn that has found them.
 */
final class LowestIds {

    /** A search that fails is wasted, so it tests only this fraction of a partition. */
    private static final int SHARE = 32;
    /** The whole search takes one turn, which must stay short. */
    private static final int MOST_SLOTS = 2048;
    private static final long LONGEST_NANOS = 1_000_000;
    private static final int BATCH = 32;

    private LowestIds() {}

    /** Without a condition, a partition knows the number of its matches without reading them. */
    private static boolean canServe(Plan plan) {
        return plan.kind() == Plan.Kind.TOP && plan.keys().isEmpty() && plan.after().isEmpty() && plan.limit() > 0
                && (!plan.scope().counts() || (plan.scope().where() instanceof AllOf<?> all && all.parts().isEmpty()));
    }

    /**
     * Returns the ids of as many matches as a plan keeps, or null if the partition has to be scanned. Its owner only.
     *
     * @param store must have no instance whose earlier values count
     * @param sink learns how many other rows were tested
     */
    static @Nullable List<Long> find(Plan plan, InstanceStore store, Filter filter, Batch batch, BatchSink sink,
            TimeSource time) {
        int slots = Math.min(store.count() / SHARE, MOST_SLOTS);
        if (!canServe(plan) || slots < Math.max(BATCH, plan.limit())) {
            return null;
        }
        RowSource inOrder = new RowSource.Walk(store, 0, Long.MAX_VALUE, null);
        List<Long> ids = new ArrayList<>();
        int[] rows = new int[BATCH];
        long start = time.nanoTime();
        for (int left = slots; left > 0 && ids.size() < plan.limit() && time.nanoTime() - start < LONGEST_NANOS;
                left -= BATCH) {
            int count = Math.max(0, inOrder.next(batch, rows, BATCH));
            int matching = count == 0 ? 0 : filter.select(batch, rows, count);
            for (int i = 0; i < matching; i++) {
                ids.add(batch.chunk.get(RowAccess.LONG, rows[i] + StateLayout.ID_OFFSET));
            }
            sink.rowsRead += count;
        }
        if (ids.size() < plan.limit()) {
            return null;
        }
        Collections.sort(ids);
        sink.rowsRead -= plan.limit(); // they count when they are read again
        return ids.subList(0, plan.limit());
    }
}
