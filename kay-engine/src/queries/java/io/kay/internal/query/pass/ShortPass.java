package io.kay.internal.query.pass;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.internal.door.OutputGate;
import io.kay.internal.guard.UserCode;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.query.access.AccessPath;
import io.kay.internal.query.filter.Filter;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.query.result.Cutoffs;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.Sink;
import io.kay.internal.query.result.TopSink;
import io.kay.internal.transaction.EarlierRows;
import io.kay.internal.turn.run.Partition;

/**
 * Runs a plan that reads few rows in all domains of this process, at a fraction of the cost of a {@link Pass} in each: all
 * partitions read theirs at the same time, each in one step of its {@link ShortPassQueue}. It sees what passes would see.
 *
 * <p>An ordered list of large rows takes two steps: it merges the keys of all partitions, and then returns for the fields
 * of the first rows. Each of these must still match and have the same keys, or the pass gives up. So the result is as if
 * those rows had been read only in the second step, and all others in the first.
 *
 * <p>A list that follows an index reads no row beyond the place where it has {@linkplain Cutoffs ended before}. If that
 * leaves too few, the pass gives up too.
 *
 * <p>It knows only the usual case. If a partition has many candidates, a panic, an index that is behind or any failure,
 * it gives up, and the query makes passes instead. Any thread, unless a method says otherwise.
 */
public final class ShortPass {

    /** Of one partition. */
    public static final int MOST_ROWS = 64;
    /** With fewer, too few rows are displaced to pay for a second step. */
    private static final int FEWEST_PARTITIONS_TO_DEFER = 8;

    private final DomainRows asker;
    private final Plan plan;
    private final AccessPath access;
    private final Sight sight;
    private final Attempt attempt;
    private final boolean defers;
    /** As {@link Cutoffs#listOf}, if the plan follows an index. */
    private final int list;
    private final long cutoff;
    private final List<Visit> visits = new ArrayList<>();
    private final CompletableFuture<Optional<Partial>> result;
    /** Made beforehand, as the heap may be full when it gives up. */
    private final Runnable retreat;

    // Guarded by this.
    /** Those that no worker is using. There are only as many as have read at the same time. */
    private final List<ShortReader> readers = new ArrayList<>();
    private int unread;
    /** The rows that the second step has yet to read. */
    private final Map<ShortPassQueue, List<TopSink.Deferred>> deferred = new HashMap<>();
    /** Whether the second step has begun. Volatile: also read without the lock. */
    private volatile boolean returning;
    /** Whether too few rows lay within the cutoff. Volatile: also read without the lock. */
    private volatile boolean cutShort;
    /** Whether passes would fail too, for want of a read view. Volatile: set before it gives up, on any worker. */
    private volatile boolean overtaken;
    /** Whether it has given up or failed. Volatile: also read without the lock, to save work. */
    private volatile boolean over;
    /** Volatile: set by a worker, read by the clock for the message of the timeout. */
    private volatile boolean undecided;

    /**
     * Runs nothing yet.
     *
     * @param hopeful whether it may defer rows and use a cutoff, both of which fail if the first rows change
     */
    public ShortPass(DomainRows asker, List<DomainRows> domains, Plan plan, AccessPath access, Sight sight,
            Attempt attempt,
            boolean hopeful) {
        this.asker = asker;
        this.plan = plan;
        this.access = access;
        this.sight = sight;
        this.attempt = attempt;
        domains.forEach(domain -> visits.add(new Visit(domain)));
        this.defers = hopeful && access.first() != null && plan.limit() <= ShortReader.MOST_TESTED
                && domains.size() * asker.queues().size() >= FEWEST_PARTITIONS_TO_DEFER;
        this.list = access.first() == null ? 0 : Cutoffs.listOf(plan);
        this.cutoff = hopeful && access.first() != null ? asker.cutoffs().of(list) : Cutoffs.NONE;
        readers.add(newReader()); // a wrong condition fails also without candidates
        this.result = asker.host().shortResult(asker.type(), plan.scope().timeout(), this::missing);
        this.retreat = () -> {
            var _ = overtaken ? result.completeExceptionally(Shortage.ofView()) : result.complete(Optional.empty());
        };
    }

    /** Whether a plan is likely to read few rows of so many partitions. */
    public static boolean suits(Plan plan, AccessPath access, int partitions) {
        return plan.kind() != Plan.Kind.WALK && !plan.scope().inspecting()
                && access.route().named() <= MOST_ROWS * partitions
                && (access.lookup() != null || access.first() != null);
    }

