package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.inspect.RatePoint;

/** One point for each sampled second, the oldest first. Each list of a type has a value for each time. */
record RatesDescriptor(List<Instant> times, List<Series> types) implements OperationResponseBody {

    /** As {@link RatePoint.Rates}; {@code share} is the part of all workers' time. */
    record Series(String type, List<Double> handled, List<Double> dead, List<Double> rejected, List<Double> share,
            List<Long> instances, List<Long> inboxMessages, List<Double> oldestMillis) {

        static Series of(String type, List<RatePoint> points, int workers) {
            List<RatePoint.Rates> all =
                    points.stream().map(point -> Objects.requireNonNull(point.types().get(type))).toList();
            return new Series(type, all.stream().map(RatePoint.Rates::handled).toList(),
                    all.stream().map(RatePoint.Rates::dead).toList(),
                    all.stream().map(RatePoint.Rates::rejected).toList(),
                    all.stream().map(rates -> rates.busyWorkers() / workers).toList(),
                    all.stream().map(RatePoint.Rates::instances).toList(),
                    all.stream().map(RatePoint.Rates::inboxMessages).toList(),
                    all.stream().map(rates -> rates.oldest().toNanos() / 1e6).toList());
        }
    }
}
