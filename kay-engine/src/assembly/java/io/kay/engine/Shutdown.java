package io.kay.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystem;
import io.kay.ActorSystemStoppedException;
import io.kay.KayException;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.LifeCycle.Phase;
import io.kay.internal.link.endpoint.LocalEndpoint;
import io.kay.internal.link.guest.GuestHost;
import io.kay.internal.tick.Ticker;
import io.kay.internal.tick.Tickers;
import io.kay.internal.turn.failure.ExitDetector;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.worker.Worker;

/**
 * Shuts one system down on a dedicated thread, so that files are written and closed whatever the state of the calling
 * thread. If a step throws, the remaining steps still run. Any thread.
 *
 * <p>First the running ticks of simulations end. Then the system refuses everything new from outside, and drains. Then a
 * last snapshot is taken. User messages that are still queued at its cut are left to the system that resumes from it, or
 * they would be handled twice. The workers end, unread messages are counted, companions are closed, and all off-heap
 * memory is returned. The directory is closed. Last, the pending futures fail.
 */
final class Shutdown {

    private static final Logger LOG = LoggerFactory.getLogger(ActorSystem.class);

    private static final Duration WORKERS_PATIENCE = Duration.ofSeconds(1);
    private static final long USERS_PATIENCE_NANOS = 1_000_000_000;
    /** The least time for a running tick. Without draining, a stop would otherwise cut each tick short. */
    private static final Duration TICK_PATIENCE = Duration.ofMinutes(1);

    private final Assembly parts;
    private final Runnable awaitStart;
    /** Completes when shutdown is done, with the number of messages dropped unread. */
    private final CompletableFuture<Long> ended = new CompletableFuture<>();
    /** The thread that stops the system, written by it before anything else. Read by callers of stop. */
    private volatile @Nullable Thread thread;
    /** The threads that wait for the stop. */
    private final Set<Thread> callers = ConcurrentHashMap.newKeySet();
    /** Volatile: written under the lock of this object, read by handlers that call stop. */
    private volatile boolean begun;

    /**
     * The shutdown of one system.
     *
     * @param awaitStart returns when a start under way has started everything
     */
    Shutdown(Assembly parts, Runnable awaitStart) {
        this.parts = parts;
        this.awaitStart = awaitStart;
    }

