package io.kay.internal.emit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.KayException;
import io.kay.internal.commit.Commits;
import io.kay.internal.door.Durability;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.OutputGate;
import io.kay.internal.emit.SubscriberBudget.Backlog;
import io.kay.internal.lifecycle.Callbacks;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.timer.Timers;
import io.kay.subscription.SubscriptionLostException.Reason;

/**
 * The subscriptions to the instances of one domain. Each process with subscribers has one <em>feed</em>, a queue of events
 * which it fetches by long polling. So a value is queued once for a process, however many listen there.
 *
 * <p>No event is sent twice. A fetch that fails therefore ends its feed, and so does one that finds a feed which it has not
 * begun, as after a move. A process that fetches no more is taken for dead.
 *
 * <p>Any thread. No user code runs under the lock of this object.
 */
public final class Feeds implements Commits.Listener, SubscriberBudget.Holder {

    /** A fetch of another domain gets its response within this time, even if there are no events. */
    public static final Duration HEARTBEAT = Duration.ofSeconds(2);

    /** A feed of another domain ends if no fetch has begun for so long. */
    public static final Duration PATIENCE = Duration.ofSeconds(10);

    private final int domain;
    private final OutputGate gate;
    private final Durability durability;
    private final Timers timers;
    private final Callbacks callbacks;
    private final TimeSource time;
    private final SubscriberBudget.Account budget;

    private final Map<Long, Feed> feeds = new LinkedHashMap<>();

    /** By instance, the numbers of the subscriptions in each feed. Changed under the lock; handlers look without it. */
    private final Map<Long, Map<Feed, Set<Long>>> instances = new ConcurrentHashMap<>();

    /** The last commit for which the gate holds a {@link Release}. */
    private long awaited = OutputGate.NO_COMMIT;
    private boolean reviewPlanned;
    private FeedEvent.@Nullable Lost stopped;

    /** Whether the store has been away for its timeout. Null if no store could let another process take over unseen. */
    private @Nullable BooleanSupplier storeIsAway;

    /**
     * A subscription, as the inspector shows it.
     *
     * @param domain that of the subscriber; on a pod, its front
     * @param present whether the instance will be told of its end
     */
    public record Subscriber(long subscription, int domain, boolean present) {}

    public Feeds(Ingress ingress, Timers timers, Callbacks callbacks, SubscriberBudget.Account budget) {
        this.domain = ingress.routing().registry().domain();
        this.gate = ingress.gate();
        this.durability = ingress.durability();
        this.time = ingress.time();
        this.timers = timers;
        this.callbacks = callbacks;
        this.budget = budget;
    }

    /** Has all subscriptions end while the store is away, as a successor may be emitting meanwhile. */
    public synchronized void endWhile(BooleanSupplier away) {
        storeIsAway = away;
    }

    // For the partitions

    public boolean hasSubscribers(long instance) {
        return instances.containsKey(instance);
    }

    /** Begins a subscription of a domain. Its first call may arrive before the first fetch of its feed. */
    public synchronized void open(long subscription, int from, long instance, @Nullable Runnable onEnd) {
        Feed feed = feed(SubscriptionNumbers.feedOf(subscription), from);
        if (feed.lost != null) {
            tell(onEnd);
            return;
        } else if (feed.subscriptions.containsKey(subscription)) {
            return; // it has begun while its message waited for a lock
        }
        feed.subscriptions.put(subscription, new Feed.Subscription(instance, onEnd));
        instances.computeIfAbsent(instance, _ -> new LinkedHashMap<>(2))
                .computeIfAbsent(feed, _ -> new LinkedHashSet<>(2))
                .add(subscription);
        add(feed, new FeedEvent.Opened(subscription, instance), OutputGate.NO_COMMIT);
        if (storeIsAway != null) {
            planReview();
        }
    }

    /** Tells a subscriber that its instance is not alive. */
    public synchronized void missing(long subscription, int from) {
        add(feed(SubscriptionNumbers.feedOf(subscription), from), new FeedEvent.Missing(subscription), awaitCommit());
    }

    /** Queues what a call that has succeeded has emitted. It leaves when the open commit is durable. */
    public void emit(long instance, FeedEvent event) {
        budget.charge(queue(instance, event));
    }

