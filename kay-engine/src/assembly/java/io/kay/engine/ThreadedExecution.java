package io.kay.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.DeadLetter;
import io.kay.Snapshot;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.engine.Execution;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.Clock;
import io.kay.internal.lifecycle.LifeCycle;
import io.kay.internal.query.heap.HeapBudget;
import io.kay.internal.reply.SystemFuture;
import io.kay.internal.route.Routing;
import io.kay.internal.route.SendProbe;
import io.kay.internal.storage.save.Pacer;
import io.kay.internal.storage.save.SnapshotJob;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.TurnPublisher;
import io.kay.internal.turn.TurnState;
import io.kay.internal.worker.Worker;

/** Uses the machine's time, a thread per worker, one for timers, and virtual threads for blocking work. */
final class ThreadedExecution implements Execution {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);
    /** Maximum number of files written to disk at once. */
    private static final int CHUNK_WRITERS = 16;
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(1);
    /** All systems of a process share its cores and its disk. */
    private static final Pacer PACER = new Pacer();

    private final Collection<ActorTypeDefinition<?>> types;
    /** Volatile: any thread may be the first to ask. Two that ask at once both wait for the same request. */
    private volatile @Nullable CompletableFuture<?> prepared;

    /** @param types the actor types of the system, complete by the time it is built */
    ThreadedExecution(Collection<ActorTypeDefinition<?>> types) {
        this.types = types;
    }

    @Override
    public CompletableFuture<?> prepare() {
        CompletableFuture<?> request = prepared;
        if (request == null) {
            request = InliningDirectives.request(types);
            prepared = request;
        }
        return request;
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public boolean isVirtual() {
        return false;
    }

    @Override
    public Clock clock(String system) {
        return new ThreadClock(system + "-clock");
    }

    @Override
    public Clock watchClock(String system) {
        return new ThreadClock(system + "-watch");
    }

    @Override
    public ExecutorService blockingTasks(String system) {
        return Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().inheritInheritableThreadLocals(false).name(system + "-offload-", 0).factory());
    }

    @Override
    public Executor callbacks(String system) {
        return Thread.ofVirtual().inheritInheritableThreadLocals(false).name(system + "-callback-", 0)::start;
    }

    @Override
    public void stopping(String system, Runnable stop) {
        try {
            Thread.ofPlatform().name(system + "-stop").daemon(false).start(stop);
        } catch (OutOfMemoryError e) {
            LOG.warn("No thread could be started to stop {}; it is stopped on {}", system,
                    Thread.currentThread().getName(), e);
            stop.run();
        }
    }

    @Override
    public Worker worker(Worker.Services services, int index) {
        return new Worker(services, index, new TurnPublisher(services.routing(), new SendProbe()));
    }

    @Override
    public SendProbe probe(Routing routing) {
        return new SendProbe();
    }

    @Override
    public long sender() {
        return Thread.currentThread().threadId();
    }

    @Override
    public void pause(Object blocker, long nanos) {
        LockSupport.parkNanos(blocker, nanos);
    }

    @Override
    public Dispatcher dispatcher(TurnState turn, Dispatcher generated) {
        return generated;
    }

    @Override
    public List<Consumer<? super DeadLetter>> deadLetters(List<Consumer<? super DeadLetter>> observers) {
        return observers;
    }

    @Override
    public HeapBudget queryBudget() {
        return HeapBudget.ofProcess();
    }

    @Override
    public void begin(LifeCycle system) {
        // several systems could share it
    }

    @Override
    public void started(int domain, String system) {
        DomainNumbers.started(domain, system);
    }

    @Override
    public void stopped(int domain, String system) {
        DomainNumbers.stopped(domain, system);
    }

    @Override
    public void created(SystemFuture<?> result) {
        // the workers complete it, regardless of who waits
    }

    @Override
    public void awaits(SystemFuture<?> result, boolean onWorker) {
        if (onWorker) {
            throw new IllegalStateException(Thread.currentThread().getName() + " would wait for itself: you block"
                    + " the worker that has to answer. Use World.ask(...).thenSend in a handler and thenApply in"
                    + " a continuation, or wait in World.offload. " + result.about());
        }
    }

    @Override
    public void retry(Timers timers, Runnable action) {
        timers.after(RETRY_INTERVAL, action);
    }

    @Override
    public Pacer pacer() {
        return PACER;
    }

    @Override
    public Executor snapshotThread(String system) {
        return Executors.newSingleThreadExecutor(
                task -> Thread.ofPlatform().name(system + "-snapshot").daemon().unstarted(UserCode.owned(task)));
    }

    /** These mostly wait for the disk, so there may be more of them than cores. They end when not needed. */
    @Override
    public Executor chunkWriters(String system) {
        return new ThreadPoolExecutor(0, CHUNK_WRITERS, 1, TimeUnit.SECONDS, new SynchronousQueue<>(),
                Thread.ofPlatform().name(system + "-chunk-writer-", 0).daemon().factory(),
                new ThreadPoolExecutor.CallerRunsPolicy());
    }

    @Override
    public void copyChunks(SnapshotJob job) {
        job.copyAll(this);
    }

    @Override
    public void endSnapshots(Executor thread, Duration patience) {
        ExecutorService snapshots = (ExecutorService) thread;
        snapshots.shutdown();
        boolean interrupted = false;
        boolean ended = false;
        long deadline = System.nanoTime() + Durations.nanos(patience);
        while (!ended && deadline - System.nanoTime() > 0) {
            try {
                ended = snapshots.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                interrupted = true; // an interrupt must not cost the last snapshot
            }
        }
        if (!ended) {
            LOG.error("The last snapshot is still not complete after {}", patience);
            snapshots.shutdownNow();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** One thread that sleeps while there is nothing to do. */
    private static final class ThreadClock implements Clock {

        private final ScheduledThreadPoolExecutor thread;

        ThreadClock(String name) {
            thread = new ScheduledThreadPoolExecutor(1,
                    task -> Thread.ofPlatform().name(name).daemon().unstarted(UserCode.owned(task)));
            thread.setRemoveOnCancelPolicy(true);
        }

        @Override
        public Future<?> after(long nanos, Runnable action) {
            return thread.schedule(action, nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public void stop() {
            thread.shutdownNow();
            try { // actions under way, such as failing late asks, finish before the system ends
                var _ = thread.awaitTermination(1, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
