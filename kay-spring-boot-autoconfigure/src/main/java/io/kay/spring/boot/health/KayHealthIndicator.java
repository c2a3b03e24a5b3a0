package io.kay.spring.boot.health;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.SlowCall;
import io.kay.Snapshot;
import io.kay.api.Internal;
import io.kay.inspect.Inspector;
import io.kay.inspect.PersistenceView;
import io.kay.inspect.SystemView;
import io.kay.internal.guard.Durations;
import io.kay.internal.guard.Thrown;
import io.kay.internal.inspect.MemoryView;
import io.kay.internal.storage.parking.Parked;

/**
 * The health of an actor system. It is up while the system runs, and down while the system is panicked or cannot save
 * its state. It is degraded while its memory is full.
 * It is out of service before the start and as soon as stopping begins. Details name types, ids, classes and
 * code locations, but contain no values of messages or state.
 */
@Internal
public final class KayHealthIndicator extends AbstractHealthIndicator {

    private static final Status DEGRADED = new Status("DEGRADED");

    private final Inspector inspector;
    private final @Nullable Duration oldestSnapshot;
    private final PanicScope smallestScope;
    private final Status whenFull;

    /**
     * Creates an indicator that ignores the age of the last snapshot, and panics of single instances.
     *
     * @param inspector inspects the system
     */
    public KayHealthIndicator(Inspector inspector) {
        this(inspector, null, PanicScope.TYPE);
    }

    /**
     * Creates an indicator.
     *
     * @param inspector inspects the system
     * @param oldestSnapshot the age above which the last snapshot is too old, more than zero; null for any age
     * @param smallestScope the smallest scope of a panic that takes the health down
     */
    public KayHealthIndicator(Inspector inspector, @Nullable Duration oldestSnapshot, PanicScope smallestScope) {
        this(inspector, oldestSnapshot, smallestScope, StatusAggregator.of(DEGRADED, Status.UP));
    }

    /**
     * Creates an indicator for an application with its own order of statuses.
     *
     * @param inspector inspects the system
     * @param oldestSnapshot the age above which the last snapshot is too old, more than zero; null for any age
     * @param smallestScope the smallest scope of a panic that takes the health down
     * @param aggregator that of the application. If it ignores {@code DEGRADED}, the indicator is down instead
     */
    public KayHealthIndicator(Inspector inspector, @Nullable Duration oldestSnapshot, PanicScope smallestScope,
            StatusAggregator aggregator) {
        super("kay health check failed");
        this.whenFull = aggregator.getAggregateStatus(DEGRADED, Status.UP).equals(DEGRADED) ? DEGRADED : Status.DOWN;
        this.inspector = inspector;
        this.oldestSnapshot =
                oldestSnapshot == null ? null : Durations.requirePositive("oldestSnapshot", oldestSnapshot);
        this.smallestScope = smallestScope;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        SystemView system = inspector.system();
        switch (system.state()) {
            case RUNNING -> running(builder, system);
            case PANICKED -> panicked(builder, system);
            case NEW, STOPPING, STOPPED -> builder.outOfService();
        }
        builder.withDetail("state", system.state().name())
                .withDetail("types", ShownTypes.count(system.types()))
                .withDetail("instances", ShownTypes.instances(system.types()))
                .withDetail("workers", system.workers().size());
        long parked = parked(inspector);
        if (parked > 0) {
            builder.withDetail("parked", parked);
        }
        List<SlowCall> slow = inspector.slowCalls();
        if (!slow.isEmpty()) {
            builder.withDetail("slow", slow.stream().map(KayHealthIndicator::text).toList());
        }
    }

    /** Parked messages are no reason to be down: a restart would not help, and all else is served. */
    static long parked(Inspector inspector) {
        return inspector.type(Parked.NAME).map(type -> type.counters().instances()).orElse(0L);
    }

    private static String text(SlowCall call) {
        return call.worker() + " has run " + call.place() + " for " + call.running().toSeconds() + " s in a turn of "
                + call.type() + " partition " + call.partition();
    }

    private void running(Health.Builder builder, SystemView system) {
        builder.up();
        MemoryView memory = inspector.memory();
        if (memory.full()) { // not down: reads go on, and a restart would not help
            builder.status(whenFull)
                    .withDetail("memory", "New work fails, as " + (memory.usedBytes() >> 20) + " of "
                            + (memory.limitBytes() >> 20)
                            + " MB are taken. Raise kay.memory-limit, or let instances end");
        }
        inspector.persistence().ifPresent(kept -> {
            kept.last().ifPresent(last -> builder.withDetail("snapshot", last.name()));
            String problem = problem(kept, system.started());
            if (problem != null) {
                builder.down().withDetail("reason", problem);
            }
        });
    }

    private @Nullable String problem(PersistenceView kept, Instant started) {
        Throwable commits = inspector.commits().map(view -> view.log().problem()).orElse(null);
        if (commits != null) {
            return "Commits cannot be written: " + commits.getMessage();
        }
        if (kept.failure().isPresent()) {
            return "The last snapshot failed: " + kept.failure().get().getMessage();
        }
        if (oldestSnapshot == null) {
            return null;
        }
        Instant newest = kept.last().map(Snapshot::time).filter(started::isBefore).orElse(started);
        Duration age = Duration.between(newest, Instant.now());
        // A snapshot that rests for the sake of calls is no trouble. One that hangs does not rest.
        return age.minus(inspector.snapshotRests()).compareTo(oldestSnapshot) <= 0 ? null
                : "The last snapshot is " + age.toSeconds() + " s old; kay.snapshot.max-age allows "
                        + oldestSnapshot.toSeconds() + " s";
    }

    private void panicked(Health.Builder builder, SystemView system) {
        running(builder, system);
        Optional<Panic> worst = system.panics().stream().min(Comparator.comparing(Panic::scope));
        if (worst.isPresent() && worst.get().scope().compareTo(smallestScope) <= 0) {
            builder.down();
        }
        builder.withDetail("panics", system.panics().size());
        worst.ifPresent(panic -> reason(builder, panic));
    }

    private static void reason(Health.Builder builder, Panic panic) {
        builder.withDetail("panic", panic.number())
                .withDetail("scope", panic.scope().name())
                .withDetail("type", panic.type())
                .withDetail("id", panic.id().toString())
                .withDetail("message", panic.subject())
                .withDetail("exception", Thrown.classOf(panic.cause()));
    }
}