    /** Returns the bytes that it has added. */
    private synchronized long queue(long instance, FeedEvent event) {
        Map<Feed, Set<Long>> subscribed = instances.get(instance);
        if (subscribed == null) {
            return 0;
        }
        Feed.Held held = new Feed.Held(event, awaitCommit(), time.nanoTime());
        List.copyOf(subscribed.keySet()).forEach(feed -> add(feed, held));
        return held.bytes;
    }

    /** Completes the subscriptions to an instance. */
    public synchronized void died(long instance) {
        var _ = queue(instance, new FeedEvent.Died(instance));
        Map<Feed, Set<Long>> subscribed = instances.remove(instance);
        if (subscribed != null) {
            subscribed.forEach((feed, numbers) -> numbers
                    .forEach(number -> tell(Objects.requireNonNull(feed.subscriptions.remove(number)).onEnd())));
        }
    }

    private long awaitCommit() {
        long commit = durability.commitForPages();
        if (commit == Durability.UNGATED) {
            return OutputGate.NO_COMMIT;
        }
        if (commit > awaited) {
            awaited = commit;
            var _ = gate.hold(commit, new Release());
        }
        return commit;
    }

    private final class Release implements OutputGate.Output {

        @Override
        public void release() {
            synchronized (Feeds.this) {
                List.copyOf(feeds.values()).forEach(Feeds.this::respondIfDue);
            }
        }

        @Override
        public void fail(KayException reason) {
            // Commits have ended, which this object hears as their listener.
        }
    }

    private void add(Feed feed, FeedEvent event, long commit) {
        add(feed, new Feed.Held(event, commit, time.nanoTime()));
    }

    private void add(Feed feed, Feed.Held held) {
        if (feed.lost == null) {
            feed.add(held);
            respondIfDue(feed);
        }
    }

    @Override
    public synchronized void addBacklogs(List<Backlog> all) {
        long now = time.nanoTime();
        for (Feed feed : feeds.values()) {
            feed.byInstance()
                    .forEach((instance, waiting) -> all
                            .add(new Backlog(waiting.bytes, now - waiting.since, () -> drop(feed, instance))));
        }
    }

    /** The feed goes on, so an instance that floods it ends only its own subscriptions. */
    private synchronized void drop(Feed feed, long instance) {
        List.copyOf(instances.getOrDefault(instance, Map.of()).getOrDefault(feed, Set.of()))
                .forEach(number -> close(feed, number));
        feed.drop(instance);
        respond(feed);
    }

    private Feed feed(long number, int from) {
        Feed feed = feeds.get(number);
        if (feed == null) {
            feed = new Feed(from, time.nanoTime());
            feed.lost = stopped;
            feeds.put(number, feed);
            planReview();
        }
        return feed;
    }

    // For the subscribers

    /**
     * Waits for the next events of a feed. The result completes on a thread for callbacks, and never fails.
     *
     * @param first whether the subscribers have not fetched from this feed before
     */
    public synchronized CompletableFuture<List<FeedEvent>> fetch(long number, int from, boolean first) {
        Feed feed = feed(number, from);
        CompletableFuture<List<FeedEvent>> fetch = new CompletableFuture<>();
        if (first == feed.known || feed.fetch != null) {
            callbacks.complete(fetch, List.of(new FeedEvent.Lost(Reason.INTERRUPTED, "Domain " + domain
                    + " has moved or restarted, or has not heard from this process for " + PATIENCE.toSeconds()
                    + " s")));
            lose(feed, new FeedEvent.Lost(Reason.INTERRUPTED, "Domain " + domain + " has ended the subscription"));
            return fetch;
        }
        feed.known = true;
        feed.seenAt = time.nanoTime();
        feed.fetch = fetch;
        respondIfDue(feed);
        return fetch;
    }

    private void respondIfDue(Feed feed) {
        if (feed.hasDue(gate)) {
            respond(feed);
        }
    }

    /** The events are taken only when the thread runs, so that one response has all that a turn or a commit brings. */
    private void respond(Feed feed) {
        CompletableFuture<List<FeedEvent>> fetch = feed.fetch;
        if (fetch != null && !feed.responding) {
            feed.responding = true;
            callbacks.run(() -> fetch.complete(take(feed)));
        }
    }

