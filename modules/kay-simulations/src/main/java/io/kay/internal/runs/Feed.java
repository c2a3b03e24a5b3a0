package io.kay.internal.runs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.scheduler.Schedulers;

import io.kay.runs.Reading;

/** Hands the readings of a run to subscribers, and keeps its curves. Any thread; this object guards all fields. */
final class Feed {

    static final int MOST_BEHIND = 100_000;
    static final int MOST_POINTS = 1000;
    static final int MOST_SERIES = 100;

    private final List<FluxSink<Reading>> subscribers = new ArrayList<>();
    private final SequencedMap<String, List<Reading>> curves = new LinkedHashMap<>();
    private long first = -1;
    private long last = -1;
    /** The number of ticks between two points of a curve. */
    private long stride = 1;
    private List<Reading> newest = List.of();
    private boolean ended;
    private @Nullable Throwable failure;

    /** Ignores a tick that the run takes again after it has gone back to a checkpoint. */
    synchronized void add(long tick, List<Reading> readings) {
        if (tick <= last || ended) {
            return;
        } else if (last < 0) {
            first = tick;
        } else if (tick > last + 1) {
            drop(new IllegalStateException("This machine has missed the readings between the ticks " + last + " and "
                    + tick + "; subscribe again, or read the CSV file"));
        }
        last = tick;
        newest = readings;
        subscribers.removeIf(FluxSink::isCancelled);
        subscribers.forEach(subscriber -> readings.forEach(subscriber::next));
        draw();
    }

    private void draw() {
        while ((last - first) / stride >= MOST_POINTS) {
            stride *= 2;
            curves.values().forEach(curve -> curve.removeIf(reading -> !isKept(reading.tick())));
        }
        for (Reading reading : newest) {
            if (curves.size() < MOST_SERIES) {
                curves.computeIfAbsent(reading.series(), _ -> new ArrayList<>());
            }
            List<Reading> curve = curves.get(reading.series());
            if (curve != null && isKept(last)) {
                curve.add(reading);
            }
        }
    }

    private boolean isKept(long tick) {
        return (tick - first) % stride == 0;
    }

    synchronized SequencedMap<String, List<Reading>> curves() {
        SequencedMap<String, List<Reading>> copy = new LinkedHashMap<>();
        curves.forEach((series, curve) -> copy.put(series, new ArrayList<>(curve)));
        for (Reading reading : newest) {
            List<Reading> curve = copy.get(reading.series());
            if (curve != null && !isKept(last)) {
                curve.add(reading);
            }
        }
        copy.values().removeIf(List::isEmpty);
        return Collections.unmodifiableSequencedMap(copy);
    }

    /** No code of a subscriber runs on the thread that adds. */
    Flux<Reading> readings() {
        return Flux.create(this::subscribe)
                .onBackpressureBuffer(MOST_BEHIND)
                .publishOn(Schedulers.boundedElastic());
    }

    private synchronized void subscribe(FluxSink<Reading> subscriber) {
        newest.forEach(subscriber::next);
        subscribers.add(subscriber);
        if (ended) {
            drop(failure);
        }
    }

    /** Only the first call counts. */
    synchronized void end(@Nullable Throwable cause) {
        if (!ended) {
            ended = true;
            failure = cause;
            drop(cause);
        }
    }

    private void drop(@Nullable Throwable cause) {
        for (FluxSink<Reading> subscriber : subscribers) {
            if (cause == null) {
                subscriber.complete();
            } else if (!subscriber.isCancelled()) {
                subscriber.error(cause);
            }
        }
        subscribers.clear();
    }
}