    /**
     * Stops the system and returns when it has stopped.
     *
     * @return messages dropped unread; 0 if it was already stopped, or another caller is stopping it
     * @throws IllegalStateException if the caller is a handler
     */
    long stop(Duration drainTimeout) {
        long nanos = Durations.nanos(drainTimeout);
        if (Thread.currentThread().equals(thread) || parts.lifeCycle.isStopped()) {
            return 0;
        }
        Worker worker = parts.workers.current();
        if (worker != null && !worker.standAside()) {
            if (begun) {
                return 0; // it is being stopped, which waits for this handler
            }
            throw new IllegalStateException(
                    parts.settings.name() + " cannot be stopped by a handler: stopping waits for the"
                            + " handler to return. Call stop on another thread, or Engine.stopInBackground");
        }
        parts.offloaded.excuse(Thread.currentThread());
        parts.callbacks.excuse(Thread.currentThread());
        callers.add(Thread.currentThread());
        boolean first = begin(nanos);
        try {
            long unread = ended.join();
            return first ? unread : 0;
        } catch (CompletionException e) {
            if (!first) {
                return 0;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    /** As {@link #stop}, but does not wait, so a handler may call it. The JVM does not exit until it is done. */
    CompletableFuture<Long> stopInBackground(Duration drainTimeout) {
        if (begin(Durations.nanos(drainTimeout))) {
            holdUpExit();
        }
        return ended.copy();
    }

    private boolean begin(long drainNanos) {
        Phase before;
        synchronized (this) {
            if (begun) {
                return false;
            }
            begun = true;
            before = parts.lifeCycle.tickers().close() ? null : parts.lifeCycle.refuse();
        }
        parts.execution.stopping(parts.settings.name(), () -> run(before, drainNanos));
        return true;
    }

    private void holdUpExit() {
        Thread hook = Thread.ofPlatform()
                .name(parts.settings.name() + "-exit")
                .unstarted(() -> ended.exceptionally(_ -> 0L).join());
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            var _ = ended.whenComplete((_, _) -> forget(hook));
        } catch (IllegalStateException e) {
            LOG.debug("The JVM exits already", e);
        }
    }

    private static void forget(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            LOG.debug("The JVM exits", e);
        }
    }

    /** The phase before the stop is null if the system still takes calls, which its tickers need. */
    private void run(@Nullable Phase before, long drainNanos) {
        boolean interrupted = Thread.interrupted();
        thread = Thread.currentThread();
        Steps steps = new Steps();
        long unread = 0;
        try {
            steps.run("ending the ticks", () -> endTicks(drainNanos));
            unread = run(before == null ? parts.lifeCycle.refuse() : before, drainNanos, steps);
        } catch (Throwable thrown) { // whatever it is, the callers that wait get it
            steps.failed("stopping", thrown);
        } finally {
            thread = null;
            steps.finish(unread);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private long run(Phase before, long drainNanos, Steps steps) {
        boolean ran = before == Phase.RUNNING;
        ActorSystemStoppedException reason = KayException.inDoubt(parts.lifeCycle.stopped());
        if (ran) { // else messages from outside still wait for those of the journal
            steps.run("publishing what was sent", parts.ingress::publishAll);
        }
        steps.run("stopping the clock", parts.timers::stop);
        if (before != Phase.NEW) {
            steps.run("waiting for its start", awaitStart);
        }
        if (ran) {
            steps.run("draining the inboxes", () -> drain(drainNanos));
            parts.stored.drained(steps);
        }
        steps.run("ending subscriptions", parts.subscribers::stop);
        steps.run("ending feeds", parts.feeds::stop);
        steps.run("leaving the budget of subscribers", parts.subscriberBudget::close);
        LocalEndpoint endpoint = parts.endpoint;
        if (endpoint != null) {
            steps.run("leaving the other domains", endpoint::stop);
        }
        GuestHost guests = parts.guests;
        if (guests != null) {
            steps.run("leaving the guests", guests::close);
        }
        parts.stored.stop(steps, ran, reason);
        steps.run("ending the workers", () -> parts.workers.stop(WORKERS_PATIENCE));
        parts.lifeCycle.end();
        parts.logLimit.flush();
        steps.run("publishing what was sent", parts.ingress::publishAll);
        parts.stored.close(steps); // before user code runs, as another process may wait for the directory
        steps.run("ending offloaded work", parts.offloaded::stop);
        steps.run("ending the watch for slow handlers", () -> endWatching(ran));
        steps.run("publishing what was sent", parts.ingress::publishAll);
        long[] unread = new long[1];
        List<AutoCloseable> companions = new ArrayList<>();
        for (Partition partition : parts.partitions.all()) {
            steps.run("counting unread messages", () -> unread[0] += partition.unread());
            steps.run("collecting companions", () -> companions.addAll(partition.takeCompanions()));
        }
        steps.run("closing companions", () -> new CompanionCloser(companions).run(parts.callbacks));
        steps.run("waiting for threads that write", () -> parts.lifeCycle.awaitMakers(USERS_PATIENCE_NANOS));
        steps.run("returning memory", parts.storage::close);
        steps.run("failing pending answers", () -> abandon(reason));
        return unread[0];
    }

    /** The state is saved even with half a tick, as all else that has changed since the last snapshot would be lost. */
    private void endTicks(long drainNanos) {
        Tickers tickers = parts.lifeCycle.tickers();
        Duration patience = parts.execution.isVirtual() ? Duration.ZERO // nothing runs while the test's thread waits
                : Collections.max(List.of(TICK_PATIENCE, Duration.ofNanos(drainNanos)));
        for (Ticker late : tickers.finish(patience, this::waitsForStop, parts.drain()::relieve)) {
            LOG.error("{} stops in the middle of a tick of {}, so a stored state may have only a part of that tick."
                    + " Go back to a snapshot from between two ticks. A stop waits {} for a tick, or for a longer"
                    + " kay.shutdown.drain-timeout", parts.settings.name(), late, TICK_PATIENCE);
        }
        if (parts.stored.snapshots().isPresent() || parts.settings.place().inCluster()) {
            tickers.failedTick()
                    .ifPresent(tick -> LOG.error("{} stops. {} has failed, so a stored state may have only a part of"
                            + " that tick. Unless you have repaired it, go back to a snapshot from between two ticks",
                            parts.settings.name(), tick));
        }
    }

    private boolean waitsForStop(Thread other) {
        return callers.contains(other) || ExitDetector.isIn(other);
    }

    /** Stops the threads that watch the workers. */
    private void endWatching(boolean ran) {
        parts.slowCalls.stop();
        if (ran) {
            parts.execution.stopped(parts.settings.place().domain(), parts.settings.name());
        }
    }

    private void drain(long nanos) {
        Drain drain = parts.drain();
        drain.relieve();
        drain.await(nanos, () -> true);
    }

    /** Last, as this calls user continuations. */
    private void abandon(ActorSystemStoppedException reason) {
        List<Runnable> abandonments = new ArrayList<>();
        parts.partitions.all().forEach(partition -> partition.abandon(reason, abandonments));
        parts.operations.abandonAll(reason, abandonments);
        parts.scans.abandonAll(reason, abandonments);
        parts.steps.abandonAll(reason, abandonments);
        parts.transactionsIfMade().ifPresent(made -> made.lambdas.abandonAll(reason, abandonments));
        parts.queries.host().abandonAll(reason, abandonments);
        parts.pendingAsks.failAll(reason, abandonments);
        parts.domainAnswers.failAll(reason);
        try {
            parts.callbacks.runAll(abandonments, USERS_PATIENCE_NANOS);
        } catch (InterruptedException e) {
            LOG.debug("Interrupted; only user code that interrupts all threads does that", e);
        }
    }

    /** Runs steps one after another, even if some throw. One thread. */
    private final class Steps implements StoredState.Step {

        private @Nullable Throwable failure;

        @Override
        public void run(String what, Runnable step) {
            try {
                step.run();
            } catch (Throwable thrown) { // any of them: the rest must run
                failed(what, thrown);
            }
        }

        @SuppressWarnings("ReferenceEquality") // an exception's equals would be user code
        void failed(String what, Throwable thrown) {
            LOG.error("{}: {} failed at shutdown; the shutdown continues", parts.settings.name(), what, thrown);
            if (failure == null) {
                failure = thrown;
            } else if (failure != thrown) {
                failure.addSuppressed(thrown);
            }
        }

        void finish(long unread) {
            if (failure == null) {
                ended.complete(unread);
            } else {
                ended.completeExceptionally(failure);
            }
        }
    }
}
