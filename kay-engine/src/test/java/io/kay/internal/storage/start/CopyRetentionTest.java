package io.kay.internal.storage.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;

import io.kay.SnapshotException;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.storage.remote.Pace;
import io.kay.internal.storage.remote.StateCopies;

/** A wrong clock neither deletes a copy early, nor keeps it for ever. */
class CopyRetentionTest {

    private static final Duration KEEP = Duration.ofDays(7);
    private static final Duration YEAR = Duration.ofDays(365);

    private final Set<String> stored = new TreeSet<>(Set.of("2026-03-01T00-00-00-of-4"));
    private Duration elapsed = Duration.ZERO;
    private Duration error = Duration.ZERO;
    private boolean away;

    private final TimeSource time = new TimeSource() {
        @Override
        public long nanoTime() {
            return elapsed.toNanos();
        }

        @Override
        public Instant now() {
            return Instant.parse("2026-03-02T00:00:00Z").plus(elapsed).plus(error);
        }
    };

    private final StateCopies copies = new StateCopies() {
        @Override
        public List<String> open() {
            return List.copyOf(stored);
        }

        @Override
        public void keep(String name, List<Path> files) {
            stored.add(name);
        }

        @Override
        public boolean has(String name, String snapshot) {
            return false;
        }

        @Override
        public void remove(String name, Pace pace) {
            if (away) {
                throw new SnapshotException("planned");
            }
            stored.remove(name);
        }

        @Override
        public String place(String name) {
            return name;
        }
    };

    private void run(CopyRetention retention, Duration duration) {
        Duration end = elapsed.plus(duration);
        while (elapsed.compareTo(end) < 0) {
            elapsed = elapsed.plus(retention.interval());
            retention.removeExpired(Pace.FULL_SPEED);
        }
    }

    @Test
    void aJumpForwardOfLessThanAnHourDeletesNothing() {
        CopyRetention retention = new CopyRetention(copies, KEEP, time);
        error = YEAR;
        run(retention, Duration.ofMinutes(59));
        error = Duration.ZERO;

        run(retention, Duration.ofDays(6).minusHours(1));
        assertThat(stored).hasSize(1);
        run(retention, Duration.ofMinutes(1));
        assertThat(stored).isEmpty();
    }

    @Test
    void aClockThatIsWrongAtTheStartDeletesNothing() {
        error = YEAR;
        CopyRetention retention = new CopyRetention(copies, KEEP, time);
        error = Duration.ZERO;

        run(retention, Duration.ofDays(1));
        assertThat(stored).hasSize(1);
    }

    @Test
    void aClockThatStaysAheadIsBelievedAfterAnHour() {
        CopyRetention retention = new CopyRetention(copies, KEEP, time);
        error = YEAR;

        run(retention, Duration.ofMinutes(61));
        assertThat(stored).isEmpty();
    }

    @Test
    void aCopyOfThisProcessHasItsTimeWhateverTheClockSays() {
        for (Duration wrong : List.of(YEAR, YEAR.negated())) {
            stored.clear();
            error = wrong;
            CopyRetention retention = new CopyRetention(copies, KEEP, time);
            retention.keep(null, List.of());
            error = Duration.ZERO;

            run(retention, KEEP.minusMinutes(1));
            assertThat(stored).hasSize(1);
            run(retention, Duration.ofMinutes(1));
            assertThat(stored).isEmpty();
        }
    }

    @Test
    void aDeletionThatFailsIsRepeated() {
        CopyRetention retention = new CopyRetention(copies, Duration.ofHours(1), time);
        away = true;
        run(retention, Duration.ofMinutes(3));
        assertThat(retention.isEmpty()).isFalse();

        away = false;
        run(retention, Duration.ofMinutes(1));
        assertThat(stored).isEmpty();
    }
}
