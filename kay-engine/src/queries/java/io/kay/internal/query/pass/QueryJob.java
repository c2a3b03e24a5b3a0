package io.kay.internal.query.pass;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.DutyCycle;
import io.kay.internal.memory.SlotCursor;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.Sink;
import io.kay.internal.route.RegisteredType;

/** A pass for a query: it runs as fast as messages allow, within the query's heap and timeout. */
record QueryJob(QueryHost host, RegisteredType<?> type, Filters filters, Plan plan, Attempt attempt)
        implements PassJob<Sink, Partial> {

    /** The arrays of a reader, its filter and its empty sink. */
    private static final int READER_BYTES = 16 << 10;

    @Override
    public CompletableFuture<Partial> newResult(Supplier<String> missing) {
        return host.result(type, plan.scope().timeout(), missing);
    }

    @Override
    public Sink newSink(Batch batch) {
        attempt.lease.take(READER_BYTES);
        Sink sink = Sink.of(filters, plan, attempt.account());
        batch.heap = sink.heap;
        return sink;
    }

    @Override
    public Partial merge(List<Sink> sinks, long matches, SlotCursor next) {
        Sink all = sinks.isEmpty() ? Sink.of(filters, plan, attempt.account()) : sinks.getFirst();
        for (int i = 1; i < sinks.size(); i++) {
            all.absorb(sinks.get(i));
        }
        attempt.lease.free((long) sinks.size() * READER_BYTES);
        return new Partial(matches, all, next.encoded());
    }

    @Override
    public @Nullable DutyCycle dutyCycle() {
        return null;
    }
}
