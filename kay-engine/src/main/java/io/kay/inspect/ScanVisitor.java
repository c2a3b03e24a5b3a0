package io.kay.inspect;

import java.lang.foreign.MemorySegment;
import java.util.Optional;
import java.util.function.LongFunction;

import org.jspecify.annotations.Nullable;

import io.kay.Instance;
import io.kay.state.Tails;

/**
 * Visits the instances of an actor type during a scan. Workers call it one after another, never two at a time, and each
 * sees the writes of the previous one.
 *
 * @param <V> type of the result
 */
interface ScanVisitor<V> {

    /**
     * Visits an instance through its row, which must be neither changed nor kept.
     *
     * @param chunk the chunk with the row
     * @param row offset of the row in it
     * @param tails the values of the partition that lie outside its rows
     */
    void visit(MemorySegment chunk, long row, Tails tails);

    /**
     * Called after some instances, before the owner of the partition does anything else.
     *
     * @param pictures returns images of this partition's instances by the bits of their ids
     */
    default void pause(LongFunction<Optional<Instance<?>>> pictures) {}

    /**
     * The most images that it holds at a time.
     *
     * @return their number
     */
    default int keptPictures() {
        return Integer.MAX_VALUE;
    }

    /**
     * Called after all instances have been visited. Returns the result, or null to visit them all again.
     *
     * @return the result
     */
    @Nullable
    V finish();
}
