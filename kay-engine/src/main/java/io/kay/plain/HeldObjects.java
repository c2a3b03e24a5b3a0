package io.kay.plain;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

import org.jspecify.annotations.Nullable;

import io.kay.LimitExceededException;
import io.kay.guard.Heap;
import io.kay.state.ValueCodec;

/**
 * Decides how a view remembers its objects once one call has got many. Changes are found only at the end of the call,
 * so a handler that may change an object keeps it on the heap, for as long as there is room. For any other handler, a
 * weak reference is enough to give the same object again while the handler still has it. One call.
 */
final class HeldObjects<E> {

    /** A view holds so many objects itself. */
    static final int FEW = 256;
    /** Up to this estimate, all objects are kept, which is faster than asking whether they must be. */
    private static final long FREE_BYTES = Math.min(Heap.MAX_BYTES / 32, 64 << 20);
    /** An object is compared with its first bytes after so many later ones, in case the scan has missed a change. */
    private static final int RECENT = 16;

    private final ValueCodec<E> codec;
    private final String field;
    private final Deque<Loose<E>> recent = new ArrayDeque<>();
    private @Nullable ChangeScan scan;
    private long kept = FEW;
    private long keptBytes;
    private boolean exceeded;
    private int untilPurge = FEW;

    private static final class Loose<E> extends WeakReference<E> {

        /** Set while the object is recent, or if it has changed. */
        @Nullable E strong;
        byte @Nullable [] bytes;

        Loose(E element, byte[] bytes) {
            super(element);
            this.strong = element;
            this.bytes = bytes;
        }
    }

    HeldObjects(ValueCodec<E> codec, String field, @Nullable ChangeScan scan) {
        this.codec = codec;
        this.field = field;
        this.scan = scan;
    }

    /** The object for what {@link #hold} has returned, or for an object itself. Null if nobody has it any more. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // a view holds only its own elements
    static <E> @Nullable E get(@Nullable Object held) {
        return held instanceof Loose<?> loose ? (E) loose.get() : (E) held;
    }

    /** Returns what the view is to remember for an object. */
    Object hold(E element) {
        byte[] bytes = keptBytes < FREE_BYTES || scan == null || scan.mayChange(element.getClass()) ? null
                : encoded(element);
        if (bytes == null) {
            keep(element);
            return element;
        }
        if (recent.size() == RECENT) {
            loosen(recent.removeFirst());
        }
        recent.addLast(new Loose<>(element, bytes));
        untilPurge--;
        return recent.getLast();
    }

    private void loosen(Loose<E> oldest) {
        if (oldest.strong != null && Arrays.equals(oldest.bytes, encoded(oldest.strong))) {
            oldest.strong = null;
        } else {
            scan = null;
        }
        oldest.bytes = null;
    }

    private byte @Nullable [] encoded(E element) {
        try {
            return codec.encode(element);
        } catch (IllegalArgumentException _) { // a value from before the limit of nesting can still be read
            return null;
        }
    }

    private void keep(E element) {
        if (++kept % FEW == 0) {
            keptBytes += FEW * Heap.sizeOf(element);
            exceeded |= keptBytes > Heap.MAX_BYTES / 8 && !Heap.hasRoom(0);
        }
        requireWithinLimit();
    }

    /** A view also asks this before it stores the changes, as their undo would need still more of the heap. */
    void requireWithinLimit() {
        if (exceeded) {
            throw new LimitExceededException(field + ": this call may change the objects that it gets, so it keeps"
                    + " them all, but after " + kept + " of them, less than a quarter of the heap of "
                    + (Heap.MAX_BYTES >> 20) + " MB is free. Go through them in several calls, make them records,"
                    + " or raise -Xmx");
        }
    }

    /** Whether the view is to forget the objects that nobody has any more, and then call {@link #purged}. */
    boolean isPurgeDue() {
        return untilPurge <= 0;
    }

    /** The next purge waits until the number has doubled, so each object pays for a constant share. */
    void purged(int left) {
        untilPurge = Math.max(FEW, left);
    }
}
