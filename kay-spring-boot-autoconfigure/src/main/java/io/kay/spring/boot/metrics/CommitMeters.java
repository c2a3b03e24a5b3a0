package io.kay.spring.boot.metrics;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import org.jspecify.annotations.Nullable;

import io.kay.inspect.CommitsView;
import io.kay.inspect.Inspector;
import io.kay.spring.boot.metrics.MeteredSystems.Total;

/** Meters of the commits of systems, and of the outputs that wait for them. */
record CommitMeters(Inspector inspector, MeteredSystems systems, MeterRegistry registry) {

    void register() {
        timer("kay.commits.flushes", "Commits written and flushed, to the disk or the database",
                view -> view.log().commits(), view -> view.log().flushTime());
        timer("kay.commits.pauses", "Pauses of all handlers, one for each commit", view -> view.log().commits(),
                view -> view.log().pauseTime());
        counter("kay.commits.written", "Bytes of all commits", BaseUnits.BYTES, view -> view.log().written());
        gauge("kay.commits.bytes", "Bytes of the commits that a restart would read", BaseUnits.BYTES,
                view -> view.log().logBytes());
        counter("kay.commits.failures", "Failed attempts to commit", null, view -> view.log().failures());
        timer("kay.commits.gate.waits", "Waits of outputs, such as answers, for their commit",
                view -> view.gate().released(), view -> view.gate().waited());
        gauge("kay.commits.gate.waiting", "Outputs that wait for their commit", null, view -> view.gate().waiting());
        counter("kay.commits.gate.failures", "Outputs whose commit did not come in time", null,
                view -> view.gate().failed());
    }

    private void timer(String name, String description, ToLongFunction<CommitsView> count,
            Function<CommitsView, Duration> time) {
        Total events = total(count);
        // The waits of thousands of callers would overflow a sum of nanoseconds within weeks.
        Total micros = total(view -> TimeUnit.MICROSECONDS.convert(time.apply(view)));
        FunctionTimer.builder(name, inspector, _ -> events.get(), _ -> micros.get(), TimeUnit.MICROSECONDS)
                .description(description)
                .register(registry);
    }

    private void counter(String name, String description, @Nullable String unit, ToLongFunction<CommitsView> count) {
        Total total = total(count);
        FunctionCounter.builder(name, inspector, _ -> total.get())
                .description(description)
                .baseUnit(unit)
                .register(registry);
    }

    private void gauge(String name, String description, @Nullable String unit, ToLongFunction<CommitsView> figure) {
        Gauge.builder(name, inspector, _ -> systems.each(one -> (double) read(one, figure)).sum())
                .description(description)
                .baseUnit(unit)
                .register(registry);
    }

    private Total total(ToLongFunction<CommitsView> count) {
        return systems.total(one -> read(one, count));
    }

    private static long read(Inspector system, ToLongFunction<CommitsView> figure) {
        return system.commits().map(figure::applyAsLong).orElse(0L);
    }
}
