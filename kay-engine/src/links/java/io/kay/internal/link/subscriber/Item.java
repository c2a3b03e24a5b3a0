package io.kay.internal.link.subscriber;

import java.lang.ref.WeakReference;

import org.jspecify.annotations.Nullable;

import io.kay.internal.emit.FeedEvent;

/**
 * One link in the chain of what an instance has emitted. All its subscribers in this process share the chain, and each
 * points at the item that it takes next. So a value is kept once, and is freed when the slowest has passed it. The last
 * item is empty until the next event comes, so a subscriber that has taken all keeps no value.
 */
final class Item {

    /** The number and the size of the items before this one. */
    final long position;
    final long bytes;

    /** These two are written before {@link #next}, and read after it. */
    @Nullable FeedEvent event;
    long arrivedAt;

    /** Null while it is empty. Volatile: set once by the thread that fetches, and read by those that deliver. */
    volatile @Nullable Item next;

    /**
     * Volatile: set under the lock of this item by the first subscriber that wants it. It is weak, so that a slow
     * subscriber keeps only the text, for which it is charged.
     */
    volatile @Nullable WeakReference<Object> decoded;

    Item() {
        this(0, 0);
    }

    private Item(long position, long bytes) {
        this.position = position;
        this.bytes = bytes;
    }

    /** Gives the last item its event, and returns the new last one. */
    Item fill(FeedEvent arrived, long now) {
        Item last = new Item(position + 1, bytes + arrived.bytes());
        event = arrived;
        arrivedAt = now;
        next = last;
        return last;
    }

    /** Null if no subscriber has decoded the value, or that copy has been collected. */
    @Nullable
    Object decoded() {
        WeakReference<Object> known = decoded;
        return known == null ? null : known.get();
    }
}