    private ShortReader newReader() {
        Filters filters = asker.filters();
        Filter filter = filters.of(plan.scope().where());
        Sink sink = access.first() == null ? Sink.of(filters, plan, attempt.account())
                : new TopSink(filters, plan, attempt.account(), defers, cutoff);
        return new ShortReader(filter, sink, access, asker.host().time);
    }

    /** Whether it gave up in the second step or at its cutoff, so that a pass with neither may well succeed. */
    public boolean wasTooHopeful() {
        return returning || cutShort;
    }

    private String missing() {
        if (undecided) {
            return QueryHost.UNDECIDED;
        }
        return unreadDomain().map(late -> late.host().results.diagnosis().of(late.type().mailboxes()))
                .orElseGet(() -> asker.host().ingress.gate().storeFailure().orElse("It waits for a commit"));
    }

    private synchronized Optional<DomainRows> unreadDomain() {
        return visits.stream().filter(visit -> visit.partitionsLeft > 0).map(visit -> visit.domain).findFirst();
    }

    /** The result is empty if it has given up. */
    public CompletableFuture<Optional<Partial>> start() {
        synchronized (this) {
            unread = visits.size();
        }
        UserCode.whenDone(result, (_, _) -> end());
        attempt.include(result);
        visits.forEach(visit -> visit.domain.host().begin(plan.scope(), sight, visit::start));
        return result;
    }

    private synchronized @Nullable ShortReader takeReader() {
        return readers.isEmpty() ? null : readers.removeLast();
    }

    private synchronized void putBack(ShortReader reader) {
        if (over) {
            reader.sink.heap.clear();
        } else {
            readers.add(reader);
        }
    }

    /** Begins the second step, and returns false if none is needed. */
    private boolean returnForDeferred() {
        Map<ShortPassQueue, Visit> next = new LinkedHashMap<>();
        synchronized (this) {
            if (!defers || returning || over) {
                return false;
            }
            for (TopSink.Deferred row : ((TopSink) mergeReaders().sink).deferred()) {
                Visit visit = visitOf(Id.domain(row.id()));
                ShortPassQueue queue = visit.domain.queueOf(row.id());
                deferred.computeIfAbsent(queue, _ -> new ArrayList<>()).add(row);
                next.put(queue, visit);
            }
            for (Visit visit : next.values()) {
                if (visit.partitionsLeft++ == 0) {
                    unread++;
                }
            }
            returning = unread > 0;
        }
        next.forEach((queue, visit) -> visit.enqueue(List.of(queue)));
        return !next.isEmpty();
    }

    private Visit visitOf(int domain) {
        for (Visit visit : visits) {
            if (visit.domain.number() == domain) {
                return visit;
            }
        }
        throw new IllegalStateException("A row of domain " + domain + " was found without a visit there");
    }

    private synchronized List<TopSink.Deferred> takeDeferred(ShortPassQueue queue) {
        return Objects.requireNonNullElse(deferred.remove(queue), List.of());
    }

    /** Each domain lets the result leave when what was read there is durable. */
    private void finish() {
        AtomicInteger closed = new AtomicInteger(visits.size());
        for (Visit visit : visits) {
            UserCode.whenDone(visit.clearance(),
                    (_, failure) -> {
                        if (failure != null) {
                            offWorker(() -> visit.abandon(failure));
                        } else if (closed.decrementAndGet() == 0) {
                            offWorker(() -> UserCode.complete(result, UserCode.call(this::merge)));
                        }
                    });
        }
    }

    private synchronized Optional<Partial> merge() {
        if (over) {
            return Optional.empty();
        }
        ShortReader all = mergeReaders();
        if (access.first() != null && !asker.cutoffs().confirm(list, cutoff, ((TopSink) all.sink).lastRank())) {
            cutShort = true;
            end();
            return Optional.empty();
        }
        readers.clear();
        return Optional.of(new Partial(all.matches, all.sink, AnswerPage.END));
    }

    /** Leaves one reader, which has what all have found. */
    private synchronized ShortReader mergeReaders() {
        ShortReader all = readers.getFirst();
        while (readers.size() > 1) {
            all.matches += readers.getLast().matches;
            all.sink.absorb(readers.removeLast().sink);
        }
        return all;
    }

    /** Never throws. */
    private void giveUp() {
        if (end()) {
            offWorker(retreat);
        }
    }

