package io.kay.spring.boot.metrics;

import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;

import io.kay.api.Internal;
import io.kay.index.IndexView;
import io.kay.inspect.Inspector;
import io.kay.inspect.TypeView;
import io.kay.inspect.TypeView.Counters;
import io.kay.internal.storage.parking.Parked;
import io.kay.spring.boot.metrics.MeteredSystems.Total;

/**
 * Meters of an actor system: of its actor types, tagged with the type, and of its snapshots if it takes any. They read
 * the engine's counters on demand, so they add no cost per message.
 */
@Internal
public final class KayMetrics implements MeterBinder {

    /** Used instead of the name of an actor type. */
    private static final String NOBODY = "nobody";
    /** A registry may show only one description for a name. */
    private static final String DEAD =
            "Messages without a live recipient; the type is \"nobody\" if the id belongs to no actor type";

    private final Inspector inspector;
    private final boolean stored;
    private final MeteredSystems systems = new MeteredSystems();

    /**
     * Creates the meters of a system.
     *
     * @param inspector inspects the system
     */
    public KayMetrics(Inspector inspector) {
        this(inspector, false);
    }

    /**
     * Creates the meters of a system that may be a front.
     *
     * @param inspector inspects the system
     * @param stored whether systems that are added later have commits and snapshots, even if this one has none
     */
    public KayMetrics(Inspector inspector, boolean stored) {
        this.stored = stored || inspector.isDeferred();
        this.inspector = inspector;
        systems.add(inspector);
    }

    /**
     * Lets the meters cover a further system, such as a domain that this machine has taken over. Counts and sizes are
     * sums; ages and durations are the highest. Any thread.
     *
     * @param system inspects a system with the same actor types and persistence; it counts once if added twice
     */
    public void add(Inspector system) {
        systems.add(system);
    }

    /**
     * Takes a system out of the gauges. Counters keep what it has counted. Any thread.
     *
     * @param system inspects the system; nothing changes if it is not covered
     */
    public void remove(Inspector system) {
        systems.remove(system);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Total toNobody = systems.total(one -> one.system().deadToNobody());
        FunctionCounter.builder("kay.messages.dead", inspector, _ -> toNobody.get())
                .description(DEAD)
                .tag("type", NOBODY)
                .register(registry);
        for (TypeView type : inspector.types()) {
            if (!type.name().equals(Parked.NAME)) { // not each domain has it; see KayParkingMetrics
                new TypeMeters(registry, type.name()).register();
            }
        }
        Gauge.builder("kay.timers", inspector, _ -> systems.each(Inspector::timerCount).sum())
                .description("Timers that are set; alarms count as state instead")
                .register(registry);
        Gauge.builder("kay.timers.bytes", inspector, _ -> systems.each(Inspector::timerBytes).sum())
                .description("Off-heap memory of timers")
                .baseUnit(BaseUnits.BYTES)
                .register(registry);
        if (stored || inspector.commits().isPresent()) {
            new CommitMeters(inspector, systems, registry).register();
        }
        if (stored || inspector.persistence().isPresent()) {
            new PersistenceMeters(inspector, systems, registry).register();
        }
    }

    private final class TypeMeters {

        private final MeterRegistry registry;
        private final String type;

        TypeMeters(MeterRegistry registry, String type) {
            this.registry = registry;
            this.type = type;
        }

