package io.kay.internal.route;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.sample.Sampling;

/** Counts dead letters by actor type and message class, and keeps the last few of each. Any thread. */
public final class DeadLetterSamples {

    private static final int KEPT = 5;
    /** People look after the fact, so some are taken while nobody looks; a flood then costs nothing. */
    private static final int UNWATCHED = 1000;

    private final Sampling sampling;
    private final TimeSource time;
    private final Map<List<String>, Ring> rings = new ConcurrentHashMap<>();
    /** Orders nothing: a race only takes a few more or fewer. */
    private final AtomicInteger unwatched = new AtomicInteger();

    /** One dead letter; the key is null if an id named the recipient. */
    public record Letter(Instant time, long recipient, @Nullable String key, MessageSample message) {}

    /** The dead letters of one class to one type; the newest is first. */
    public record Group(String type, String message, long count, List<Letter> last) {}

    public DeadLetterSamples(Sampling sampling, TimeSource time) {
        this.sampling = sampling;
        this.time = time;
    }

    /** Whether the next dead letter is to be added. */
    boolean takes() {
        return sampling.current() != null || (unwatched.get() < UNWATCHED && unwatched.getAndIncrement() < UNWATCHED);
    }

    void add(String type, long recipient, @Nullable String key, MessageSample message) {
        rings.computeIfAbsent(List.of(type, message.type()), _ -> new Ring())
                .add(new Letter(time.now(), recipient, key, message));
    }

    /** All groups, for somebody who looks. */
    public List<Group> read() {
        unwatched.set(0);
        List<Group> groups = new ArrayList<>();
        rings.forEach((names, ring) -> groups.add(ring.copy(names.getFirst(), names.getLast())));
        return groups;
    }

    private static final class Ring {

        private final Deque<Letter> last = new ArrayDeque<>();
        private long count;

        synchronized void add(Letter letter) {
            if (count++ >= KEPT) {
                last.removeLast();
            }
            last.addFirst(letter);
        }

        synchronized Group copy(String type, String message) {
            return new Group(type, message, count, List.copyOf(last));
        }
    }
}
