package io.kay.internal.query.pass;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.kay.PanickedException;
import io.kay.internal.door.OutputGate;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.DutyCycle;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.memory.SlotCursor;
import io.kay.internal.query.access.AccessPath;
import io.kay.internal.query.access.FirstRows;
import io.kay.internal.query.access.Lookup;
import io.kay.internal.query.access.Route;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Filter;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.result.BatchSink;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.TopSink;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Operation;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.transaction.EarlierRows;
import io.kay.internal.turn.run.Partition;

/**
 * Runs a plan over the partitions of this domain.
 *
 * <p>First a marker goes through each inbox, so that earlier messages are handled. Then one reader for each worker
 * takes partition after partition. It reads in slices, one in each turn, and ends one early when a message waits. The
 * result leaves when the commits of all that was read are durable. A plan that inspects needs no markers and no commits.
 *
 * <p>If the condition has a {@link Lookup}, each partition decides for itself whether to read its candidates or all rows.
 *
 * @param <S> the sink of one reader
 * @param <R> the result
 */
final class Pass<S extends BatchSink, R> {

    /** A slice for which nobody waits. */
    private static final long SLICE_NANOS = 20_000;
    private static final long LONGEST_SLICE_NANOS = 1_000_000;
    /** A slice that a pause follows, in a job with a duty cycle. */
    private static final long PACED_SLICE_NANOS = 250_000;
    /** Between long turns, all slices together take up to this fraction of a turn. Else they would starve. */
    private static final int SHARE = 4;
    /** Ends a slice in a simulation too, where no time passes. No batch is faster. */
    private static final long BATCH_NANOS = 250;
    private static final int FIRST_BATCH = 32;
    /** After so many turns in which the indexes of a partition have not caught up with its writes, it is scanned. */
    private static final int MOST_WAITS = 32;
    private static final Duration START_POLL = Duration.ofMillis(20);

    private final QueryHost host;
    private final RegisteredType<?> type;
    private final Filters filters;
    private final Plan plan;
    private final Attempt attempt;
    private final PassJob<S, R> job;
    private final @Nullable List<Long> ids;
    private final Map<Partition, List<Long>> idsByPartition = new HashMap<>();
    private final AccessPath access;
    private final Sight sight;
    private final SlotCursor from;
    private final List<Partition> partitions;
    private final List<Reader> readers = new ArrayList<>();
    private final CompletableFuture<R> result;

    // Volatile updates. Whoever counts the last partition as finished sees what all readers wrote.
    private final AtomicInteger marked = new AtomicInteger();
    private final AtomicInteger taken = new AtomicInteger();
    private final AtomicInteger finished = new AtomicInteger();
    private final AtomicLong commit = new AtomicLong(OutputGate.NO_COMMIT);
    private SlotCursor next = SlotCursor.END;
    /** Volatile: set by a worker, read by the clock for the message of the timeout. */
    private volatile boolean undecided;

    Pass(QueryHost host, RegisteredType<?> type, Filters filters, Plan plan, AccessPath access, Sight sight,
            Attempt attempt, PassJob<S, R> job) {
        this.host = host;
        this.type = type;
        this.filters = filters;
        this.plan = plan;
        this.attempt = attempt;
        this.job = job;
        boolean walks = plan.kind() == Plan.Kind.WALK;
        this.ids = !walks && access.route() instanceof Route.ToIds listed ? listed.ids() : null;
        for (long id : Objects.requireNonNullElse(ids, List.<Long>of())) {
            Partition home = host.partitions.of(id);
            if (home != null) {
                idsByPartition.computeIfAbsent(home, _ -> new ArrayList<>()).add(id);
            }
        }
        this.access = access;
        this.sight = sight;
        List<Partition> all = host.partitions.of(type);

        this.from = walks && !plan.after().isEmpty()
                ? SlotCursor.decode((Long) Objects.requireNonNull(plan.after().getFirst()), all.size())
                : SlotCursor.START;
        this.partitions = all.stream()
                .skip(from.partition())
                .filter(partition -> ids == null
                        ? access.route()
                                .reaches(host.registry.domain(), partition.mailbox().index(), all.size())
                        : idsByPartition.containsKey(partition))
                .limit(walks ? 1 : all.size())
                .toList();
        this.result = job.newResult(() -> finished.get() == partitions.size() ? "It waits for a commit"
                : undecided ? QueryHost.UNDECIDED : host.results.diagnosis().of(type.mailboxes()));
    }

