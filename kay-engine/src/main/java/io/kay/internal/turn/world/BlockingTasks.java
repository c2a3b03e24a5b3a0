package io.kay.internal.turn.world;

import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

import io.kay.KayException;
import io.kay.internal.door.Durability;
import io.kay.internal.door.OutputGate;
import io.kay.internal.guard.UserCode;
import io.kay.internal.route.Tracing;
import io.kay.internal.turn.failure.ExitDetector;
import io.kay.message.TraceContext;
import io.kay.route.ContextPropagator.Scope;

/** Blocking work offloaded by handlers. Any thread. */
public final class BlockingTasks {

    /** A virtual thread with the stack of a call that blocks. */
    static final int THREAD_BYTES = 2048;

    private final ExecutorService threads;
    private final OutputGate gate;
    private final Durability durability;
    private final AtomicLong running = new AtomicLong();
    /** The threads of running work. */
    private final Set<Thread> working = ConcurrentHashMap.newKeySet();
    /** Those of them not waited for: they wait for the system to stop, or are in System.exit. */
    private final Set<Thread> excused = ConcurrentHashMap.newKeySet();

    public BlockingTasks(ExecutorService threads, OutputGate gate, Durability durability) {
        this.threads = threads;
        this.gate = gate;
        this.durability = durability;
    }

    /** The same work in a trace context, if there is one. */
    static <R> Callable<R> within(@Nullable Tracing tracing, @Nullable TraceContext context, Callable<R> work) {
        if (tracing == null || context == null) {
            return work;
        }
        return () -> {
            Scope scope = tracing.restore(context);
            try {
                return work.call();
            } finally {
                tracing.close(scope, null);
            }
        };
    }

    /** Runs work; with commits, once no crash can undo the handler that offloaded it. */
    <R> void run(Callable<R> work, CompletableFuture<R> result) {
        running.incrementAndGet();
        long commit = durability.commitForWork();
        if (commit == Durability.UNGATED) {
            start(work, result);
            return;
        }
        var _ = gate.hold(commit, new OutputGate.Output() {
            @Override
            public void release() {
                start(work, result);
            }

            @Override
            public void fail(KayException reason) {
                running.decrementAndGet();
                result.completeExceptionally(reason);
            }
        });
    }

    private <R> void start(Callable<R> work, CompletableFuture<R> result) {
        try {
            threads.execute(UserCode.owned(() -> {
                working.add(Thread.currentThread());
                try {
                    UserCode.complete(result, UserCode.call(work::call));
                } finally {
                    working.remove(Thread.currentThread());
                    excused.remove(Thread.currentThread());
                    running.decrementAndGet();
                }
            }));
        } catch (Throwable rejected) { // the system is stopping, or there is no memory for a thread
            running.decrementAndGet();
            result.completeExceptionally(rejected);
        }
    }

    /** Excludes the work of a thread, if any, from being waited for: that thread waits for the system to stop. */
    public void excuse(Thread thread) {
        if (working.contains(thread)) {
            excused.add(thread);
        }
    }

    /** As {@link #excuse}, for threads that called {@link System#exit}. */
    public void excuseExited() {
        for (Thread thread : working) {
            if (!excused.contains(thread) && ExitDetector.isIn(thread)) {
                excused.add(thread);
            }
        }
    }

    /** Number of tasks that have not ended. */
    public long running() {
        return running.get();
    }

    /** Whether no work is running that must be waited for. */
    public boolean isIdle() {
        return running.get() <= excused.size();
    }

    /** Interrupts running work, except that of excused threads. */
    public void stop() {
        if (excused.isEmpty()) {
            threads.shutdownNow();
        } else {
            threads.shutdown();
            working.stream().filter(thread -> !excused.contains(thread)).forEach(Thread::interrupt);
        }
    }
}
