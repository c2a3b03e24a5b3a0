package io.kay.spring.boot.metrics;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import io.kay.Actors;
import io.kay.api.Internal;
import io.kay.engine.Engine;
import io.kay.internal.storage.parking.Parked;
import io.kay.internal.storage.parking.ParkingLot;

/** The meter of parked messages. A machine on which nothing can be parked does not have it. Any thread. */
@Internal
public final class KayParkingMetrics implements MeterBinder {

    private final Engine own;
    private final Supplier<List<Engine>> domains;

    /**
     * Creates the meter of a machine.
     *
     * @param own the system of the application
     * @param domains gives the systems of the domains that the machine runs
     */
    public KayParkingMetrics(Engine own, Supplier<List<Engine>> domains) {
        this.own = own;
        this.domains = domains;
    }

    private Stream<ParkingLot> lots() {
        return domains.get().stream().flatMap(domain -> domain.parkingLots().stream());
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        if (own.inspector().type(Parked.NAME).isEmpty() && lots().findAny().isEmpty()) {
            return;
        }
        own.types()
                .stream()
                .<String>map(Actors::name)
                .forEach(type -> Gauge
                        .builder("kay.messages.parked", own,
                                _ -> lots().mapToLong(lot -> lot.counts().getOrDefault(type, 0L)).sum())
                        .description("Parked messages, which wait for a retry or a drop;"
                                + " absent where none can be parked")
                        .tag("type", type)
                        .register(registry));
    }
}
