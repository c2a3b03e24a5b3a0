package io.kay.alarms;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;

import io.kay.Fate;
import io.kay.Id;
import io.kay.ResumeAction;
import io.kay.World;
import io.kay.alarms.Sleeper.Call;

/**
 * Has handlers set and cancel alarms, die and throw at random, and keeps its own account of each instance. What a handler
 * does follows from the seed and its state alone, except for throwing.
 */
final class AlarmOracle implements Sleeper.Script {
    private static final Instant UNSET = Instant.EPOCH;

    /**
     * The account of one instance.
     *
     * @param active when it was last addressed; it does not expire within the idle time after that
     * @param busy the last call that addressed it or found its alarm set; it expires within the idle time after that
     */
    record Expected(Instant once, Instant beat, Instant active, Instant busy, long calls) {}

    private final long seed;
    private final SplittableRandom failures;
    private final List<String> violations = new ArrayList<>();
    private final Map<Long, Expected> instances = new TreeMap<>();
    /** The instances whose panics are unresolved, as they were before. */
    private final Map<Long, Expected> panicked = new TreeMap<>();
    /** The last call of each instance that has panicked. */
    private final Map<Long, Call> failed = new TreeMap<>();
    private double failureRate;
    /** Until when outages may hold idle expiry back. */
    private Instant graceUntil = UNSET;

    AlarmOracle(long seed) {
        this.seed = seed;
        this.failures = new SplittableRandom(seed);
    }

    void failureRate(double probability) {
        failureRate = probability;
    }

    @Override
    public Fate run(Call call, Sleeper self, World world) {
        long id = self.self().bits();
        Instant now = world.now();
        SplittableRandom random = new SplittableRandom(seed + 1009 * id + self.calls());
        Fate fate = call != Call.BIRTH && random.nextInt(6) == 0 ? Fate.DIE : Fate.LIVE;
        Expected before = call == Call.BIRTH ? new Expected(UNSET, UNSET, now, now, 0) : instances.get(id);
        if (before == null || panicked.containsKey(id) || !isDue(call, before, now)) {
            violations.add(call + " is called at " + now + " on " + before + ", paused: " + panicked.containsKey(id));
            return Fate.LIVE;
        }
        Expected begun = begin(call, before, now);
        Expected found = new Expected(self.once().due(), self.beat().due(), begun.active, begun.busy, self.calls());
        if (!found.equals(begun)) {
            violations.add(call + " finds " + found + " instead of " + begun);
        }
        instances.put(id, act(self, begun, now, random));
        if (call != Call.BIRTH && failures.nextDouble() < failureRate) {
            panicked.put(id, before);
            failed.put(id, call);
            instances.put(id, new Expected(before.once, before.beat, begun.active, begun.busy, before.calls));
            throw new IllegalStateException("planned");
        }
        if (fate == Fate.DIE) {
            instances.remove(id);
        }
        return fate;
    }

    private static boolean isDue(Call call, Expected state, Instant now) {
        return switch (call) {
            case BIRTH, MESSAGE -> true;
            case ONCE -> isDue(state.once, now);
            case BEAT -> isDue(state.beat, now);
            case IDLE -> state.once.equals(UNSET) && isDue(state.active.plus(Sleeper.IDLE_TIME), now);
        };
    }

    private static boolean isDue(Instant due, Instant now) {
        return !due.equals(UNSET) && !due.isAfter(now);
    }

    private static Expected begin(Call call, Expected before, Instant now) {
        Instant beat = before.beat;
        while (call == Call.BEAT && !beat.isAfter(now)) {
            beat = beat.plus(Sleeper.PERIOD);
        }
        return new Expected(call == Call.ONCE ? UNSET : before.once, beat,
                call == Call.ONCE || call == Call.BEAT ? before.active : now,
                call == Call.BEAT && before.once.equals(UNSET) ? before.busy : now, before.calls + 1);
    }

    /** Few instances have an alarm, or the bounds of their neighbours would hide a fault of the index. */
    private Expected act(Sleeper self, Expected begun, Instant now, SplittableRandom random) {
        Duration delay = Duration.ofMillis(random.nextInt(-5_000, 40_000));
        Instant once = begun.once;
        Instant beat = begun.beat;
        switch (random.nextInt(begun.calls == 1 ? 100 : 6)) {
            case 0, 1 -> {
                once = now.plus(delay);
                self.once().after(delay);
            }
            case 2 -> {
                beat = now.plus(delay);
                self.beat().at(beat);
            }
            case 3 -> {
                once = UNSET;
                self.once().cancel();
            }
            case 4 -> {
                beat = UNSET;
                self.beat().cancel();
            }
            default -> {
                // leaves its alarms alone
            }
        }
        return new Expected(once, beat, begun.active, begun.busy, begun.calls);
    }

    List<Id<Sleeper>> ids() {
        return instances.keySet().stream().map(Id<Sleeper>::new).toList();
    }

    void resolve(Id<?> id, ResumeAction action, Instant now) {
        Expected before = panicked.remove(id.bits());
        assertThat(before).as("a planned panic of %s", id).isNotNull();
        if (action == ResumeAction.RETRY_MESSAGE) {
            instances.put(id.bits(), before);
        } else if (action == ResumeAction.KILL_INSTANCE) {
            instances.remove(id.bits());
        } else if (failed.get(id.bits()) != Call.MESSAGE) { // a skipped alarm counts as fired from now on
            Expected fired = begin(Objects.requireNonNull(failed.get(id.bits())), before, now);
            instances.put(id.bits(), new Expected(fired.once, fired.beat, fired.active, fired.busy, before.calls));
        }
    }

    /** Calls were refused until now, for at most some time. */
    void outage(Duration length, Instant now) {
        Instant added = (graceUntil.isAfter(now.minus(length)) ? graceUntil.plus(length) : now).plus(length);
        Instant latest = now.plus(Sleeper.IDLE_TIME);
        graceUntil = added.isAfter(latest) ? latest : added;
    }

    /** The idle time of an instance starts again when the panic that paused only it is resolved. */
    void resumed(Id<?> id, Instant now) {
        instances.computeIfPresent(id.bits(), (_, was) -> new Expected(was.once, was.beat, was.active, now, was.calls));
    }

    /** What a start from a snapshot of this moment finds. */
    Map<Long, Expected> snapshot() {
        Map<Long, Expected> saved = new TreeMap<>(instances);
        saved.putAll(panicked);
        return saved;
    }

    void restore(Map<Long, Expected> saved) {
        panicked.clear();
        instances.clear();
        instances.putAll(saved);
    }

    /** Nothing has gone wrong, and only paused instances have overdue alarms. */
    void checkAtRest(Instant now, long alive) {
        Instant rounded = now.minus(Sleeper.IDLE_TIME.dividedBy(16));
        instances.forEach((id, state) -> {
            if (!panicked.containsKey(id)
                    && (isDue(state.once, now) || isDue(state.beat, now)
                            || (state.once.equals(UNSET) && rounded.isAfter(graceUntil)
                                    && isDue(state.busy.plus(Sleeper.IDLE_TIME), rounded)))) {
                violations.add("overdue at " + now + ": " + state);
            }
        });
        assertThat(violations.stream().limit(5)).isEmpty();
        assertThat(alive).as("instances").isEqualTo(instances.size());
    }
}
