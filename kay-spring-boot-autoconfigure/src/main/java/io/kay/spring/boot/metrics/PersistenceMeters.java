package io.kay.spring.boot.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.BaseUnits;

import io.kay.Snapshot;
import io.kay.inspect.Inspector;
import io.kay.inspect.PersistenceView;
import io.kay.internal.storage.save.SnapshotProgress;
import io.kay.internal.storage.save.SnapshotProgress.Phase;
import io.kay.spring.boot.metrics.MeteredSystems.Total;

/** Meters of the snapshots of systems. Without a snapshot, the figures of the last one are NaN. */
record PersistenceMeters(Inspector inspector, MeteredSystems systems, MeterRegistry registry) {

    void register() {
        time("kay.snapshot.age", "Age of the last snapshot",
                snapshot -> Duration.between(snapshot.time(), Instant.now()));
        time("kay.snapshot.duration", "Duration of the last snapshot", Snapshot::duration);
        time("kay.snapshot.pause", "Time that the last snapshot stopped all handlers", Snapshot::pause);
        bytes("kay.snapshot.bytes", "Size of the last snapshot", last(Snapshot::bytes));
        bytes("kay.snapshot.written", "Bytes written for the last snapshot", last(Snapshot::written));
        counter("kay.snapshot.taken", "Snapshots taken", PersistenceView::taken);
        counter("kay.snapshot.failures", "Failed snapshots", PersistenceView::failures);
        for (Phase phase : Phase.values()) {
            register(phase);
        }
        Gauge.builder("kay.snapshot.hurried", inspector, _ -> current(SnapshotProgress::hurried).count())
                .description("Snapshots that go as fast as they can, and may delay calls")
                .register(registry);
    }

    /** No tag names a domain, so a domain that moves leaves no series behind. */
    private void register(Phase phase) {
        String tag = phase.name().toLowerCase(Locale.ROOT);
        Predicate<SnapshotProgress> inPhase = progress -> progress.phase() == phase;
        Gauge.builder("kay.snapshot.active", inspector, _ -> current(inPhase).count())
                .description("Snapshots that are in a phase")
                .tag("phase", tag)
                .register(registry);
        Gauge.builder("kay.snapshot.progress", inspector, _ -> current(inPhase).min().orElse(Double.NaN))
                .description("Part of a phase that is done, from 0 to 1: the lowest of its snapshots, or NaN")
                .tag("phase", tag)
                .register(registry);
    }

    /** For each current snapshot that matches, the part of its phase that is done. */
    private DoubleStream current(Predicate<SnapshotProgress> which) {
        return systems
                .each(one -> one.snapshotProgress().filter(which).map(SnapshotProgress::fraction).orElse(Double.NaN));
    }

    private DoubleStream each(ToDoubleFunction<PersistenceView> figure) {
        return systems.each(one -> one.persistence().map(figure::applyAsDouble).orElse(Double.NaN));
    }

    private Total total(ToLongFunction<PersistenceView> count) {
        return systems.total(one -> one.persistence().map(count::applyAsLong).orElse(0L));
    }

    private static ToDoubleFunction<PersistenceView> last(ToDoubleFunction<Snapshot> figure) {
        return view -> view.last().map(snapshot -> figure.applyAsDouble(snapshot)).orElse(Double.NaN);
    }

    private void time(String name, String description, Function<Snapshot, Duration> time) {
        ToDoubleFunction<PersistenceView> value = last(snapshot -> time.apply(snapshot).toNanos());
        TimeGauge.builder(name, inspector, TimeUnit.NANOSECONDS, _ -> each(value).max().orElse(Double.NaN))
                .description(description)
                .register(registry);
    }

    private void bytes(String name, String description, ToDoubleFunction<PersistenceView> value) {
        Gauge.builder(name, inspector, _ -> each(value).reduce(Double::sum).orElse(Double.NaN))
                .description(description)
                .baseUnit(BaseUnits.BYTES)
                .register(registry);
    }

    private void counter(String name, String description, ToLongFunction<PersistenceView> value) {
        Total total = total(value);
        FunctionCounter.builder(name, inspector, _ -> total.get())
                .description(description)
                .register(registry);
    }
}
