package io.kay.internal.link.subscriber;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.kay.internal.emit.SubscriberBudget.Backlog;

/** Gathers what waits for the subscribers of this process, with each value counted once. For one thread and one use. */
final class Backlogs {

    private final long now;
    private final List<Backlog> all;
    private final Map<Chain<?>, TreeMap<Long, Group>> chains = new LinkedHashMap<>();

    /** The subscriptions that take the same item next. */
    private record Group(Item next, List<Runnable> ends) {}

    Backlogs(long now, List<Backlog> all) {
        this.now = now;
        this.all = all;
    }

    /** Something that one subscription has for itself. */
    void addOwn(long bytes, long since, Runnable end) {
        all.add(new Backlog(bytes, now - since, end));
    }

    /** A subscription has yet to take an item, which is not empty, and all that follow it. */
    void addShared(Chain<?> chain, Item next, Runnable end) {
        chains.computeIfAbsent(chain, _ -> new TreeMap<>())
                .computeIfAbsent(next.position, _ -> new Group(next, new ArrayList<>(1))).ends.add(end);
    }

    /** A group is charged with the items up to the next group of its chain, as its end would free only those. */
    void finish() {
        chains.forEach((chain, groups) -> {
            long until = chain.last.bytes;
            for (Group group : groups.descendingMap().values()) {
                List<Runnable> ends = group.ends;
                addOwn(Math.max(0, until - group.next.bytes), group.next.arrivedAt, () -> ends.forEach(Runnable::run));
                until = group.next.bytes;
            }
        });
    }
}
