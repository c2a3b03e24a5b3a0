package io.kay.inspect;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.inspect.Scans;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.route.DeadLetters;
import io.kay.internal.route.Registry;
import io.kay.internal.sample.HeavyHitters;
import io.kay.internal.sample.Ranking;
import io.kay.internal.sample.Sampling;
import io.kay.internal.sample.Second;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.Watch;

/**
 * The views of one domain that need samples. A call starts the sampling, so the first finds no figures yet. All callers
 * share the samples; they are dropped a minute after the last call or watch. Any thread.
 *
 * <p>The actuator endpoint serves these views as JSON, with the unit in the name of each duration. It adds rates per
 * second, the {@code share} of all workers' time, and to an edge of the flow the age of the oldest message that waits
 * for the recipient's type. It masks keys and values as it masks state, and gives no counts for a masked alarm.
 */
public final class Sampler {

    private static final int KEPT = 60;
    /** Sketches of recipients are large, and are kept for fewer seconds. */
    private static final int HOT_SECONDS = 10;
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Registry registry;
    private final Sampling sampling;
    private final Timers timers;
    private final TimeSource time;
    private final RateHistory rates;
    private final DeadLetters deadLetters;
    private final DueCensus due;
    // Guarded by this. The oldest is first, and all are empty while nobody looks.
    private final Deque<Second> seconds = new ArrayDeque<>();
    private final List<Watch> watches = new ArrayList<>();
    private long lastLook;
    private long begun;

    Sampler(Timers timers, TimeSource time, PartitionCounters counters, DeadLetters deadLetters, Scans scans) {
        this.registry = timers.routing().registry();
        this.sampling = timers.routing().sampling();
        this.timers = timers;
        this.time = time;
        this.rates = new RateHistory(timers, time, counters);
        this.deadLetters = deadLetters;
        this.due = new DueCensus(timers, scans);
    }

    /** {@return whether samples are being taken} This call does not start or prolong that. */
    public boolean isSampling() {
        return sampling.current() != null;
    }

    /** {@return a point for each of the last 60 seconds since the first call, the oldest first} It starts no sampling. */
    public List<RatePoint> rates() {
        return rates.look();
    }

    /**
     * Who has sent what to whom.
     *
     * @param last how far to look back, 1 to 60 seconds; the current second is added
     * @return the flow
     * @throws IllegalArgumentException if the time is out of range
     */
    public FlowView flow(Duration last) {
        Second sum = sum(last);
        return FlowView.of(sum, Duration.ofNanos(time.nanoTime() - sum.began()), registry);
    }

    /**
     * How often handlers were called, and how long they took.
     *
     * @param last how far to look back, 1 to 60 seconds; the current second is added
     * @return the handlers of all types that were called
     * @throws IllegalArgumentException if the time is out of range
     */
    public HandlersView handlers(Duration last) {
        Second sum = sum(last);
        return HandlersView.of(sum, Duration.ofNanos(time.nanoTime() - sum.began()), registry);
    }

    /** {@return the dead letters since the start} */
    public DeadLettersView deadLetters() {
        look();
        long dead = registry.mailboxes().stream().mapToLong(mailbox -> mailbox.counters().dead()).sum();
        return DeadLettersView.of(dead + deadLetters.toNobody(), deadLetters.samples().read());
    }

    /**
     * Counts timers on the calling thread, and alarms by scans, or joins a count under way. It starts no sampling.
     *
     * @return the counts. Fails with an {@link io.kay.InspectionException} if too many scans run, or one takes a minute
     */
    public CompletableFuture<DueView> due() {
        return due.take();
    }

    /** The instances of a type that were called most in the last ten seconds and the current one. */
    Ranking.Calls hottest(ActorTypeDefinition<?> definition, int limit) {
        int type = registry.types()
                .stream()
                .filter(one -> one.definition().equals(definition))
                .findFirst()
                .orElseThrow()
                .number();
        List<HeavyHitters> sketches;
        long began;
        synchronized (this) {
            look();
            List<Second> window = seconds.reversed().stream().limit(HOT_SECONDS + 1).toList();
            sketches = window.stream().map(second -> second.recipients().get(type)).filter(Objects::nonNull).toList();
            began = window.getLast().began();
        }
        return new Ranking.Calls(Duration.ofNanos(time.nanoTime() - began), HeavyHitters.top(sketches, limit));
    }

    /** The number of sketches that are kept. */
    synchronized int sketches() {
        return seconds.stream().mapToInt(second -> second.recipients().size()).sum();
    }

    /** Samples as long as a watch is active: only then do blocks name their senders. */
    synchronized void accompany(Watch watch) {
        look();
        watches.removeIf(other -> other.end() != null);
        watches.add(watch);
    }

    private Second sum(Duration last) {
        if (Objects.requireNonNull(last, "last").compareTo(SECOND) < 0 || last.compareTo(MINUTE) > 0) {
            throw new IllegalArgumentException("last is " + last + "; use 1 to 60 seconds");
        }
        List<Second> window;
        synchronized (this) {
            look();
            window = seconds.reversed().stream().limit(last.toSeconds() + 1).toList();
        }
        Second sum = new Second(0, window.getLast().began());
        window.forEach(second -> second.addTo(sum));
        return sum;
    }

    private synchronized void look() {
        lastLook = time.nanoTime();
        if (seconds.isEmpty()) {
            beginSecond(lastLook);
        }
    }

    private void beginSecond(long now) {
        seconds.add(new Second(++begun, now));
        sampling.current(seconds.getLast());
        timers.after(SECOND, this::endSecond);
    }

    private synchronized void endSecond() {
        long now = time.nanoTime();
        watches.removeIf(watch -> watch.end() != null);
        if (!watches.isEmpty()) {
            lastLook = now;
        }
        if (now - lastLook >= MINUTE.toNanos()) {
            sampling.current(null);
            seconds.clear();
            return;
        }
        if (seconds.size() > KEPT) {
            seconds.removeFirst();
        }
        seconds.reversed().stream().skip(HOT_SECONDS).forEach(old -> old.recipients().clear());
        beginSecond(now);
    }
}
