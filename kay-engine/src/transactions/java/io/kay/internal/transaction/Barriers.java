package io.kay.internal.transaction;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

import io.kay.internal.route.Operation;

/**
 * Lets queries and broadcasts see what was sent or answered before them, although messages may still wait at locks and
 * a decision may still be on its way. A query waits a second for the messages, or within a transaction not at all.
 * Then it waits for the decisions until its own timeout, as their transactions may have been answered. Owner only.
 */
public final class Barriers {

    /** A query then overtakes the messages at locks, so that a long transaction does not stop it. */
    private static final long PATIENCE_NANOS = 1_000_000_000;
    private static final long REVIEW_NANOS = 50_000_000;
    private static final long NONE = -1;

    private final Site site;
    private final ArrayDeque<Query> queries = new ArrayDeque<>();
    /** Those that wait only for decisions. */
    private final PriorityQueue<Query> undecided = new PriorityQueue<>(Comparator.comparingLong(Query::after));
    private long reviewed;
    /** The last entry that the broadcast at the head of the inbox waits for. */
    private long broadcastAfter = NONE;

    private record Query(Operation operation, long after, long deadline) {}

    public Barriers(Site site) {
        this.site = site;
    }

    public boolean isIdle() {
        return queries.isEmpty() && undecided.isEmpty();
    }

    public boolean delaysQueries() {
        return site.stored.oldest(StoredEntries.Delays.QUERIES) != Long.MAX_VALUE;
    }

    public void delay(Operation query) {
        long deadline = site.now() + PATIENCE_NANOS;
        if (query instanceof DomainQueries.PastLocks ofTransaction) {
            undecided.add(new Query(ofTransaction.leaveInbox(), site.stored.lastNumber(), deadline));
        } else if (query.hasWaitedForMessages()) {
            undecided.add(new Query(query, site.stored.lastNumber(), deadline));
        } else {
            queries.add(new Query(query, site.stored.lastNumber(), deadline));
        }
    }

    public void releaseQueries() {
        long oldest = queries.isEmpty() ? 0 : site.stored.oldest(StoredEntries.Delays.QUERIES);
        while (!queries.isEmpty()
                && (queries.element().after < oldest || site.now() - queries.element().deadline >= 0)) {
            Query query = queries.remove();
            if (query.after < site.stored.oldestUninstalled()) {
                query.operation.run();
            } else {
                undecided.add(query);
            }
        }
        while (!undecided.isEmpty() && undecided.element().after < site.stored.oldestUninstalled()) {
            undecided.remove().operation.run();
        }
        if (!undecided.isEmpty() && Math.abs(site.now() - reviewed) >= REVIEW_NANOS) {
            review();
        }
    }

    /** A lost domain decides nothing for long. That must neither stop queries of other instances nor fill the heap. */
    private void review() {
        reviewed = site.now();
        List<Query> waiting = List.copyOf(undecided);
        undecided.clear();
        for (Query query : waiting) {
            if (site.now() - query.deadline < 0 || query.operation.needsDecisions()) {
                undecided.add(query);
            } else {
                query.operation.run();
            }
        }
    }

    /** Whether the broadcast at the head of the inbox must stay there, as instances are being born. */
    public boolean delaysBroadcast(boolean mayBlockInbox) {
        if (broadcastAfter == NONE) {
            broadcastAfter = site.stored.lastNumber();
        }
        if (!mayBlockInbox || !blocksInbox()) {
            broadcastAfter = NONE;
        }
        return broadcastAfter != NONE;
    }

    public boolean blocksInbox() {
        return broadcastAfter != NONE
                && site.stored.oldest(StoredEntries.Delays.QUERIES_AND_BROADCASTS) <= broadcastAfter;
    }

    public void abandon(Throwable reason, List<Runnable> abandonments) {
        Stream.concat(queries.stream(), undecided.stream())
                .forEach(query -> abandonments.add(() -> query.operation.abandon(reason)));
    }
}
