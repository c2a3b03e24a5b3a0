package io.kay.scan;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.door.OutputGate;
import io.kay.guard.UserCode;
import io.kay.route.RegisteredType;
import io.kay.store.InstanceStore;
import io.kay.turn.run.Partition;

/**
 * Runs a plan whose {@link Lookup} finds few rows, at a fraction of the cost of a {@link Pass}: all partitions read theirs
 * at the same time, each in one step of its {@link ShortPassQueue}. It sees what a pass would see.
 *
 * <p>It knows only the usual case. If a partition has many candidates, a panic, an index that is behind or any failure,
 * it gives up, and the query makes a pass instead. Any thread, unless a method says otherwise.
 */
final class ShortPass {

    /** Of one partition. */
    static final int MOST_ROWS = 64;
    /** Only long values make so few rows take so long. */
    private static final long LONGEST_READ_NANOS = 1_000_000;

    private final QueryHost host;
    private final RegisteredType<?> type;
    private final Filters filters;
    private final Plan plan;
    private final Attempt attempt;
    private final Lookup lookup;
    /** A wrong condition fails also without candidates, so it is compiled at once. The first reader takes it. */
    private final AtomicReference<@Nullable Filter> compiled;
    private final CompletableFuture<Optional<Partial>> result;
    /** Made beforehand, as the heap may be full when it gives up. */
    private final Runnable retreat;

    // Guarded by this.
    private @Nullable Sink found;
    private long matches;
    private long commit = OutputGate.NO_COMMIT;
    private int unread;
    /** Whether it has given up or failed. Volatile: also read without the lock, to save work. */
    private volatile boolean over;

    ShortPass(QueryHost host, RegisteredType<?> type, Filters filters, Plan plan, Attempt attempt, Lookup lookup) {
        this.host = host;
        this.type = type;
        this.filters = filters;
        this.plan = plan;
        this.attempt = attempt;
        this.lookup = lookup;
        this.compiled = new AtomicReference<>(filters.of(plan.scope().where()));
        this.result = host.shortResult(type, plan.scope().timeout(), this::missing);
        this.retreat = () -> result.complete(Optional.empty());
    }

    private String missing() {
        return isRead() ? "It waits for a commit" : host.results.diagnosis().of(type.mailboxes());
    }

    private synchronized boolean isRead() {
        return unread == 0;
    }

    /** Reads some partitions, at least one. The result is empty if it has given up. */
    CompletableFuture<Optional<Partial>> start(List<ShortPassQueue> queues) {
        synchronized (this) {
            unread = queues.size();
        }
        UserCode.whenDone(result, (_, _) -> end());
        attempt.include(result);
        if (host.panics.reasonNowOrLater(host.registry.here(type.type()).bits(), result, _ -> giveUp()) != null) {
            giveUp();
        } else if (!result.isDone()) {
            for (ShortPassQueue queue : queues) {
                queue.add(this);
            }
        }
        return result;
    }

    /** Reads a partition that has handled all earlier messages. Its owner only. */
    void read(Partition partition) {
        if (over) {
            return;
        }
        Sink sink = null;
        try {
            int[] candidates = candidates(partition);
            long matching = 0;
            if (candidates != null && candidates.length > 0) {
                sink = Sink.of(filters, plan, attempt.account());
                matching = read(partition.store(), candidates, sink);
            }
            if (candidates != null && matching >= 0) {
                add(sink, matching);
                partition.turn().completions().afterTurn(() -> leave(partition));
                return;
            }
        } catch (Throwable _) { // any of them: a query must not panic the system
            // The pass will meet it again, and knows what to do.
        }
        if (sink != null) {
            sink.heap.clear();
        }
        giveUp();
    }

    /** Their rows; null if this is not the usual case. */
    private int @Nullable [] candidates(Partition partition) {
        InstanceStore store = partition.store();
        if (partition.isPaused() || !partition.turn().paused().isEmpty() || lookup.catchUp(store)) {
            return null;
        }
        long count = lookup.count(store);
        if (count > MOST_ROWS) {
            return null;
        }
        int[] rows = new int[(int) count];
        int[] size = {0};
        if (count > 0) {
            lookup.find(store, row -> rows[size[0]++] = row);
        }
        return Lookup.distinct(Arrays.copyOf(rows, size[0]));
    }

    /** Returns the number of matches, or -1 if that takes too long. */
    private long read(InstanceStore store, int[] candidates, Sink sink) {
        Filter filter = Objects.requireNonNullElseGet(compiled.getAndSet(null), () -> filters.of(plan.scope().where()));
        Batch batch = new Batch(1);
        batch.heap = sink.heap;
        batch.tails = store.tails();
        int[] offset = new int[1];
        long start = host.time.nanoTime();
        long matching = 0;
        for (int i = 0; i < candidates.length; i++) {
            if (i > 0 && host.time.nanoTime() - start > LONGEST_READ_NANOS) {
                return -1;
            }
            batch.chunk = store.chunk(candidates[i]);
            offset[0] = Math.toIntExact(store.offset(candidates[i]));
            int count = filter.select(batch, offset, 1);
            sink.accept(batch, offset, count);
            matching += count;
        }
        sink.rowsRead += candidates.length;
        return matching;
    }

    private synchronized void add(@Nullable Sink sink, long matching) {
        matches += matching;
        if (sink == null) {
            return;
        }
        if (over) {
            sink.heap.clear();
        } else if (found == null) {
            found = sink;
        } else {
            found.absorb(sink);
        }
    }

    /** After the turn, when the partition knows the commit that has its changes. */
    private void leave(Partition partition) {
        synchronized (this) {
            commit = Math.max(commit, partition.turn().watermark().commit());
            if (--unread > 0 || over) {
                return;
            }
        }
        offWorker(this::finish);
    }

    private void finish() {
        Sink all;
        long total;
        long needed;
        synchronized (this) {
            if (over) {
                return;
            }
            all = found;
            found = null;
            total = matches;
            needed = commit;
        }
        UserCode.Outcome<Optional<Partial>> outcome = UserCode.call(() -> Optional
                .of(new Partial(total, all != null ? all : Sink.of(filters, plan, attempt.account()), AnswerPage.END)));
        host.results.release(result, outcome.value(), outcome.failure(), needed, plan.scope().staleness());
    }

    /** Never throws. */
    private void giveUp() {
        if (end()) {
            offWorker(retreat);
        }
    }

    /** The system has stopped. */
    void abandon(Throwable reason) {
        result.completeExceptionally(reason);
    }

    /** A queue that waits behind a slow handler must not keep its rows. Returns whether this call is the first. */
    private synchronized boolean end() {
        if (found != null) {
            found.heap.clear();
            found = null;
        }
        boolean first = !over;
        over = true;
        return first;
    }

    /** The continuations of the result may take long. */
    private void offWorker(Runnable completion) {
        try {
            if (!attempt.joiner.offer(completion)) {
                host.callbacks.run(completion);
            }
        } catch (OutOfMemoryError _) {
            // Others have filled the heap. The timeout ends the pass.
        }
    }
}
