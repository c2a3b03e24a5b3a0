package io.kay.spring.boot.metrics;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

import io.kay.api.Internal;
import io.kay.engine.Engine;
import io.kay.internal.transaction.DomainTransactions;
import io.kay.internal.transaction.TransactionCounts;

/** The meters of the transactions of this process. */
@Internal
public final class KayTransactionMetrics implements MeterBinder {

    private final Supplier<List<Engine>> domains;
    /** Those of domains that have left stay, as monitoring takes a counter that falls for a restart. */
    private final Set<TransactionCounts> seen = ConcurrentHashMap.newKeySet();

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
        FunctionCounter.builder("kay.transactions.commits", this, self -> self.sum(counts -> counts.commits))
                .description("Transactions of handlers and lambdas that were committed")
                .register(registry);
        for (String cause : TransactionCounts.CAUSES) {
            int index = TransactionCounts.CAUSES.indexOf(cause);
            FunctionCounter
                    .builder("kay.transactions.restarts", this, self -> self.sum(counts -> counts.restarts.get(index)))
                    .description("Attempts that were given up, and repeated if time was left")
                    .tag("cause", cause)
                    .register(registry);
        }
        timer(registry, "kay.transactions.lock.waits", "Waits of calls and messages for a locked instance",
                counts -> counts.waits);
        timer(registry, "kay.transactions.lock.holds", "Periods for which an instance was locked",
                counts -> counts.holds);
    }

    private void timer(MeterRegistry registry, String name, String description,
            Function<TransactionCounts, TransactionCounts.Time> time) {
        FunctionTimer
                .builder(name, this, self -> (long) self.sum(counts -> time.apply(counts).count()),
                        self -> self.sum(counts -> time.apply(counts).nanos()), TimeUnit.NANOSECONDS)
                .description(description)
                .register(registry);
    }

    private double sum(Function<TransactionCounts, Number> figure) {
        all().forEach(domain -> seen.add(domain.counts));
        return seen.stream().map(figure).mapToDouble(Number::doubleValue).sum();
    }
}