    CompletableFuture<R> start() {
        Throwable failure = UserCode.attempt(() -> {
            while (readers.size() < Math.min(attempt.serial ? 1 : host.courtesy.readers(), partitions.size())) {
                readers.add(new Reader(readers.size()));
            }
            UserCode.whenDone(result, (_, _) -> dropSinks());
            attempt.include(result);
            host.begin(plan.scope(), sight, this::begin);
        });
        if (failure != null) {
            result.completeExceptionally(failure);
        }
        return result;
    }

    /** A task that waits behind a slow handler must not keep them. It makes no object, so it works on a full heap. */
    private void dropSinks() {
        for (int i = 0; i < readers.size(); i++) {
            readers.get(i).sink = null;
        }
    }

    private void begin() {
        if (result.isDone()) {
            return;
        }
        if (partitions.isEmpty()) {
            host.callbacks.run(this::finish);
        } else if (plan.scope().inspecting()) {
            readers.forEach(Reader::takePartition);
        } else if (host.isStarting()) {
            host.timers.after(START_POLL, this::begin);
        } else {
            PanickedException paused = host.panics.reasonNowOrLater(address(), result, this::fail);
            if (paused != null) {
                fail(paused);
                return;
            }
            for (Partition partition : partitions) {
                partition.mailbox().executeSoon(() -> sendMarker(partition), result::completeExceptionally);
            }
        }
    }

    private long address() {
        return host.registry.here(type.type()).bits();
    }

    /** The owner sends it, so that it follows the messages of all threads, and no caller waits for room. */
    private void sendMarker(Partition partition) {
        try {
            partition.fetchFromIngress();
            host.post(partition, new Marker(partition), plan.scope().transaction() != null);
        } catch (OutOfMemoryError e) {
            fail(e);
        }
    }

    /** Never throws, as that would panic the system. */
    private void fail(Throwable reason) {
        dropSinks();
        try {
            host.callbacks.run(() -> release(null, reason, OutputGate.NO_COMMIT));
        } catch (OutOfMemoryError _) {
            // Others have filled the heap. The timeout ends the pass.
        }
    }

    /** The thread that waits for the query has to be woken anyway, so it saves waking another. */
    private void finishOffWorker() {
        Runnable finish = this::finish;
        if (!attempt.joiner.offer(finish)) {
            host.callbacks.run(finish);
        }
    }

    /** Not on a worker: sorting may take long, and so may the continuations. */
    private void finish() {
        List<S> sinks = readers.stream().map(reader -> reader.sink).filter(Objects::nonNull).toList();
        if (sinks.size() < readers.size()) {
            return; // it has failed
        }
        UserCode.Outcome<R> merged =
                UserCode.call(() -> job.merge(sinks, readers.stream().mapToLong(reader -> reader.matches).sum(), next));
        release(merged.value(), merged.failure(), commit.get());
    }

    private void release(@Nullable R found, @Nullable Throwable failure, long needed) {
        if (plan.scope().inspecting() || plan.scope().isCommittedLaterIn(host.registry.domain()) || !sight.reads()) {
            UserCode.complete(result, new UserCode.Outcome<>(found, failure));
        } else {
            host.results.release(result, new UserCode.Outcome<>(found, failure), needed, plan.scope().staleness(),
                    attempt.confirmations.of(host));
        }
    }

    private final class Marker implements Operation {

        private final Partition partition;

        Marker(Partition partition) {
            this.partition = partition;
        }

        @Override
        public boolean needsDecisions() {
            if (result.isDone() || !access.route().meetsWriter(partition)) {
                return false;
            }
            undecided = true;
            return true;
        }

        @Override
        public void run() {
            if (marked.incrementAndGet() == partitions.size()) {
                try {
                    readers.forEach(Reader::takePartition);
                } catch (OutOfMemoryError e) {
                    fail(e);
                }
            }
        }

        @Override
        public boolean isQuery() {
            return true;
        }

        @Override
        public boolean hasWaitedForMessages() {
            return sight.readsView();
        }

        @Override
        public void abandon(Throwable reason) {
            result.completeExceptionally(reason);
        }
    }

    /** Used by one slice at a time; the queues of tasks order them. */
    private final class Reader {

