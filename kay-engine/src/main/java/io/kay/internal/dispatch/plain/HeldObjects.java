package io.kay.internal.dispatch.plain;

import io.kay.LimitExceededException;
import io.kay.internal.guard.Heap;

/**
 * Refuses a call before the mutable objects that it has got from one collection fill the heap. The view must keep them
 * all, as any code may change one until the call ends. It serves one call.
 */
final class HeldObjects {

    /** One of so many objects is measured. A prime does not fall in step with a pattern of the data, such as pairs. */
    static final int SAMPLE = 17;
    /** What a view needs to remember one object. */
    private static final int ENTRY_BYTES = 40;

    private final String field;
    private long count;
    private long bytes;
    /** A heap that others have filled is no fault of a modest call, so the first check comes late. */
    private long nextCheck = Heap.MAX_BYTES / 8;
    private boolean exceeded;

    HeldObjects(String field) {
        this.field = field;
    }

    /** Counts {@link #SAMPLE} more objects, of which this is the last. */
    void addSample(Object sample) {
        count += SAMPLE;
        bytes += SAMPLE * (ENTRY_BYTES + Heap.sizeOf(sample));
        if (bytes > nextCheck && !exceeded) {
            nextCheck = bytes + Heap.MAX_BYTES / 32;
            exceeded = !Heap.hasRoom(bytes, 0);
        }
        requireWithinLimit();
    }

    /** A view also asks this before it stores the changes, as their undo would need still more of the heap. */
    void requireWithinLimit() {
        if (exceeded) {
            throw new LimitExceededException(field + ": this call may change the objects that it gets, so it keeps"
                    + " them all, but after " + count + " of them, less than a quarter of the heap of "
                    + (Heap.MAX_BYTES >> 20) + " MB is free. Go through them in several calls, make them records,"
                    + " or raise -Xmx");
        }
    }
}
