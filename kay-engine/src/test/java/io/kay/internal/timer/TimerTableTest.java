package io.kay.internal.timer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Comparator;
import java.util.Random;
import java.util.TreeSet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Slow;
import io.kay.internal.memory.ChunkStorage;

class TimerTableTest {

    private static final TimerSpec EIGHT_BYTES = new TimerSpec(null, Repeat.ONCE, 0, 1, (short) 1, new byte[8]);

    private record Expected(long due, long number, TimerSpec spec) {}

    private static void add(TimerTable table, TimerSpec spec, long number, long due) {
        table.reserve(spec);
        table.schedule(table.add(spec, number, due), due);
    }

    private static TimerSpec spec(Random random, boolean named, long number) {
        byte[] payload = new byte[random.nextInt(2000) == 0 ? 65_533 + random.nextInt(5) : random.nextInt(30)];
        random.nextBytes(payload);
        Repeat repeat = Repeat.ALL.get(random.nextInt(3));
        return new TimerSpec(named ? "ä" + number : null, repeat, named || repeat != Repeat.ONCE ? number : 0,
                random.nextLong(), (short) random.nextInt(), payload);
    }

    /** It grows and shrinks by turns, and most steps meet a compaction that is half done. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Slow
    void itAgreesWithASortedSet(boolean named) {
        Random random = new Random(1);
        TreeSet<Expected> byTime =
                new TreeSet<>(Comparator.comparingLong(Expected::due).thenComparingLong(Expected::number));
        try (ChunkStorage storage = new ChunkStorage(4096)) {
            TimerTable table = new TimerTable(storage, named);
            TimerReplica replica = new TimerReplica(table, storage);
            for (long number = 1; number < 40_000; number++) {
                if (byTime.isEmpty() || random.nextInt(10) < (number / 4000 % 2 == 0 ? 7 : 3)) {
                    Expected timer = new Expected(random.nextInt(20), number, spec(random, named, number));
                    add(table, timer.spec, number, timer.due);
                    byTime.add(timer);
                } else {
                    Expected other = byTime.floor(new Expected(random.nextInt(-20, 20), number / 2, EIGHT_BYTES));
                    Expected ended = other == null ? byTime.first() : other;
                    int row = table.find(ended.number);
                    TimerSpec stored = table.rows.spec(row);
                    assertThat(stored.letter()).isEqualTo(ended.spec.letter());
                    assertThat(stored.repeat()).isEqualTo(ended.spec.repeat());
                    assertThat(stored.interval()).isEqualTo(ended.spec.interval());
                    String name = "ä" + ended.number;
                    assertThat(table.find(name, (int) TimerNames.hash(name))).isEqualTo(named ? row : TimerTable.NONE);
                    table.remove(row);
                    byTime.remove(ended);
                    assertThat(table.find(ended.number)).isEqualTo(TimerTable.NONE);
                }
                table.compact(random.nextInt(5));
                if (number % 397 == 0) {
                    replica.check();
                }
                if (!byTime.isEmpty()) {
                    assertThat(table.rows.number(table.firstToFire(20))).isEqualTo(byTime.first().number);
                }
            }
        }
    }

    @Test
    void aTimerTakesLessThan48BytesBeyondItsMessageAndGivesThemBack() {
        int timers = 50_000;
        try (ChunkStorage storage = new ChunkStorage(16 << 10)) {
            TimerTable table = new TimerTable(storage, false);
            for (int i = 1; i <= timers; i++) {
                add(table, EIGHT_BYTES, i, i);
            }
            assertThat(table.bytes()).isBetween(timers * 40L, timers * 56L);

            while (table.live() > 1) {
                table.remove(table.first());
                table.compact(16);
            }

            assertThat(table.bytes()).isLessThan(64 << 10);
            assertThat(table.earliest()).isEqualTo(timers);
        }
    }

    @Test
    void theIndexOfNamesGrowsInSmallStepsAndGoesWithTheLastTimer() {
        try (ChunkStorage storage = new ChunkStorage(16 << 10)) {
            TimerTable table = new TimerTable(storage, true);
            for (int i = 1; i <= 50_000; i++) {
                long before = table.bytes();
                add(table, new TimerSpec("name " + i, Repeat.ONCE, 0, 1, (short) 1, new byte[8]), i, i);
                assertThat(table.bytes() - before).isLessThan(128 << 10);
            }

            while (table.live() > 0) {
                table.remove(table.first());
            }
            table.compact(1);

            assertThat(table.bytes()).isLessThan(128 << 10);
        }
    }

    @Test
    void atTheMemoryLimitEndedTimersMakeRoomForNewOnes() {
        try (ChunkStorage storage = new ChunkStorage(16 << 10, _ -> {
        }, () -> 2 << 20)) {
            TimerTable table = new TimerTable(storage, false);
            assertThatThrownBy(() -> {
                for (int i = 1; i < 1_000_000; i++) {
                    add(table, EIGHT_BYTES, i, i);
                }
            }).isInstanceOf(OutOfMemoryError.class).hasMessageContaining("kay.memory-limit");
            int most = table.live();

            for (int i = 0; i < most / 4; i++) {
                table.remove(table.first());
            }
            for (int i = 1; i <= most / 8; i++) {
                add(table, EIGHT_BYTES, most + i, 0);
            }

            assertThat(table.live()).isEqualTo(most - most / 4 + most / 8);
        }
    }
}
