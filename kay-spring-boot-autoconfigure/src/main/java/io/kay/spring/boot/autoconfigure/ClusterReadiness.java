package io.kay.spring.boot.autoconfigure;

import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

import io.kay.guard.UserCode;

/**
 * Refuses traffic while this machine cannot serve. It polls, because one event would not last: Spring declares the
 * application ready at the end of its start, and the application may do so at any time.
 */
final class ClusterReadiness implements SmartLifecycle {

    private static final Log logger = LogFactory.getLog(ClusterReadiness.class);
    private static final long POLL_MILLIS = 100;

    private final Supplier<Optional<String>> whyNotServing;
    private final ApplicationAvailability availability;
    private final ApplicationEventPublisher events;
    private @Nullable ScheduledExecutorService timer;

    ClusterReadiness(Supplier<Optional<String>> whyNotServing, ApplicationAvailability availability,
            ApplicationEventPublisher events) {
        this.whyNotServing = whyNotServing;
        this.availability = availability;
        this.events = events;
    }

    /** Takes back only its own refusal. */
    void check() {
        AvailabilityChangeEvent<ReadinessState> last = availability.getLastChangeEvent(ReadinessState.class);
        if (last == null) {
            return;
        }
        Optional<String> reason = whyNotServing.get();
        boolean ready = last.getState() == ReadinessState.ACCEPTING_TRAFFIC;
        if (ready && reason.isPresent()) {
            logger.warn("This machine refuses traffic. " + reason.get());
            publish(ReadinessState.REFUSING_TRAFFIC);
        } else if (!ready && reason.isEmpty() && equals(last.getSource())) {
            publish(ReadinessState.ACCEPTING_TRAFFIC);
        }
    }

    private void publish(ReadinessState state) {
        UserCode.run("A listener to the readiness", events, () -> AvailabilityChangeEvent.publish(events, this, state));
    }

    @Override
    public synchronized void start() {
        timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("kay-cluster-readiness").factory());
        var _ = timer.scheduleWithFixedDelay(this::check, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public synchronized void stop() {
        if (timer != null) {
            timer.shutdown();
            timer = null;
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return timer != null;
    }
}