        private final int number;
        private final Filter filter;
        /** Volatile: any thread sets it to null when the pass ends. */
        private volatile @Nullable S sink;
        // Both grow for a scan. The other sources bring few rows at a time.
        private final Batch batch = new Batch(FIRST_BATCH);
        private int[] rows = new int[FIRST_BATCH];
        private @Nullable RowSource source;
        /** Turns that it has waited for the indexes of this partition. */
        private int waits;
        /** Whether the source has the {@link FirstRows} or the {@link LowestIds} of this partition. */
        private boolean inOneTurn;
        private int batchRows = FIRST_BATCH;
        private long matches;
        private long waitingSince;
        /** Before the next slice; null without a duty cycle, and before the first one. */
        private @Nullable Duration pause;

        Reader(int number) {
            this.number = number;
            this.sink = job.newSink(batch);
            this.filter = filters.of(plan.scope().where());
        }

        void takePartition() {
            if (number >= host.courtesy.readers()) {
                return;
            }
            int index = taken.getAndIncrement();
            source = null;
            waits = 0;
            inOneTurn = false;
            if (index < partitions.size()) {
                schedule(partitions.get(index));
            }
        }

        private void schedule(Partition partition) {
            if (pause == null) {
                enqueue(partition);
            } else {
                host.timers.after(pause, () -> enqueue(partition));
            }
        }

        private void enqueue(Partition partition) {
            waitingSince = host.time.nanoTime();
            partition.mailbox().executeSoon(() -> run(partition), result::completeExceptionally);
        }

        private void run(Partition partition) {
            try {
                S found = sink;
                if (found == null || result.isDone()) {
                    closeSource();
                    return;
                }
                attempt.lease.requireOpen();
                PausedRows paused = pausedRows(partition);
                EarlierRows earlier = sight.enter(host, partition);
                if (source == null) {
                    if (earlier != null) {
                        earlier.hideSuccessors(partition.store());
                    }
                    source = open(partition, unindexed(paused, earlier), found);
                    if (source instanceof RowSource.Walk walk && earlier != null) {
                        if (!walk.readThrough(earlier, type.mailboxes().size())) {
                            throw sight.lost();
                        }
                    } else if (source != null && earlier != null) {
                        source = new RowSource.InView(source, earlier);
                    }
                }
                if (source == null || slice(source, paused, found, partition)) {
                    host.courtesy.afterSlice(partition.turn().runner());
                    schedule(partition);
                } else {
                    if (earlier != null && plan.kind() == Plan.Kind.GROUPS) { // which takes one pass
                        earlier.finish();
                    }
                    leave(partition, source);
                }
            } catch (Throwable thrown) { // any of them: a query must not panic the system
                dropSinks();
                closeSource();
                failAfterTurn(partition, thrown);
            }
        }

        private void closeSource() {
            if (source != null) {
                source.close();
            }
        }

        private void failAfterTurn(Partition partition, Throwable reason) {
            try {
                partition.turn().completions().afterTurn(() -> fail(reason));
            } catch (OutOfMemoryError _) {
                // Others have filled the heap. The timeout ends the pass.
            }
        }

        /** The instances whose earlier values count, which no index has. */
        private static Set<Long> unindexed(PausedRows paused, @Nullable EarlierRows earlier) {
            if (earlier == null || paused.ids().isEmpty()) {
                return earlier == null ? paused.ids() : earlier.ids();
            }
            Set<Long> both = new HashSet<>(paused.ids());
            both.addAll(earlier.ids());
            return both;
        }

