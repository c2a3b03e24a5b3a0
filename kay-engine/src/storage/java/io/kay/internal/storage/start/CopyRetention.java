package io.kay.internal.storage.start;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.internal.guard.Durations;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.remote.StateCopies;

/**
 * Names the copies of the state from before upgrades, and deletes them when their time is over. One thread at a time.
 *
 * <p>The time that this process has had a copy is measured without the wall clock. Only the age of a copy from an earlier
 * process depends on it, and then only while the clock is steady: not at the start, and not soon after a jump.
 */
public final class CopyRetention {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss").withZone(ZoneOffset.UTC);
    /** The time of the upgrade, and the number of the snapshot in the copy. */
    private static final Pattern NAME = Pattern.compile("([-+\\dT]+)-of-\\d+");
    private static final Duration SHORTEST_INTERVAL = Duration.ofSeconds(1);
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(1);
    private static final Duration JUMP = Duration.ofMinutes(1);
    private static final Duration HOLD = Duration.ofHours(1);

    private final StateCopies copies;
    private final Duration keep;
    private final TimeSource time;
    /** By name, so the oldest is first. */
    private final TreeMap<String, Copy> known = new TreeMap<>();
    private Instant lastTime;
    private long lastNanos;
    private long heldUntil;
    private boolean failing;

    /**
     * @param since the nanos from which this process has had it
     * @param made when an earlier process made it; null if this one did
     */
    private record Copy(long since, @Nullable Instant made) {}

    CopyRetention(StateCopies copies, Duration keep, TimeSource time) {
        this.copies = copies;
        this.keep = keep;
        this.time = time;
        lastTime = time.now();
        lastNanos = time.nanoTime();
        heldUntil = lastNanos;
        for (String name : copies.open()) {
            Instant made = made(name);
            if (made != null) {
                known.put(name, new Copy(lastNanos, made));
            }
        }
    }

    /** Reads from its name when a copy was made. Returns null if kay has not given that name. */
    private static @Nullable Instant made(String name) {
        Matcher parts = NAME.matcher(name);
        try {
            return parts.matches() ? TIME.parse(parts.group(1), Instant::from) : null;
        } catch (DateTimeException _) {
            return null;
        }
    }

    /**
     * Makes a copy, and returns where it is. Until the new version has taken a snapshot, each start drops the same values
     * again. So of one snapshot, only the first and the latest copy stay; they differ in the log or journal after it.
     *
     * @param snapshot null if there is none yet. Its number alone does not identify it, as numbers recur after a restore
     */
    String keep(@Nullable Path snapshot, List<Path> files) {
        String suffix = "-of-" + (snapshot == null ? 0 : SnapshotDirectory.number(snapshot));
        String name = TIME.format(time.now()) + suffix;
        copies.keep(name, files);
        known.remove(name);
        known.keySet()
                .stream()
                .filter(other -> other.endsWith(suffix))
                .filter(other -> snapshot == null || copies.has(other, snapshot.getFileName().toString()))
                .skip(1)
                .toList()
                .forEach(other -> remove(other, Pace.FULL_SPEED));
        known.put(name, new Copy(time.nanoTime(), null));
        return copies.place(name);
    }

    public boolean isEmpty() {
        return known.isEmpty();
    }

    /** The time from the start to the first {@link #removeExpired}, and from each to the next. */
    public Duration interval() {
        return Duration
                .ofNanos(Math.clamp(Durations.nanos(keep), SHORTEST_INTERVAL.toNanos(), LONGEST_INTERVAL.toNanos()));
    }

    public void removeExpired(Pace pace) {
        Instant now = time.now();
        long nanos = time.nanoTime();
        if (Duration.between(lastTime, now).minusNanos(nanos - lastNanos).compareTo(JUMP) > 0) {
            heldUntil = nanos + HOLD.toNanos();
        }
        lastTime = now;
        lastNanos = nanos;
        boolean steady = nanos - heldUntil >= 0;
        for (Map.Entry<String, Copy> entry : new TreeMap<>(known).entrySet()) {
            Instant made = entry.getValue().made();
            if (nanos - entry.getValue().since() >= Durations.nanos(keep)
                    || (steady && made != null && Duration.between(made, now).compareTo(keep) >= 0)) {
                remove(entry.getKey(), pace);
            }
        }
    }

    private void remove(String name, Pace pace) {
        try {
            copies.remove(name, pace);
            known.remove(name);
            failing = false;
            LOG.info("The state from before an upgrade was deleted from {}", copies.place(name));
        } catch (SnapshotException e) {
            if (!failing) {
                LOG.warn("The state from before an upgrade cannot be deleted from {} yet: {}", copies.place(name),
                        e.getMessage());
            }
            failing = true;
        }
    }
}
