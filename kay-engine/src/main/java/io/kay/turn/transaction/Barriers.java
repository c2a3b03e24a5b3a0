package io.kay.turn.transaction;

import java.util.ArrayDeque;
import java.util.List;

import io.kay.route.Operation;

/**
 * Lets queries and broadcasts see what was sent or answered before them, although messages may still wait at locks and
 * a decision may still be on its way. Owner only.
 */
final class Barriers {

    /** A query then reads the rows as they are, so that a long transaction or a lost domain does not stop it. */
    private static final long PATIENCE_NANOS = 1_000_000_000;
    private static final long NONE = -1;

    private final Site site;
    private final ArrayDeque<Query> queries = new ArrayDeque<>();
    /** The last entry that the broadcast at the head of the inbox waits for. */
    private long broadcastAfter = NONE;

    private record Query(Operation operation, long after, long deadline) {}

    Barriers(Site site) {
        this.site = site;
    }

    boolean isIdle() {
        return queries.isEmpty();
    }

    boolean delaysQueries() {
        return site.stored.oldest(StoredEntries.Delays.QUERIES) != Long.MAX_VALUE;
    }

    void delay(Operation query) {
        queries.add(new Query(query, site.stored.lastNumber(), site.now() + PATIENCE_NANOS));
    }

    void releaseQueries() {
        long oldest = queries.isEmpty() ? 0 : site.stored.oldest(StoredEntries.Delays.QUERIES);
        while (!queries.isEmpty()
                && (queries.element().after < oldest || site.now() - queries.element().deadline >= 0)) {
            queries.remove().operation.run();
        }
    }

    /** Whether the broadcast at the head of the inbox must stay there, as instances are being born. */
    boolean delaysBroadcast(boolean mayBlockInbox) {
        if (broadcastAfter == NONE) {
            broadcastAfter = site.stored.lastNumber();
        }
        if (!mayBlockInbox || !blocksInbox()) {
            broadcastAfter = NONE;
        }
        return broadcastAfter != NONE;
    }

    boolean blocksInbox() {
        return broadcastAfter != NONE
                && site.stored.oldest(StoredEntries.Delays.QUERIES_AND_BROADCASTS) <= broadcastAfter;
    }

    void abandon(Throwable reason, List<Runnable> abandonments) {
        queries.forEach(query -> abandonments.add(() -> query.operation.abandon(reason)));
    }
}
