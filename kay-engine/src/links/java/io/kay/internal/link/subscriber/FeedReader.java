package io.kay.internal.link.subscriber;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.NoSuchInstanceException;
import io.kay.internal.emit.FeedEvent;
import io.kay.internal.emit.Feeds;
import io.kay.internal.emit.SubscriptionNumbers;
import io.kay.internal.guard.UserCode;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.SubscriptionLostException.Reason;

/**
 * Fetches the feed of one domain, and passes its events to the subscriptions of this process. It never waits for a
 * subscriber. Any thread; under the lock of this object, no user code runs and no domain is called.
 */
final class FeedReader {

    private final Subscribers all;
    private final FeedSource source;
    private final int domain;
    private final long number;
    private final boolean remote;

    /** By number: those whose beginning has not arrived yet, and those of them that their domain has answered. */
    private final Map<Long, Subscription<?>> opening = new LinkedHashMap<>();
    private final Set<Subscription<?>> answered = new LinkedHashSet<>();
    private final Map<Long, Chain<Subscription<?>>> instances = new LinkedHashMap<>();
    private int numbered;
    private long fetchedAt;
    private boolean ended;

    FeedReader(Subscribers all, FeedSource source, int domain, long number) {
        this.all = all;
        this.source = source;
        this.domain = domain;
        this.number = number;
        this.remote = source instanceof RemoteFeed;
    }

    int domain() {
        return domain;
    }

    FeedSource source() {
        return source;
    }

    /** Gives a subscription its number. Returns false if this feed takes no more. */
    synchronized boolean add(Subscription<?> subscription) {
        if (ended || numbered == SubscriptionNumbers.PER_FEED) {
            return false;
        }
        subscription.number = number + numbered++;
        if (subscription.joins(this)) {
            opening.put(subscription.number, subscription);
        }
        return true;
    }

    /** The domain has taken a subscription, so an event must tell of it. */
    synchronized void answered(Subscription<?> subscription) {
        if (remote && opening.containsKey(subscription.number)) {
            subscription.answeredAt = all.time.nanoTime();
            answered.add(subscription);
        }
    }

    /** One that has not begun is closed when its beginning arrives. */
    void remove(Subscription<?> subscription) {
        if (removeIfOpen(subscription)) {
            source.close(subscription.number);
        }
    }

    private synchronized boolean removeIfOpen(Subscription<?> subscription) {
        opening.remove(subscription.number);
        answered.remove(subscription);
        Chain<Subscription<?>> chain = instances.get(subscription.instance);
        if (chain == null || !chain.subscriptions.remove(subscription)) {
            return false;
        }
        if (chain.subscriptions.isEmpty()) {
            instances.remove(subscription.instance);
        }
        return true;
    }

    void start() {
        fetch(true);
        if (remote) {
            all.timers.after(Feeds.HEARTBEAT, this::review);
        }
    }

    private void fetch(boolean first) {
        synchronized (this) {
            if (ended) {
                return;
            }
            fetchedAt = all.time.nanoTime();
        }
        var _ = source.fetch(first).thenAccept(this::arrived).exceptionally(thrown -> {
            UserCode.report("A feed", this, thrown); // such as a lack of memory, which must not leave a silent gap
            end(Reason.INTERRUPTED, "The values of domain " + domain + " could not be passed on; see the log");
            return null;
        });
    }

    private void arrived(List<FeedEvent> events) {
        Effects effects = new Effects();
        synchronized (this) {
            if (ended) {
                return;
            }
            events.forEach(effects::apply);
            effects.wake();
        }
        all.deliveries.add(effects.ready);
        if (!effects.behind.isEmpty()) {
            all.laggards.watch(effects.behind);
        }
        effects.dropped.forEach(subscription -> subscription.fail(lost(Reason.TOO_SLOW, "The heap for all subscribers"
                + " is used up at domain " + domain + ", where values waited for their commit or for this process")));
        all.budget.charge(effects.bytes);
        effects.missing.forEach(subscription -> subscription
                .fail(new NoSuchInstanceException("The instance to subscribe to is dead, or never existed")));
        effects.unwanted.forEach(source::close);
        FeedEvent.Lost lost = effects.lost;
        if (lost != null) {
            end(lost.reason(), lost.message());
        } else {
            fetch(false);
        }
    }

    /** Applies the events of one response under the lock, and collects what must be done outside it. */
    private final class Effects {

