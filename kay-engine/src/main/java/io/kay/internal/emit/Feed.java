package io.kay.internal.emit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.internal.door.OutputGate;

/** The events of one domain for one process with subscribers, until that fetches them. Under the lock of {@link Feeds}. */
final class Feed {

    /** A response is filled up to this size, so that it holds up no other call on its link. */
    private static final int RESPONSE_BYTES = 1 << 20;

    /** @param onEnd runs when it ends while its instance's domain goes on; it must not block */
    record Subscription(long instance, @Nullable Runnable onEnd) {}

    /** An event, which the feeds of several processes may share. */
    static final class Held {

        private final FeedEvent event;
        final long bytes;
        private final long commit;
        private final long since;
        private int feeds;

        Held(FeedEvent event, long commit, long now) {
            this.event = event;
            this.bytes = event.bytes();
            this.commit = commit;
            this.since = now;
        }
    }

    /** The events of one instance: when the oldest came, and their heap. */
    static final class Waiting {

        final long since;
        long bytes;

        private Waiting(long since) {
            this.since = since;
        }
    }

    /** That of the subscribers, which on a pod is its front. */
    final int domain;
    final Map<Long, Subscription> subscriptions = new LinkedHashMap<>();

    /** Whether its subscribers have fetched from this start of the domain. If not, they know nothing of it yet. */
    boolean known;

    /** When it was made, or the last fetch began. */
    long seenAt;
    @Nullable CompletableFuture<List<FeedEvent>> fetch;
    boolean responding;
    FeedEvent.@Nullable Lost lost;

    private final ArrayDeque<Held> events = new ArrayDeque<>();
    private final Set<Long> dropped = new LinkedHashSet<>();

    Feed(int domain, long now) {
        this.domain = domain;
        this.seenAt = now;
    }

    void add(Held held) {
        purge();
        events.add(held);
        held.feeds++;
    }

    /** What waits of each instance. The feeds that share an event are charged with equal parts of it. */
    Map<Long, Waiting> byInstance() {
        purge();
        Map<Long, Waiting> all = new LinkedHashMap<>();
        for (Held held : events) {
            if (held.event instanceof FeedEvent.OfInstance event) {
                all.computeIfAbsent(event.instance(), _ -> new Waiting(held.since)).bytes += held.bytes / held.feeds;
            }
        }
        return all;
    }

    /** Puts the notice of a loss in the place of all that an instance has emitted. */
    void drop(long instance) {
        dropped.add(instance);
    }

    /** Precedes each use of the queue. One pass removes the events of all instances that were dropped together. */
    private void purge() {
        if (dropped.isEmpty()) {
            return;
        }
        for (int left = events.size(); left > 0; left--) {
            Held held = events.remove();
            if (held.event instanceof FeedEvent.OfInstance event && dropped.contains(event.instance())) {
                held.feeds--;
            } else {
                events.add(held);
            }
        }
        dropped.forEach(instance -> events.add(new Held(new FeedEvent.Dropped(instance), OutputGate.NO_COMMIT, 0)));
        dropped.clear();
    }

    boolean hasDue(OutputGate gate) {
        purge();
        return lost != null || isFirstDurable(gate);
    }

    private boolean isFirstDurable(OutputGate gate) {
        Held first = events.peek();
        return first != null && (first.commit == OutputGate.NO_COMMIT || gate.passes(first.commit));
    }

    /** Takes the oldest events whose commits are durable. */
    List<FeedEvent> takeDue(OutputGate gate) {
        purge();
        List<FeedEvent> due = new ArrayList<>();
        for (long bytes = 0; bytes < RESPONSE_BYTES && isFirstDurable(gate);) {
            Held held = events.remove();
            held.feeds--;
            due.add(held.event);
            bytes += held.bytes;
        }
        if (lost != null) {
            due.add(lost);
        }
        return due;
    }
}
