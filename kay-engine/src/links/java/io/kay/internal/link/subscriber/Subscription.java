package io.kay.internal.link.subscriber;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.kay.internal.emit.FeedEvent;
import io.kay.internal.guard.Heap;
import io.kay.internal.guard.UserCode;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.SubscriptionLostException.Reason;
import io.kay.subscription.Subscriptions.Beginning;

/**
 * One subscriber's way through the list of its first call, and then through the {@link Item}s of its instance. Any thread
 * may signal; {@link #deliver} runs on one at a time. All shared fields are volatile, and {@link #signals} orders each
 * change before the delivery that acts on it.
 */
final class Subscription<V> implements Flow.Subscription, Laggards.Reader {

    /** After so many values, the other subscribers get their turn. */
    private static final int VALUES_PER_TURN = 256;

    /** In the place of a value: the subscription has moved on, but has nothing to pass yet. */
    private static final Object NOTHING = new Object();

    /** In the place of a value: the instance has died. */
    private static final Object DEATH = new Object();

    private final Subscribers all;
    private final Flow.Subscriber<? super V> subscriber;
    private final Class<V> type;
    private final ValueReader reader;
    private final AtomicLong demand = new AtomicLong();

    /** The signals that no delivery has seen. Whoever raises it from 0 must have one run. It is 1 until onSubscribe ends. */
    private final AtomicInteger signals = new AtomicInteger(1);

    /** Whether it has given up its place in its feed and in the count. */
    private final AtomicBoolean released = new AtomicBoolean();

    /** These three are null once it is released, as a subscriber that blocks must not keep what has waited for it. */
    private volatile @Nullable FirstList first;
    private volatile @Nullable Item next;
    private volatile @Nullable Chain<?> chain;

    private volatile @Nullable Throwable failure;
    private volatile @Nullable FeedReader feed;
    private volatile boolean firstIsDelivered;
    private volatile boolean delivering;
    private volatile boolean over;

    /** Under the lock of its feed, as are the next two. */
    long number;
    long instance;

    /** When its domain confirmed it. The event that it has begun must follow. */
    long answeredAt;

    /** The answer of the first call, which stays on the heap until its last value is taken. */
    private static final class FirstList {

        final long bytes;
        final long since;
        final Iterator<?> values;
        final AtomicInteger left;

        FirstList(List<?> list, long now) {
            this.values = list.iterator();
            this.left = new AtomicInteger(list.size());
            this.bytes = list.stream().mapToLong(value -> Integer.BYTES + Heap.sizeOf(value)).sum();
            this.since = now;
        }
    }

    Subscription(Subscribers all, Flow.Subscriber<? super V> subscriber, Class<V> type, ValueReader reader) {
        this.all = all;
        this.subscriber = subscriber;
        this.type = type;
        this.reader = reader;
    }

    /** Calls onSubscribe, and returns whether the subscriber still wants values. */
    boolean begin() {
        Throwable thrown = UserCode.attempt(() -> subscriber.onSubscribe(this));
        if (thrown != null) {
            cancel();
            UserCode.report("Subscriber.onSubscribe", subscriber, thrown);
        }
        signals.set(0);
        if (failure != null) {
            signal();
        }
        return !released.get();
    }

    boolean isReleased() {
        return released.get();
    }

    /** Returns false if it has ended meanwhile. */
    boolean joins(FeedReader joined) {
        feed = joined;
        return !released.get();
    }

    /** Its first call has returned. The caller has no lock. */
    void answered(List<?> values) {
        FirstList list = new FirstList(values, all.time.nanoTime());
        first = list;
        forgetIfReleased();
        signal();
        all.budget.charge(list.bytes);
    }

    /** It gets the items that are added to a chain from now on. The caller must {@link #wakes wake} it. */
    void opened(Chain<?> joined) {
        chain = joined;
        next = joined.last;
        forgetIfReleased();
    }

    /** Tells what waits for it. */
    void addTo(Backlogs backlogs) {
        FirstList list = first;
        if (list != null && list.bytes > 0) {
            backlogs.addOwn(list.bytes, list.since, this::failForRoom);
        }
        Item item = next;
        Chain<?> joined = chain;
        if (item != null && item.next != null && joined != null) {
            backlogs.addShared(joined, item, this::failForRoom);
        }
    }

    private long waitingItems() {
        Item at = next;
        Chain<?> joined = chain;
        return at == null || joined == null ? 0 : joined.last.position - at.position;
    }

    @Override
    public boolean isBeyondBuffer() {
        return waitingItems() > all.buffer();
    }

    @Override
    public long waiting() {
        FirstList list = first;
        return waitingItems() + (list == null ? 0 : list.left.get());
    }

    @Override
    public boolean awaitsTurn() {
        return demand.get() > 0 && !delivering;
    }

