package io.kay.spring.boot.autoconfigure;

import java.time.Duration;
import java.util.Optional;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

import io.kay.CommitStatistics;
import io.kay.engine.Engine;
import io.kay.inspect.Inspector;
import io.kay.inspect.SystemView;
import io.kay.internal.route.Fronts;
import io.kay.internal.storage.save.Snapshots;
import io.kay.spring.boot.health.ShownTypes;
import io.kay.spring.boot.release.Release;

/**
 * Starts the workers before the web server accepts requests, and drains the inboxes after it has stopped. A stopped
 * system has released its memory and cannot be started again. Pausing a context therefore does not stop it.
 */
final class ActorSystemLifecycle implements SmartLifecycle {

    /**
     * Below the phases of the web server and of Spring's executors, whose work uses kay. Above 0, where clients such as
     * that of Redis stop, which offloaded work may use.
     */
    static final int PHASE = ExecutorConfigurationSupport.DEFAULT_PHASE - 1024;

    private static final Log logger = LogFactory.getLog(ActorSystemLifecycle.class);

    /** Volatile: a late claim, on any thread, replaces it with the system that it has built. */
    private volatile Engine engine;
    private final Inspector inspector;
    private final Duration drainTimeout;
    private volatile boolean running;

    ActorSystemLifecycle(Engine engine, Inspector inspector, Duration drainTimeout) {
        this.engine = engine;
        this.inspector = inspector;
        this.drainTimeout = drainTimeout;
        engine.whenClaimed(claimed -> this.engine = claimed);
    }

    @Override
    public void start() {
        SystemView.State state = inspector.system().state();
        if (state == SystemView.State.STOPPED) {
            throw new IllegalStateException("The actor system has stopped and its instances are gone."
                    + " Create a new application context instead of restarting this one");
        }
        if (state == SystemView.State.NEW) {
            engine.start();
        }
        running = true;
        SystemView system = inspector.system();
        // The snapshot's own number lacks what the commits after it have restored.
        long instances = ShownTypes.instances(system.types());
        logger.info(system.name() + ": " + counted(ShownTypes.count(system.types()), "actor type") + ", "
                + counted(system.workers().size(), "worker") + ", started" + engine.restored()
                        .filter(_ -> !isFront()) // each of its domains tells that for itself
                        .map(snapshot -> ", resumed from snapshot " + snapshot.name() + " with "
                                + counted(instances, "instance"))
                        .orElse("")
                + " (release " + Release.NAME + ", commit " + Release.COMMIT + ")");
        logger.info(system.name() + ": " + engine.crashCost());
    }

    @Override
    public void stop() {
        long begin = System.nanoTime();
        running = false;
        if (engine.isInHandler()) {
            logger.warn(engine.name() + ": a handler closes the application context. Another thread stops the system"
                    + " after the handler has returned. Until then, handlers may use closed beans");
            var _ = engine.stopInBackground(drainTimeout).thenAccept(dropped -> report(dropped, begin));
        } else {
            report(engine.stop(drainTimeout), begin);
        }
    }

    private void report(long dropped, long begin) {
        String stopped = engine.name() + ": stopped in " + Duration.ofNanos(System.nanoTime() - begin).toMillis()
                + " ms, ";
        Optional<String> unsaved = engine.snapshots().flatMap(ActorSystemLifecycle::unsaved);
        unsaved.ifPresent(problem -> logger.warn(stopped + problem));
        long parked = isFront() ? 0 : parked();
        boolean lost = parked > 0 && engine.snapshots().isEmpty();
        if (lost) {
            logger.warn(stopped + counted(parked, "parked message") + " lost, as nothing is stored");
        }
        if (dropped > 0) {
            logger.warn(stopped + counted(dropped, "message") + " dropped unread; " + (engine.isPanicked()
                    ? "the system was panicked"
                    : "kay.shutdown.drain-timeout is " + drainTimeout.toMillis() + " ms"));
        } else if (unsaved.isEmpty() && !lost) {
            String handled = parked > 0 ? counted(parked, "message") + " still parked" : "all messages handled";
            logger.info(stopped + (isFront() ? "its domains stop or move next" : handled));
        }
    }

    private long parked() {
        return engine.parkingLots().stream().flatMap(lot -> lot.counts().values().stream()).reduce(0L, Long::sum);
    }

    private boolean isFront() {
        return Fronts.isReserved(engine.domain()) && engine.snapshots().isEmpty();
    }

    private static Optional<String> unsaved(Snapshots snapshots) {
        return snapshots.commits()
                .map(CommitStatistics::problem)
                .map(problem -> "but its last commit failed: " + problem.getMessage())
                .or(() -> snapshots.failure()
                        .filter(_ -> snapshots.savesAtEnd())
                        .map(failure -> "but its last snapshot failed: " + failure.getMessage()));
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    private static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
