package io.kay.inspect;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

import io.kay.Id;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.sample.CallTimes;
import io.kay.internal.sample.Second;
import io.kay.message.MessageKind;

/**
 * How often handlers were called, and how long they took.
 *
 * <p>In each second and partition, the first 256 calls of a handler are timed one by one. After that, as little as one
 * batch in 64 is timed and divided by its calls, as is each slice of a broadcast. So a single slow call of a busy
 * handler can be missed, or look shorter.
 *
 * <p>A handler that calls others runs several times for one call. The call counts once, and {@code total} has all its
 * runs, while the percentiles are those of single runs. A callee counts again if its transaction begins again after a
 * conflict.
 *
 * @param covered the time that was sampled, up to now
 * @param handlers the one with the most time first
 */
public record HandlersView(Duration covered, List<Handler> handlers) {

    /**
     * The calls of one kind of one handler. Those of a broadcast or a busy handler are timed in batches, and each call
     * gets the mean of its batch.
     *
     * @param type name of the actor type
     * @param kind why it was called
     * @param message class name of the message, or the name of the alarm
     * @param calls their number; a broadcast counts once for each instance
     * @param estimated whether the numbers are scaled up from a part of the calls
     * @param total the time of all calls
     * @param p50 the median, up to an eighth too high
     * @param p99 the 99th percentile, up to an eighth too high
     * @param max the longest that was timed
     * @param waited the mean time from the beginning of a message's block to its call
     */
    public record Handler(String type, MessageKind kind, String message, long calls, boolean estimated, Duration total,
            Duration p50, Duration p99, Duration max, Duration waited) {}

    static HandlersView of(Second sum, Duration covered, Registry registry) {
        return new HandlersView(covered, sum.handlers()
                .entrySet()
                .stream()
                .filter(entry -> entry.getValue().calls() > 0) // its first sample may be under way
                .map(entry -> handler(entry.getKey(), entry.getValue(), registry))
                .sorted(Comparator.comparing(Handler::total).reversed().thenComparing(Handler::message))
                .toList());
    }

    private static Handler handler(Second.Handler handler, CallTimes times, Registry registry) {
        RegisteredType<?> type = Objects.requireNonNull(registry.typeAnywhere(Id.bits(0, handler.type(), 0, 0)));
        String message = handler.kind() == MessageKind.ALARM ? type.definition().alarms().get(handler.subject()).name()
                : registry.messages().of((short) handler.subject()).codec().name();
        return new Handler(type.name(), handler.kind(), message, times.calls(), times.isEstimated(),
                Duration.ofNanos(times.nanos()), Duration.ofNanos(times.percentile(50)),
                Duration.ofNanos(times.percentile(99)), Duration.ofNanos(times.percentile(100)),
                Duration.ofNanos(times.meanWait()));
    }
}
