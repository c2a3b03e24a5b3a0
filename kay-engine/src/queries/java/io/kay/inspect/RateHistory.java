package io.kay.inspect;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.Timers;

/** Reads the counters each second, until a minute after the last look. It costs the workers nothing. Any thread. */
final class RateHistory {

    private static final int KEPT = 60;
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Registry registry;
    private final Timers timers;
    private final TimeSource time;
    private final PartitionCounters counters;
    // Guarded by this.
    private final Deque<RatePoint> points = new ArrayDeque<>();
    private final Map<String, TypeView.Counters> lastCounters = new HashMap<>();
    private boolean running;
    private long lastLook;
    private long lastReading;

    RateHistory(Timers timers, TimeSource time, PartitionCounters counters) {
        this.registry = timers.routing().registry();
        this.timers = timers;
        this.time = time;
        this.counters = counters;
    }

    /** The oldest first. */
    synchronized List<RatePoint> look() {
        lastLook = time.nanoTime();
        if (!running) {
            running = true;
            lastReading = lastLook;
            registry.types().forEach(type -> lastCounters.put(type.name(), counters.of(type)));
            timers.after(SECOND, this::read);
        }
        return List.copyOf(points);
    }

    private synchronized void read() {
        long now = time.nanoTime();
        if (now - lastLook >= KEPT * SECOND.toNanos()) {
            running = false;
            points.clear();
            return;
        }
        points.add(point(now - lastReading));
        if (points.size() > KEPT) {
            points.removeFirst();
        }
        lastReading = now;
        timers.after(SECOND, this::read);
    }

    private RatePoint point(long nanos) {
        Map<String, RatePoint.Rates> rates = new HashMap<>();
        for (RegisteredType<?> type : registry.types()) {
            TypeView.Counters is = counters.of(type);
            TypeView.Counters was = Objects.requireNonNull(lastCounters.put(type.name(), is));
            rates.put(type.name(), RatePoint.Rates.between(was, is, nanos));
        }
        return new RatePoint(time.now(), Map.copyOf(rates));
    }
}
