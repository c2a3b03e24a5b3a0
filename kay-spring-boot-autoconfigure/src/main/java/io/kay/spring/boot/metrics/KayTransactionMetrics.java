package io.kay.spring.boot.metrics;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import io.kay.api.Internal;
import io.kay.engine.Engine;
import io.kay.turn.transaction.DomainTransactions;

/** The meters of the transactions of this process. */
@Internal
public final class KayTransactionMetrics implements MeterBinder {

    private final Supplier<List<Engine>> domains;

    /**
    * Reads the meters when they are asked for.
    *
    * @param domains gives those that run here
    */
    public KayTransactionMetrics(Supplier<List<Engine>> domains) {
        this.domains = domains;
    }

    private Stream<DomainTransactions> all() {
        return domains.get().stream().flatMap(domain -> domain.domainTransactions().stream()).distinct();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("kay.instances.locked", () -> all().mapToLong(DomainTransactions::locked).sum())
                .description("Instances and keys that transactions have locked or wait for")
                .register(registry);
    }
}
