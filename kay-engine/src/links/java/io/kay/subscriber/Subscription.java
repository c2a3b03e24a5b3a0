package io.kay.subscriber;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.kay.emit.FeedEvent;
import io.kay.guard.UserCode;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.SubscriptionLostException.Reason;
import io.kay.subscription.Subscriptions.Beginning;

/**
 * One subscriber's way through the list of its first call, and then through the {@link Item}s of its instance. Any thread
 * may signal; {@link #deliver} runs on one at a time. All shared fields are volatile, and {@link #signals} orders each
 * change before the delivery that acts on it.
 */
final class Subscription<V> implements Flow.Subscription {

    private static final long MAX_BYTES = 16 << 20;

    /** After so many values, the other subscribers get their turn. */
    private static final int VALUES_PER_TURN = 256;

    private final Subscribers all;
    private final Flow.Subscriber<? super V> subscriber;
    private final Class<V> type;
    private final ValueReader reader;
    private final AtomicLong demand = new AtomicLong();

    /** The signals that no delivery has seen. Whoever raises it from 0 must have one run. It is 1 until onSubscribe ends. */
    private final AtomicInteger signals = new AtomicInteger(1);

    /** Whether it has given up its place in its feed and in the count. */
    private final AtomicBoolean released = new AtomicBoolean();

    private volatile @Nullable Iterator<?> first;
    private volatile @Nullable Item taken;
    private volatile @Nullable Throwable failure;
    private volatile @Nullable FeedReader feed;
    private volatile boolean firstIsDelivered;
    private volatile boolean over;

    /** Under the lock of its feed, as are the next two. */
    long number;
    long instance;

    /** When its domain confirmed it. The event that it has begun must follow. */
    long answeredAt;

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

    void answered(@Nullable List<?> values) {
        first = values == null ? Collections.emptyIterator() : values.iterator();
        signal();
    }

    /** It gets the items after one. The caller must {@link #wakes wake} it. */
    void opened(Item last) {
        taken = last;
    }

    /**
     * Whether too many items wait. Those that have just arrived do not count as far as the subscriber has asked for them,
     * so a burst does not end a subscriber that keeps up.
     */
    boolean lags(Item before, Item last) {
        Item at = taken;
        if (at == null) {
            return false;
        }
        long asked = Math.min(demand.get(), last.position - before.position);
        return last.position - at.position - asked > all.buffer() || before.bytes - at.bytes > MAX_BYTES;
    }

    void failAsSlow() {
        fail(new SubscriptionLostException(Reason.TOO_SLOW, "More than " + all.buffer() + " values or "
                + (MAX_BYTES >> 20) + " MiB have waited for a subscriber of " + type.getSimpleName()
                + ". Take them faster, or subscribe again"));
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
        Item at = taken;
        return first != null && at != null && (at.next != null || !firstIsDelivered);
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
        taken = null; // a subscriber that blocks must not keep the chain
        all.released(this);
        return true;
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
        try {
            more = !over && passValues();
        } catch (Throwable thrown) { // any of them: it counts as a cancellation (§2.13), and other subscribers go on
            cancel();
            UserCode.report("Subscriber.onNext", subscriber, thrown);
        }
        Throwable reason = failure;
        if (reason != null && !over) {
            over = true;
            UserCode.run("Subscriber.onError", subscriber, () -> subscriber.onError(reason));
        }
        if (more || signals.addAndGet(-seen) != 0) {
            all.deliveries.add(List.of(this));
        }
    }

    /** Returns whether it has stopped only to let others run. */
    private boolean passValues() {
        Iterator<?> values = first;
        if (values == null) {
            return false;
        }
        for (int left = VALUES_PER_TURN; !released.get(); left--) {
            if (left == 0) {
                return true;
            }
            if (!(firstIsDelivered ? passItem() : passFirst(values))) {
                return false;
            }
        }
        return false;
    }

    /** The list waits until the subscription has begun, so whoever sees a value of it knows that nothing will be missed. */
    private boolean passFirst(Iterator<?> values) {
        if (taken == null) {
            return false;
        } else if (!values.hasNext()) {
            first = Collections.emptyIterator();
            firstIsDelivered = true;
            if (subscriber instanceof Beginning beginning) {
                beginning.onBegin();
            }
            return true;
        } else if (demand.get() == 0) {
            return false;
        }
        Object value = values.next();
        if (type.isInstance(value)) {
            pass(value);
        } else {
            fail(new IllegalArgumentException("The first call has returned a list with "
                    + (value == null ? "null" : "a " + value.getClass().getName()) + "; each element must be a "
                    + type.getName()));
        }
        return true;
    }

    private boolean passItem() {
        Item at = taken;
        Item next = at == null ? null : at.next;
        if (next == null) {
            return false;
        }
        if (next.event instanceof FeedEvent.Died) {
            if (release()) {
                over = true;
                UserCode.run("Subscriber.onComplete", subscriber, subscriber::onComplete);
            }
            return false;
        }
        Object value;
        try {
            value = reader.read(next);
        } catch (SubscriptionLostException e) {
            fail(e);
            return false;
        }
        if (value != null && demand.get() == 0) {
            return false;
        }
        taken = next;
        if (value != null) {
            pass(value);
        }
        return true;
    }

    private void pass(Object value) {
        if (demand.get() != Long.MAX_VALUE) {
            demand.decrementAndGet();
        }
        all.delivered.increment();
        subscriber.onNext(Objects.requireNonNull(type.cast(value)));
    }
}