        void register() {
            gauge("kay.instances", "Live instances", Counters::instances).register(registry);
            gauge("kay.inbox.messages",
                    "Queued messages, also for paused or unborn instances; a broadcast counts once per partition",
                    Counters::inboxMessages).register(registry);
            gauge("kay.inbox.bytes", "Size of the queued messages", Counters::inboxBytes)
                    .baseUnit(BaseUnits.BYTES)
                    .register(registry);
            gauge("kay.store.bytes", "Off-heap memory of instances and their indexes", Counters::storeBytes)
                    .baseUnit(BaseUnits.BYTES)
                    .register(registry);
            TimeGauge.builder("kay.inbox.oldest.message.age", inspector, TimeUnit.NANOSECONDS,
                    _ -> systems.each(one -> counters(one).oldestMessageAge().toNanos()).max().orElse(0))
                    .description("Age of the oldest queued message; after a restart it counts from the start, or from"
                            + " the panic of a paused recipient")
                    .tag("type", type)
                    .register(registry);
            counter("kay.messages.handled", "Handled messages; a broadcast counts once per instance",
                    Counters::handled);
            counter("kay.messages.dead", DEAD, Counters::dead);
            counter("kay.messages.rejected", "External messages rejected because the inbox was full",
                    Counters::rejected);
            counter("kay.births.refused", "Births refused by their handlers", Counters::refusedBirths);
            counter("kay.panics", "Handlers that threw", Counters::panics);
            Total failures = systems.total(one -> one.failures(type));
            FunctionCounter.builder("kay.failures", inspector, _ -> failures.get())
                    .description("Calls that failed and were undone, without refusals that reach their asker")
                    .tag("type", type)
                    .register(registry);
            Total slow = systems.total(one -> one.slowCalls(type));
            FunctionCounter.builder("kay.handlers.slow", inspector, _ -> slow.get())
                    .description("Calls of handlers and continuations that exceeded kay.slow-handler")
                    .tag("type", type)
                    .register(registry);
            Gauge.builder("kay.handlers.slow.active", inspector, _ -> systems.each(this::slowCalls).sum())
                    .description("Running calls that have exceeded kay.slow-handler")
                    .tag("type", type)
                    .register(registry);
            Gauge.builder("kay.panics.unresolved", inspector, _ -> systems.each(this::unresolved).sum())
                    .description("Unresolved panics")
                    .tag("type", type)
                    .register(registry);
            Total turns = total(Counters::turns);
            Total nanos = total(counters -> counters.turnTime().toNanos());
            FunctionTimer.builder("kay.turns", inspector, _ -> turns.get(), _ -> nanos.get(), TimeUnit.NANOSECONDS)
                    .description("Turns of the workers")
                    .tag("type", type)
                    .register(registry);
            inspector.indexes(type).forEach(index -> registerIndex(index.field()));
        }

        private void registerIndex(String field) {
            Gauge.builder("kay.index.bytes", inspector, _ -> ofIndex(field, IndexView::bytes).sum())
                    .description("Off-heap memory of an index; part of kay.store.bytes")
                    .baseUnit(BaseUnits.BYTES)
                    .tags("type", type, "field", field)
                    .register(registry);
            Gauge.builder("kay.index.ready", inspector,
                    _ -> ofIndex(field, index -> index.ready() ? 1 : 0).min().orElse(1))
                    .description("1 if queries can use an index, 0 while it is being built or has no memory")
                    .tags("type", type, "field", field)
                    .register(registry);
        }

        private DoubleStream ofIndex(String field, ToDoubleFunction<IndexView> figure) {
            return systems.each(one -> one.indexes(type)
                    .stream()
                    .filter(index -> index.field().equals(field))
                    .mapToDouble(figure)
                    .findFirst()
                    .orElse(Double.NaN));
        }

        private Gauge.Builder<Inspector> gauge(String name, String description, ToLongFunction<Counters> value) {
            return Gauge.builder(name, inspector, _ -> systems.each(one -> value.applyAsLong(counters(one))).sum())
                    .description(description)
                    .tag("type", type);
        }

        private void counter(String name, String description, ToLongFunction<Counters> value) {
            Total total = total(value);
            FunctionCounter.builder(name, inspector, _ -> total.get())
                    .description(description)
                    .tag("type", type)
                    .register(registry);
        }

        private Total total(ToLongFunction<Counters> value) {
            return systems.total(one -> value.applyAsLong(counters(one)));
        }

        private Counters counters(Inspector system) {
            return system.type(type).orElseThrow().counters();
        }

        private double slowCalls(Inspector system) {
            return system.slowCalls().stream().filter(call -> call.type().equals(type)).count();
        }

        private double unresolved(Inspector system) {
            return system.panics().stream().filter(panic -> panic.type().equals(type)).count();
        }
    }
}