    @Override
    public void failAsSlow() {
        fail(new SubscriptionLostException(Reason.TOO_SLOW, "More than " + all.buffer() + " values"
                + " (kay.subscriptions.buffer) have waited for a subscriber of " + type.getSimpleName() + ", and for "
                + Laggards.PATIENCE_SECONDS + " s it has not gained on them. Take them faster, or subscribe again"));
    }

    private void failForRoom() {
        fail(new SubscriptionLostException(Reason.TOO_SLOW, "The heap for all subscribers is used up, and this"
                + " subscriber of " + type.getSimpleName() + " was furthest behind. Take values faster, make first"
                + " lists and bursts smaller, or raise -Xmx; then subscribe again"));
    }

    void fail(Throwable reason) {
        if (release()) {
            failure = reason;
            all.failed(reason);
            signal();
        }
    }

    @Override
    public void request(long count) {
        if (count <= 0) {
            fail(new IllegalArgumentException("Requested " + count + " values; request 1 or more (§3.9)"));
        } else if (demand.getAndAccumulate(count, (now, more) -> now + more < 0 ? Long.MAX_VALUE : now + more) == 0
                && hasMore()) {
            signal();
        }
    }

    private boolean hasMore() {
        Item at = next;
        return at != null && (first != null || at.next != null);
    }

    @Override
    public void cancel() {
        over = true;
        var _ = release();
    }

    private boolean release() {
        if (!released.compareAndSet(false, true)) {
            return false;
        }
        FeedReader joined = feed;
        if (joined != null) {
            joined.remove(this);
        }
        forgetIfReleased();
        all.released(this);
        return true;
    }

    /** Follows each write of these fields, which a release on another thread may have overtaken. */
    private void forgetIfReleased() {
        if (released.get()) {
            first = null;
            next = null;
            chain = null;
        }
    }

    /** Notes a change. If this returns true, the caller must have it delivered. */
    boolean wakes() {
        return signals.getAndIncrement() == 0;
    }

    private void signal() {
        if (wakes()) {
            all.deliveries.add(List.of(this));
        }
    }

    void deliver() {
        int seen = signals.get();
        boolean more = false;
        delivering = true;
        try {
            more = !over && passValues();
        } catch (Throwable thrown) { // any of them: it counts as a cancellation (§2.13), and other subscribers go on
            cancel();
            UserCode.report("Subscriber.onNext", subscriber, thrown);
        }
        delivering = false;
        Throwable reason = failure;
        if (reason != null && !over) {
            over = true;
            UserCode.run("Subscriber.onError", subscriber, () -> subscriber.onError(reason));
        }
        if (more || signals.addAndGet(-seen) != 0) {
            all.deliveries.add(List.of(this));
        }
    }

    /** Returns whether it has stopped only to let others run. While the subscriber runs, no frame keeps an item. */
    @SuppressWarnings("ReferenceEquality") // a marker
    private boolean passValues() {
        for (int left = VALUES_PER_TURN; !released.get(); left--) {
            if (left == 0) {
                return true;
            }
            Object value = firstIsDelivered ? takeItem() : takeFirst();
            if (value == null) {
                return false;
            } else if (value == DEATH) {
                complete();
            } else if (value != NOTHING) {
                pass(value);
            }
        }
        return false;
    }

    /**
     * The list waits until the subscription has begun, so whoever sees a value of it knows that nothing will be missed.
     * Returns null if it must wait.
     */
    private @Nullable Object takeFirst() {
        FirstList list = first;
        if (list == null || next == null) {
            return null;
        } else if (!list.values.hasNext()) {
            first = null;
            firstIsDelivered = true;
            if (subscriber instanceof Beginning beginning) {
                beginning.onBegin();
            }
            return NOTHING;
        } else if (demand.get() == 0) {
            return null;
        }
        Object value = list.values.next();
        list.left.decrementAndGet();
        if (!type.isInstance(value)) {
            fail(new IllegalArgumentException("The first call has returned a list with "
                    + (value == null ? "null" : "a " + value.getClass().getName()) + "; each element must be a "
                    + type.getName()));
            return null;
        }
        return value;
    }

    /** Returns null if it must wait. */
    private @Nullable Object takeItem() {
        Item item = next;
        Item following = item == null ? null : item.next;
        if (item == null || following == null) {
            return null;
        } else if (item.event instanceof FeedEvent.Died) {
            return DEATH;
        }
        Object value;
        try {
            value = reader.read(item);
        } catch (SubscriptionLostException e) {
            fail(e);
            return null;
        }
        if (value != null && demand.get() == 0) {
            return null;
        }
        next = following;
        forgetIfReleased();
        return value == null ? NOTHING : value;
    }

    private void complete() {
        if (release()) {
            over = true;
            UserCode.run("Subscriber.onComplete", subscriber, subscriber::onComplete);
        }
    }

    private void pass(Object value) {
        if (demand.get() != Long.MAX_VALUE) {
            demand.decrementAndGet();
        }
        all.delivered.increment();
        subscriber.onNext(Objects.requireNonNull(type.cast(value)));
    }
}
