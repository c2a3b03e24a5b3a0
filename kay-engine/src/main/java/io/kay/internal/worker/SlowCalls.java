package io.kay.internal.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.SlowCall;
import io.kay.internal.guard.CodeLocation;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.Clock;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/**
 * Finds handlers, and callbacks after a turn, that run for too long. A dedicated thread samples the workers several
 * times per limit and compares their progress, at no cost to the workers. A call is reported when it is found, and
 * again whenever its time has doubled. While all workers sleep, so does that thread.
 */
public final class SlowCalls {

    private static final Logger LOG = LoggerFactory.getLogger(SlowCalls.class);

    /** Identical samples before a call counts as slow. A halt of the whole process yields only two. */
    private static final int LOOKS = 4;
    private static final long SHORTEST_INTERVAL_NANOS = 1_000_000;

    private final Workers workers;
    private final Partitions partitions;
    private final TimeSource time;
    private final Duration limit;
    private final long limitNanos;
    private final long interval;
    /** Sampling thread only. */
    private final Map<Worker, Call> calls = new HashMap<>();
    private long lastLook;
    private final ConcurrentMap<String, LongAdder> counts = new ConcurrentHashMap<>();
    private volatile List<Call> slow = List.of(); // replaced by the sampling thread
    private volatile @Nullable Clock clock; // set by start, read by stop

    public SlowCalls(Workers workers, Partitions partitions, TimeSource time, Duration limit) {
        this.workers = workers;
        this.partitions = partitions;
        this.time = time;
        this.limit = limit;
        this.limitNanos = Durations.nanos(limit);
        this.interval = Math.max(SHORTEST_INTERVAL_NANOS, limitNanos / LOOKS);
        this.lastLook = time.nanoTime();
    }

    /**
     * A sample of a call. Created only by the sampling thread.
     *
     * @param position the position of the partition
     */
    private record Seen(long progress, int callback, TurnState.Position position) {}

    private final class Call {

        private final Worker worker;
        private final Partition partition;
        private final Seen seen;
        private final long since;
        private int looks = 1;
        private long warnAfter = limitNanos;
        private StackTraceElement[] stack = new StackTraceElement[0];
        private volatile String place = ""; // written by the sampling thread

        Call(Activity activity, Partition partition, Seen seen, long now) {
            this.worker = activity.worker();
            this.partition = partition;
            this.seen = seen;
            this.since = activity.callback() == 0 && partition.turn().hasJustBegun() ? activity.since() : now;
        }

        SlowCall view(long now) {
            return new SlowCall(partition.type().name(), partition.mailbox().index(), worker.name(), place,
                    Duration.ofNanos(now - since));
        }
    }

    /** Whether calls are to be sampled. */
    public boolean isOn() {
        return limitNanos > 0;
    }

    /** Starts sampling. */
    public void start(Clock own) {
        clock = own;
        lookLater(own);
    }

    private void lookLater(Clock own) {
        try {
            var _ = own.after(interval, () -> {
                look();
                if (!calls.isEmpty() || !workers.whenAwake(() -> lookLater(own))) {
                    lookLater(own);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("The system has stopped", e);
        }
    }

    public void stop() {
        Clock own = clock;
        if (own != null) {
            own.stop();
        }
        slow = List.of();
    }

    /** The calls that currently run for too long. Any thread. */
    public List<SlowCall> now() {
        long now = time.nanoTime();
        return slow.stream().map(call -> call.view(now)).toList();
    }

    /** Number of calls of an actor type that were too long. Any thread. */
    public long count(String type) {
        LongAdder count = counts.get(type);
        return count == null ? 0 : count.sum();
    }

    /** When a worker's current call began, if the call is known to be slow; else 0. Any thread. */
    long since(Activity activity) {
        for (Call call : slow) {
            if (call.worker.equals(activity.worker()) && call.seen.progress() == activity.progress()) {
                return call.since;
            }
        }
        return 0;
    }

    private void look() {
        long now = time.nanoTime();
        if (now - lastLook < interval / 2) {
            return; // the clock catches up on samples missed while the process was halted
        }
        lastLook = now;
        try {
            List<Call> found = find();
            found.forEach(call -> report(call, time.nanoTime()));
            slow = List.copyOf(found);
        } catch (Throwable thrown) { // otherwise it would never sample again
            LOG.error("The search for slow handlers failed", thrown);
        }
    }

    /** Instead of {@link #start}: takes one sample on the caller's thread, and returns the slow calls without a warning. */
    public List<SlowCall> sample() {
        return find().stream().map(call -> call.view(time.nanoTime())).toList();
    }

    private List<Call> find() {
        List<Call> found = new ArrayList<>();
        for (Worker worker : workers.all()) {
            Call call = look(worker);
            if (call != null) {
                found.add(call);
            }
        }
        return found;
    }

    private @Nullable Call look(Worker worker) {
        Activity activity = worker.activity();
        if (activity == null) {
            calls.remove(worker);
            return null;
        }
        long now = time.nanoTime();
        Partition partition = partitions.all().get(activity.lane());
        Seen seen = new Seen(activity.progress(), activity.callback(), partition.turn().position());
        Call call = calls.get(worker);
        if (call == null || !call.seen.equals(seen)) {
            calls.put(worker, new Call(activity, partition, seen, now));
            return null;
        }
        return ++call.looks > LOOKS && now - call.since >= limitNanos && isSlow(call) ? call : null;
    }

    private boolean isSlow(Call call) {
        StackTraceElement[] stack = call.worker.stack();
        Activity still = call.worker.activity();
        if (still == null || still.progress() != call.seen.progress()
                || CodeLocation.contains(stack, GlobalSafepoint.class)) {
            return false; // it has just returned, or is paused for a cut
        }
        call.stack = stack;
        call.place = CodeLocation.of(stack);
        return true;
    }

    private void report(Call call, long now) {
        if (now - call.since >= call.warnAfter) {
            if (call.warnAfter == limitNanos) {
                counts.computeIfAbsent(call.partition.type().name(), _ -> new LongAdder()).increment();
            }
            call.warnAfter = 2 * (now - call.since);
            warn(call, now);
        }
    }

    private void warn(Call call, long now) {
        LOG.warn(
                "{} has run {} for {} s in a turn of {} partition {}; move slow or blocking work to World.offload."
                        + " kay.slow-handler is {}",
                call.worker.name(), call.place, AskDiagnosis.seconds(now - call.since),
                call.partition.type().name(), call.partition.mailbox().index(), limit,
                new Stack(call.worker.name(), call.stack));
    }

    /** Another thread's stack, for the log. */
    private static final class Stack extends Throwable {

        private static final long serialVersionUID = 1L;

        Stack(String thread, StackTraceElement[] stack) {
            super("the stack of " + thread, null, false, true);
            setStackTrace(stack);
        }
    }
}