    /** A queue that waits behind a slow handler must not keep its rows. Returns whether this call is the first. */
    private synchronized boolean end() {
        while (!readers.isEmpty()) {
            readers.removeLast().sink.heap.clear();
        }
        deferred.clear();
        boolean first = !over;
        over = true;
        return first;
    }

    /** The continuations of the result may take long. */
    private void offWorker(Runnable completion) {
        try {
            if (!attempt.joiner.offer(completion)) {
                asker.host().callbacks.run(completion);
            }
        } catch (OutOfMemoryError _) {
            // Others have filled the heap. The timeout ends the pass.
        }
    }

    /** Its work in one domain. */
    final class Visit {

        private final DomainRows domain;
        private final List<ShortPassQueue> queues;
        // Guarded by the pass, until all partitions are read.
        private int partitionsLeft;
        private long commit = OutputGate.NO_COMMIT;

        private Visit(DomainRows domain) {
            this.domain = domain;
            this.queues = domain.queuesOn(access.route());
            this.partitionsLeft = queues.size();
        }

        private void start() {
            QueryHost host = domain.host();
            if (queues.isEmpty() || host.panics.reasonNowOrLater(host.registry.here(domain.type().type()).bits(),
                    result, _ -> giveUp()) != null) {
                giveUp();
            } else if (!over) {
                enqueue(queues);
            }
        }

        private void enqueue(List<ShortPassQueue> where) {
            domain.host().expectShortPass();
            for (ShortPassQueue queue : where) {
                queue.add(this);
            }
            if (!domain.host().isRunning()) { // it may have abandoned its tasks already
                giveUp();
            }
        }

        /** Whether it comes for the second step, and so has waited for the earlier messages already. */
        boolean isReturning() {
            return returning;
        }

        private CompletableFuture<Boolean> clearance() {
            return plan.scope().isCommittedLaterIn(domain.number()) || !sight.reads()
                    ? CompletableFuture.completedFuture(true)
                    : domain.host().results.clearance(commit, plan.scope().staleness(),
                            attempt.confirmations.of(domain.host()));
        }

        ShortPassQueue.Wait kindOfWait() {
            return sight.readsView() ? ShortPassQueue.Wait.FOR_DECISIONS
                    : plan.scope().transaction() != null ? ShortPassQueue.Wait.OF_TRANSACTION
                            : ShortPassQueue.Wait.FOR_ALL;
        }

        /** As {@link io.kay.internal.route.Operation#needsDecisions}. */
        boolean needsDecisions(Partition partition) {
            if (over || !access.route().meetsWriter(partition)) {
                return false;
            }
            undecided = true;
            return true;
        }

        /** Reads a partition that has handled all earlier messages. Its owner only. */
        void read(Partition partition) {
            if (over) {
                return;
            }
            try {
                if (readByAnyReader(partition)) {
                    partition.turn().completions().afterTurn(() -> leave(partition));
                    return;
                }
            } catch (Throwable thrown) { // any of them: a query must not panic the system
                if (thrown instanceof Shortage lack && lack.kind == Shortage.Kind.OF_VIEW) {
                    overtaken = true;
                }
                // The pass will meet any other again, and knows what to do.
            }
            giveUp();
        }

        private boolean readByAnyReader(Partition partition) {
            EarlierRows earlier = sight.enter(domain.host(), partition);
            ShortReader idle = takeReader();
            ShortReader reader = idle != null ? idle : newReader();
            try {
                int index = partition.mailbox().index();
                return returning ? reader.complete(partition, takeDeferred(domain.queues().get(index)), earlier)
                        : reader.read(partition,
                                access.route().namedIn(domain.number(), index, domain.queues().size()),
                                earlier);
            } finally {
                putBack(reader);
            }
        }

        /** After the turn, when the partition knows the commit that has its changes. */
        private void leave(Partition partition) {
            synchronized (ShortPass.this) {
                commit = Math.max(commit, partition.turn().watermark().commit());
                if (--partitionsLeft > 0 || --unread > 0 || over) {
                    return;
                }
            }
            try {
                if (!returnForDeferred()) {
                    finish();
                }
            } catch (RuntimeException | OutOfMemoryError _) { // a query must not panic the system
                giveUp();
            }
        }

        /** The domain has stopped, or cannot commit. One that has moved is then asked where it runs. */
        void abandon(Throwable reason) {
            Throwable told = domain.failureFor(asker, reason);
            if (told instanceof DomainCallException) {
                giveUp();
            } else {
                result.completeExceptionally(told);
            }
        }
    }
}
