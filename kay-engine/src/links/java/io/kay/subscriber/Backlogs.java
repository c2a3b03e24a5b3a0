package io.kay.subscriber;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.kay.emit.SubscriberBudget.Backlog;

/** Tells the budget what waits for the subscribers of this process, with each value counted once. Any thread. */
final class Backlogs {

    /** The subscriptions that take the same item next. */
    private record Group(Item next, List<Subscription<?>> subscriptions) {}

    private Backlogs() {}

    /** A group is charged with the items up to the next group of its chain, as its end would free only those. */
    static void add(List<Subscription<?>> open, long now, List<Backlog> all) {
        Map<Chain, TreeMap<Long, Group>> chains = new LinkedHashMap<>();
        for (Subscription<?> subscription : open) {
            Subscription.FirstList first = subscription.firstList();
            if (first != null && first.bytes > 0) {
                all.add(new Backlog(first.bytes, now - first.since, subscription::failForRoom));
            }
            Item next = subscription.nextItem();
            Chain chain = subscription.chain();
            if (next != null && next.next != null && chain != null) {
                chains.computeIfAbsent(chain, _ -> new TreeMap<>())
                        .computeIfAbsent(next.position, _ -> new Group(next, new ArrayList<>(1))).subscriptions
                        .add(subscription);
            }
        }
        chains.forEach((chain, groups) -> {
            long end = chain.last.bytes;
            for (Group group : groups.descendingMap().values()) {
                List<Subscription<?>> subscriptions = group.subscriptions;
                all.add(new Backlog(Math.max(0, end - group.next.bytes), now - group.next.arrivedAt,
                        () -> subscriptions.forEach(Subscription::failForRoom)));
                end = group.next.bytes;
            }
        });
    }
}