    private synchronized List<FeedEvent> take(Feed feed) {
        feed.fetch = null;
        feed.responding = false;
        if (feed.lost != null) {
            feeds.values().remove(feed);
        }
        return feed.takeDue(gate);
    }

    /** Ends a subscription, if it is open. */
    public synchronized void close(long subscription) {
        Feed feed = feeds.get(SubscriptionNumbers.feedOf(subscription));
        if (feed != null) {
            close(feed, subscription);
        }
    }

    private void close(Feed feed, long number) {
        Feed.Subscription closed = feed.subscriptions.remove(number);
        if (closed == null) {
            return;
        }
        Map<Feed, Set<Long>> subscribed = Objects.requireNonNull(instances.get(closed.instance()));
        Set<Long> numbers = Objects.requireNonNull(subscribed.get(feed));
        numbers.remove(number);
        if (numbers.isEmpty()) {
            subscribed.remove(feed);
        }
        if (subscribed.isEmpty()) {
            instances.remove(closed.instance());
        }
        tell(closed.onEnd());
    }

    /** Ends a feed that its subscribers have given up. */
    public synchronized void leave(long number) {
        Feed feed = feeds.get(number);
        if (feed != null) {
            lose(feed, new FeedEvent.Lost(Reason.INTERRUPTED, "The subscribers have left domain " + domain));
        }
    }

    private void lose(Feed feed, FeedEvent.Lost why) {
        if (feed.lost == null) {
            feed.lost = why;
            List.copyOf(feed.subscriptions.keySet()).forEach(number -> close(feed, number));
            respond(feed);
            planReview();
        }
    }

    /** After a stop, the next start tells the instances. */
    private void tell(@Nullable Runnable onEnd) {
        if (onEnd != null && stopped == null) {
            onEnd.run();
        }
    }

    private void planReview() {
        if (!reviewPlanned) {
            reviewPlanned = true;
            timers.after(HEARTBEAT, this::review);
        }
    }

    /** A feed to the domain's own subscribers needs no heartbeat, as both ends die together. */
    private synchronized void review() {
        reviewPlanned = false;
        reviewStore();
        long now = time.nanoTime();
        for (Feed feed : List.copyOf(feeds.values())) {
            if (feed.domain == domain && feed.known && (feed.lost == null || feed.fetch != null)) {
                continue;
            }
            respond(feed);
            if (feed.fetch == null && now - feed.seenAt >= PATIENCE.toNanos() && time.timesOut()) {
                lose(feed, new FeedEvent.Lost(Reason.INTERRUPTED, "Domain " + domain + " has ended the subscription"));
                feeds.values().remove(feed);
            } else {
                planReview();
            }
        }
    }

    private void reviewStore() {
        if (storeIsAway == null || instances.isEmpty()) {
            return;
        }
        if (storeIsAway.getAsBoolean()) {
            FeedEvent.Lost why = new FeedEvent.Lost(Reason.INTERRUPTED,
                    "Domain " + domain + " does not reach its database, so another process may have taken it over");
            List.copyOf(feeds.values()).forEach(feed -> lose(feed, why));
        }
        planReview();
    }

    /** Ends all feeds, as the domain will emit nothing more. */
    public synchronized void stop() {
        if (stopped == null) {
            FeedEvent.Lost why =
                    new FeedEvent.Lost(Reason.INTERRUPTED,
                            "Domain " + domain + " has stopped, moves or was taken over");
            stopped = why;
            List.copyOf(feeds.values()).forEach(feed -> lose(feed, why));
        }
    }

    @Override
    public void durable(long commit) {
        // The gate tells of the commits that matter.
    }

    @Override
    public void ended(RuntimeException reason) {
        stop();
    }

    /** The subscriptions to an instance. */
    public synchronized List<Subscriber> subscribersOf(long instance) {
        List<Subscriber> all = new ArrayList<>();
        instances.getOrDefault(instance, Map.of()).forEach((feed, numbers) -> {
            for (long number : numbers) {
                all.add(new Subscriber(SubscriptionNumbers.shown(number), feed.domain,
                        Objects.requireNonNull(feed.subscriptions.get(number)).onEnd() != null));
            }
        });
        return all;
    }
}