        /** Null if it waits for an index to catch up. */
        private @Nullable RowSource open(Partition partition, Set<Long> unindexed, S found) {
            InstanceStore store = partition.store();
            if (ids != null) {
                return new RowSource.Listed(store, Objects.requireNonNull(idsByPartition.get(partition)));
            }
            if (access.catchUp(store) && waits++ < MOST_WAITS) {
                return null;
            }
            FirstRows first = access.first();
            int budget = first == null ? 0 : access.budgetOfOrder(store, Lookup.worthReading(store) + plan.limit());
            int[] best = first == null || budget == 0 ? null
                    : first.find(store, filter, batch, (TopSink) found, unindexed, budget);
            if (first != null && best != null) {
                matches += first.uncounted(store, best);
                inOneTurn = true;
                return RowSource.Listed.inRows(store, best);
            }
            Lookup lookup = access.lookup();
            int[] candidates = lookup == null ? null : lookup.rows(store, unindexed);
            found.scanned |= candidates == null;
            if (plan.kind() == Plan.Kind.WALK) {
                return new RowSource.Walk(store, partition.mailbox().index() == from.partition() ? from.slot() : 0,
                        host.budget.pageBytes(), candidates);
            }
            if (candidates != null) {
                return RowSource.Listed.inRows(store, candidates);
            }
            List<Long> lowest =
                    unindexed.isEmpty() ? LowestIds.find(plan, store, filter, batch, found, host.time) : null;
            if (lowest != null) {
                matches += plan.scope().counts() ? store.count() - lowest.size() : 0;
                inOneTurn = true;
                return new RowSource.Listed(store, lowest);
            }
            if (rows.length < Batch.ROWS) {
                batch.scratch = new long[Batch.ROWS];
                rows = new int[Batch.ROWS];
            }
            return new RowSource.Sweep(store, newestFirst());
        }

        /** Enough to fill the sink also if only some match. */
        private int newestFirst() {
            return plan.kind() == Plan.Kind.TOP && !plan.keys().isEmpty() ? plan.limit() + Batch.ROWS / 2 : 0;
        }

        /** A paused type fails the query, as messages that were sent before it are not handled. */
        private PausedRows pausedRows(Partition partition) {
            if (plan.scope().inspecting()) {
                return PausedRows.NONE;
            }
            PanickedException reason = partition.isPaused() ? host.panics.reason(address()) : null;
            if (reason != null) {
                throw reason;
            }
            return PausedRows.of(partition, host.panics);
        }

        /** Returns whether rows are left. */
        private boolean slice(RowSource unread, PausedRows paused, S found, Partition partition) {
            long start = host.time.nanoTime();
            DutyCycle cycle = job.dutyCycle();
            long share = cycle != null ? PACED_SLICE_NANOS
                    : Math.min((start - waitingSince) / SHARE / host.load(), LONGEST_SLICE_NANOS);
            boolean more = readBatches(unread, paused, found, partition.mailbox(), start, share);
            found.endSlice(partition);
            if (cycle != null) {
                pause = cycle.pauseAfter(host.time.nanoTime() - start);
            }
            return more;
        }

        /** Reads for a share of nanoseconds, or for a whole slice if nobody waits. Returns whether rows are left. */
        private boolean readBatches(RowSource unread, PausedRows paused, S found, Mailbox mailbox, long start,
                long share) {
            long now = start;
            long batchNanos = host.courtesy.batchNanos();
            long used = 0;
            while (inOneTurn || used <= share || (used < SLICE_NANOS && !host.courtesy.isAwaited(mailbox))) {
                boolean pageIsFull = plan.kind() == Plan.Kind.WALK
                        && Objects.requireNonNull(batch.heap).used() >= host.budget.pageBytes();
                int count = pageIsFull ? RowSource.END : unread.next(batch, rows, batchRows);
                if (count == RowSource.END) {
                    return false;
                }
                count = unread.isCopy() ? count : paused.takeOut(batch, rows, count);
                do {
                    found.rowsRead += count;
                    int matching = filter.select(batch, rows, count);
                    matches += matching;
                    unread.matched(batch, rows, matching);
                    found.accept(batch, rows, matching);
                    count = paused.next(batch, rows);
                } while (count > 0);
                long took = host.time.nanoTime() - now;
                now += took;
                used += Math.max(took, BATCH_NANOS);
                batchRows = Math.clamp(took > batchNanos ? batchRows / 2 : 2L * batchRows,
                        took > SLICE_NANOS ? 1 : FIRST_BATCH, Batch.ROWS);
            }
            return true;
        }

        private void leave(Partition partition, RowSource read) {
            read.close();
            if (read instanceof RowSource.Walk walk) {
                next = walk.after(partition.mailbox().index(), type.mailboxes().size());
            }
            partition.turn().completions().afterTurn(() -> {
                commit.accumulateAndGet(partition.turn().watermark().commit(), Math::max);
                if (finished.incrementAndGet() == partitions.size()) {
                    try {
                        finishOffWorker();
                    } catch (OutOfMemoryError e) {
                        fail(e);
                    }
                }
            });
            takePartition();
        }
    }
}