        final long now = all.time.nanoTime();
        final Set<Chain<Subscription<?>>> changed = new LinkedHashSet<>();
        final List<Subscription<?>> ready = new ArrayList<>();
        final List<Subscription<?>> behind = new ArrayList<>();
        final List<Subscription<?>> dropped = new ArrayList<>();
        final List<Subscription<?>> missing = new ArrayList<>();
        final List<Long> unwanted = new ArrayList<>();
        FeedEvent.@Nullable Lost lost;
        long bytes;

        void apply(FeedEvent event) {
            switch (event) {
                case FeedEvent.Opened opened -> open(opened);
                case FeedEvent.Missing absent -> {
                    Subscription<?> subscription = opening.get(absent.subscription());
                    if (subscription != null) {
                        missing.add(subscription);
                    }
                }
                case FeedEvent.Value value -> {
                    all.received.increment();
                    append(instances.get(value.instance()), event);
                }
                case FeedEvent.Unwritten value -> append(instances.get(value.instance()), event);
                case FeedEvent.Died died -> append(instances.remove(died.instance()), event);
                case FeedEvent.Dropped of -> {
                    Chain<Subscription<?>> chain = instances.remove(of.instance());
                    if (chain != null) {
                        dropped.addAll(chain.subscriptions);
                    }
                }
                case FeedEvent.Lost end -> lost = end;
            }
        }

        private void open(FeedEvent.Opened opened) {
            Subscription<?> subscription = opening.remove(opened.subscription());
            if (subscription == null) {
                unwanted.add(opened.subscription());
                return;
            }
            answered.remove(subscription);
            Chain<Subscription<?>> chain = instances.computeIfAbsent(opened.instance(), _ -> new Chain<>());
            chain.subscriptions.add(subscription);
            subscription.instance = opened.instance();
            subscription.opened(chain);
            wake(subscription);
        }

        private void append(@Nullable Chain<Subscription<?>> chain, FeedEvent event) {
            if (chain != null) {
                Item item = chain.last;
                Item last = item.fill(event, now);
                chain.last = last;
                bytes += last.bytes - item.bytes;
                changed.add(chain);
            }
        }

        void wake() {
            for (Chain<Subscription<?>> chain : changed) {
                for (Subscription<?> subscription : chain.subscriptions) {
                    wake(subscription);
                    if (subscription.isBeyondBuffer()) {
                        behind.add(subscription);
                    }
                }
            }
        }

        private void wake(Subscription<?> subscription) {
            if (subscription.wakes()) {
                ready.add(subscription);
            }
        }
    }

    /** Ends a feed of another domain that is silent or unused, and the subscriptions that began at a former owner. */
    private void review() {
        long now = all.time.nanoTime();
        boolean timesOut = all.time.timesOut();
        List<Subscription<?>> late;
        boolean silent;
        boolean unused;
        synchronized (this) {
            if (ended) {
                return;
            }
            silent = timesOut && now - fetchedAt >= Feeds.PATIENCE.toNanos();
            late = answered.stream()
                    .takeWhile(each -> timesOut && now - each.answeredAt >= Feeds.PATIENCE.toNanos())
                    .toList();
            unused = opening.isEmpty() && instances.isEmpty();
            ended = unused;
        }
        if (unused) {
            all.forget(domain, this);
            source.leave();
        } else if (silent) {
            end(Reason.INTERRUPTED, "Domain " + domain + " has not answered for " + Feeds.PATIENCE.toSeconds() + " s");
        } else {
            late.forEach(subscription -> subscription.fail(lost(Reason.INTERRUPTED,
                    "Domain " + domain + " has moved or restarted while the subscription began")));
            all.timers.after(Feeds.HEARTBEAT, this::review);
        }
    }

    /** Ends the feed and all its subscriptions. */
    void end(Reason reason, String message) {
        List<Subscription<?>> open;
        synchronized (this) {
            if (ended) {
                return;
            }
            ended = true;
            open = new ArrayList<>(opening.values());
            instances.values().forEach(chain -> open.addAll(chain.subscriptions));
            opening.clear();
            instances.clear();
        }
        all.forget(domain, this);
        source.leave();
        open.forEach(subscription -> subscription.fail(lost(reason, message)));
    }

    private static SubscriptionLostException lost(Reason reason, String message) {
        return new SubscriptionLostException(reason, message + ". Values may be missing, so subscribe again");
    }
}
