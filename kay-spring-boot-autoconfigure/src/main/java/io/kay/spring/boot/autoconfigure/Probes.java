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
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

import io.kay.internal.guard.UserCode;

/**
 * Refuses traffic while the system cannot serve, and breaks the liveness once it never will again. It polls, because
 * one event would not last: Spring declares the application live and ready during its start, and the application may do
 * so at any time. It stops before the system, so an orderly stop breaks nothing.
 */
final class Probes implements SmartLifecycle {

    private static final Log logger = LogFactory.getLog(Probes.class);
    private static final long POLL_MILLIS = 100;

    private final Supplier<Optional<String>> whyNotServing;
    private final Supplier<Optional<String>> whyEnded;
    private final ApplicationAvailability availability;
    private final ApplicationEventPublisher events;
    private @Nullable ScheduledExecutorService timer;

    Probes(Supplier<Optional<String>> whyNotServing, Supplier<Optional<String>> whyEnded,
            ApplicationAvailability availability, ApplicationEventPublisher events) {
        this.whyNotServing = whyNotServing;
        this.whyEnded = whyEnded;
        this.availability = availability;
        this.events = events;
    }

    void check() {
        Optional<String> end = whyEnded.get();
        checkReadiness(end.or(whyNotServing));
        if (end.isPresent() && availability.getState(LivenessState.class) == LivenessState.CORRECT) {
            logger.error("This application is not live: it answers again only after a restart. " + end.get());
            publish(LivenessState.BROKEN);
        }
    }

    /** Takes back only its own refusal. */
    private void checkReadiness(Optional<String> reason) {
        AvailabilityChangeEvent<ReadinessState> last = availability.getLastChangeEvent(ReadinessState.class);
        if (last == null) {
            return;
        }
        boolean ready = last.getState() == ReadinessState.ACCEPTING_TRAFFIC;
        if (ready && reason.isPresent()) {
            logger.warn("This application refuses traffic. " + reason.get());
            publish(ReadinessState.REFUSING_TRAFFIC);
        } else if (!ready && reason.isEmpty() && equals(last.getSource())) {
            logger.info("This application accepts traffic again");
            publish(ReadinessState.ACCEPTING_TRAFFIC);
        }
    }

    private void publish(AvailabilityState state) {
        UserCode.run("A listener to the availability", events,
                () -> AvailabilityChangeEvent.publish(events, this, state));
    }

    private void poll() {
        try {
            check();
        } catch (RuntimeException | OutOfMemoryError e) { // it would end all further checks
            UserCode.log(() -> logger.debug("Readiness and liveness are checked again", e));
        }
    }

    @Override
    public synchronized void start() {
        timer = Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("kay-probes").factory());
        var _ = timer.scheduleWithFixedDelay(this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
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
