package io.kay.internal.transaction;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Operation;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.StateBefore;

/** What the transactions and the queries of one domain know of each other. Any thread. */
public final class DomainQueries {

    /** For each partition, how many queries of transactions wait until its inbox has been read. */
    private final AtomicIntegerArray inInbox;
    /** The decisions that some partitions of this domain may have got, and others not yet. */
    private final Set<CompletableFuture<Boolean>> announcements = ConcurrentHashMap.newKeySet();
    /** Volatile: set while the system is assembled, read by its workers. */
    private volatile @Nullable Rows rows;
    private final ReadViews views;

    /**
     * An instance as a transaction sees it.
     *
     * @param row {@link InstanceStore#NONE} if the transaction creates it
     * @param changed relative to the row, or without one to a blank row; null if the transaction has not changed it
     */
    public record Seen(InstanceStore store, long id, int row, StateBefore.@Nullable Image changed) {}

    /** Reads instances for queries. The owner of the instance only. */
    public interface Rows {

        /** Returns the response to a plan, which may tell of a failure. */
        byte[] run(RegisteredType<?> type, byte[] plan, Seen instance);

        @Nullable
        Object value(String field, Seen instance);
    }

    DomainQueries(int partitions, TimeSource time) {
        views = new ReadViews(time);
        inInbox = new AtomicIntegerArray(partitions);
    }

    public static DomainQueries of(DomainTransactions domain) {
        return domain.router.queries;
    }

    public ReadViews views() {
        return views;
    }

    public void readBy(Rows reader) {
        rows = reader;
    }

    Rows rows() {
        return Objects.requireNonNull(rows);
    }

    /**
     * Tells a decision to those of some participants that are in this domain. The first of them may free a lock at once,
     * and the next holder must not query another before that has the decision too. The coordinator's own partition does
     * nothing meanwhile, so that takes two others.
     */
    @SuppressWarnings("UndefinedEquals") // a future equals only itself
    void announce(Site site, List<Long> participants, Note.Commit decision) {
        if (participants.size() < (participants.contains(site.address) ? 3 : 2)) {
            tell(site, participants, decision);
            return;
        }
        CompletableFuture<Boolean> told = new CompletableFuture<>();
        announcements.add(told);
        try {
            tell(site, participants, decision);
        } finally {
            announcements.remove(told);
            told.complete(true);
        }
    }

    private static void tell(Site site, List<Long> participants, Note.Commit decision) {
        for (long participant : participants) {
            if (site.isHere(participant)) {
                site.send(participant, decision);
            }
        }
    }

    /** Runs a brief action on any thread, once all decisions so far have reached their partitions in this domain. */
    public void afterAnnouncements(Runnable action) {
        if (announcements.isEmpty()) {
            action.run();
        } else {
            var _ = CompletableFuture.allOf(announcements.toArray(CompletableFuture<?>[]::new)).thenRun(action);
        }
    }

    /** Posts the marker of a query so that it waits for no lock, as its own transaction may hold that. Owner only. */
    public void postPastLocks(Mailbox partition, Operation query, Consumer<Operation> post) {
        post.accept(new PastLocks(partition.lane(), query));
        inInbox.incrementAndGet(partition.lane());
    }

    boolean needsInbox(Mailbox partition) {
        return inInbox.get(partition.lane()) > 0;
    }

    /** While it is in an inbox, the partition reads that even if many messages wait at its locks. */
    final class PastLocks implements Operation {

        private final int lane;
        private final Operation query;

        private PastLocks(int lane, Operation query) {
            this.lane = lane;
            this.query = query;
        }

        Operation leaveInbox() {
            inInbox.decrementAndGet(lane);
            return query;
        }

        @Override
        public void run() {
            leaveInbox().run();
        }

        @Override
        public void abandon(Throwable reason) {
            leaveInbox().abandon(reason);
        }

        @Override
        public boolean isQuery() {
            return true;
        }
    }
}
