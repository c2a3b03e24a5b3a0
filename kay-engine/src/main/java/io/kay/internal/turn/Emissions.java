package io.kay.internal.turn;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.emit.EmittedClass;
import io.kay.internal.emit.FeedEvent;
import io.kay.internal.emit.Feeds;
import io.kay.internal.emit.SubscriptionNumbers;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.KeyedRows;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.RegisteredType;
import io.kay.message.Block;

/**
 * Passes what the handlers of one partition emit to the domain's {@link Feeds}, and the beginnings of subscriptions in
 * order with it. Owner only.
 */
public final class Emissions {

    private final RegisteredType<?> type;
    private final InstanceStore store;
    private final Supplier<Runner> runner;
    private final Feeds feeds;
    private final int domain;

    /** What is to happen at the end of each subscription whose first call is being kept. */
    private final Map<Long, Runnable> onEnd = new HashMap<>();

    /** By key, the subscriptions that wait for its lock, each with the domain of its subscriber. */
    private final Map<ByteBuffer, Map<Long, Integer>> atLocks = new HashMap<>();

    /** Whether any instance has ever had a subscriber. */
    private boolean used;
    private boolean holdsEffects;
    private LongConsumer onWatched = _ -> {};

    Emissions(RegisteredType<?> type, InstanceStore store, Supplier<Runner> runner, Feeds feeds, int domain) {
        this.type = type;
        this.store = store;
        this.runner = runner;
        this.feeds = feeds;
        this.domain = domain;
    }

    /** From now on, the effects of a handler may be held while other work runs, as those of a callee are. */
    public void holdEffects() {
        holdsEffects = true;
    }

    /** Copies a value of the running handler. Returns what must run if its call is kept; null if nobody listens. */
    public @Nullable Runnable prepare(long instance, Object value) {
        if (holdsEffects) {
            return prepareHeld(instance, value);
        }
        EmittedClass emitted = classOf(value);
        if (!used || (!feeds.hasSubscribers(instance) && atLocks.isEmpty())) {
            return null;
        }
        FeedEvent event = emitted.write(instance, value);
        return () -> {
            openAtLock(instance);
            feeds.emit(instance, event);
        };
    }

    /**
     * As {@link #prepare}, for a call that is kept only when its transaction commits. A subscription may begin before
     * that, and its client may read the state without the change, so it must get the value.
     *
     * <p>A value that cannot change is copied only if somebody listens by then. Any other is copied at once, unless the
     * partition has never had a subscriber. If its first one then comes in between, that one is told of the loss.
     */
    public Runnable prepareHeld(long instance, Object value) {
        EmittedClass emitted = classOf(value);
        FeedEvent copy = EmittedClass.isImmutable(value.getClass()) ? null
                : used ? emitted.write(instance, value)
                        : new FeedEvent.Unwritten(instance, emitted,
                                "an open transaction had emitted it before anybody listened; subscribe again");
        return () -> {
            openAtLock(instance);
            if (used && feeds.hasSubscribers(instance)) {
                feeds.emit(instance, copy != null ? copy : emitted.write(instance, value));
            }
        };
    }

    private EmittedClass classOf(Object value) {
        if (!type.undoes()) {
            throw new IllegalStateException(type.needsUndo("emits a value"));
        }
        return EmittedClass.of(Objects.requireNonNull(value, "An emitted value must not be null").getClass());
    }

    /**
     * Notes a message that waits for a lock, or with false that it waits no longer. If it begins a subscription by key
     * without a first call, queries can overtake it. So that subscription must get what the lock's holder emits.
     */
    public void waitsAtLock(Block block, int offset, boolean waits) {
        if (Envelope.kind(block, offset) != Envelope.FIND_OR_SPAWN || !SubscriptionNumbers
                .isOfSubscription(Envelope.asker(block, offset), Envelope.number(block, offset))) {
            return;
        }
        ByteBuffer key = ByteBuffer.wrap(KeySuffix.key(block.bytes(), offset + Envelope.length(block, offset)));
        long subscription = Envelope.number(block, offset);
        if (waits) {
            use();
            atLocks.computeIfAbsent(key, _ -> new LinkedHashMap<>())
                    .put(subscription, domainOf(Envelope.asker(block, offset)));
        } else {
            atLocks.computeIfPresent(key, (_, all) -> all.remove(subscription) != null && all.isEmpty() ? null : all);
        }
    }

    public boolean hasSubscriptionsAtLocks() {
        return !atLocks.isEmpty();
    }

    /** Begins the subscriptions that wait at the lock of an instance's key. */
    private void openAtLock(long instance) {
        KeyedRows keys = store.keys();
        int row = atLocks.isEmpty() ? InstanceStore.NONE : store.find(instance);
        Map<Long, Integer> waiting =
                keys == null || row == InstanceStore.NONE ? null : atLocks.remove(ByteBuffer.wrap(keys.key(row)));
        if (waiting != null) {
            waiting.forEach((subscription, from) -> open(subscription, from, instance));
        }
    }

    private int domainOf(int asker) {
        return Envelope.isAway(asker) ? Envelope.domain(asker) : domain;
    }

    /** Begins the subscription of an ask, once the running call is kept. */
    void openWhenKept(int asker, long subscription, long instance) {
        int from = domainOf(asker);
        runner.get().call().whenKept(() -> open(subscription, from, instance));
    }

    /** Begins a subscription without a first call. Between two handlers. */
    public void openIfAlive(long subscription, int from, long instance) {
        if (store.find(instance) == InstanceStore.NONE) {
            feeds.missing(subscription, from);
        } else {
            open(subscription, from, instance);
        }
    }

    private void open(long subscription, int from, long instance) {
        use();
        feeds.open(subscription, from, instance, onEnd.remove(subscription));
        watched(instance);
    }

    /** Names who is told of each instance that somebody watches. Before the first turn. */
    public void onWatched(LongConsumer listener) {
        onWatched = listener;
    }

    /** An instance has got a subscriber, or its answers are being watched. */
    public void watched(long instance) {
        onWatched.accept(instance);
    }

    public boolean hasSubscribers(long instance) {
        return feeds.hasSubscribers(instance);
    }

    private void use() {
        if (!used) {
            used = true;
            store.beforeRemoval(this::dies);
        }
    }

    /** A row is removed before the effects of its last call happen, so the end must wait for them. */
    private void dies(int row) {
        long instance = store.id(row);
        openAtLock(instance);
        if (feeds.hasSubscribers(instance)) {
            runner.get().completions().afterTurn(() -> feeds.died(instance));
        }
    }

    /** Has an action run, on any thread, at the end of a subscription that is about to begin. False if it has one. */
    public boolean onEnd(long subscription, Runnable action) {
        return onEnd.putIfAbsent(subscription, action) == null;
    }

    /** The subscriptions to an instance. Any thread. */
    public List<Feeds.Subscriber> subscribersOf(long instance) {
        return feeds.subscribersOf(instance);
    }
}
