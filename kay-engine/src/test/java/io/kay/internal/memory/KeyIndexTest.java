package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Slow;

@Slow
class KeyIndexTest {

    private final ChunkStorage storage = new ChunkStorage();
    private final KeyIndex index = new KeyIndex(storage);

    @AfterEach
    void close() {
        storage.close();
    }

    private Set<Integer> rows(int hash) {
        Set<Integer> rows = new HashSet<>();
        for (long entry = index.first(hash); entry != KeyIndex.NONE; entry = index.next(entry, hash)) {
            assertThat(rows.add(index.row(entry))).isTrue();
        }
        return rows;
    }

    /** With few different hashes many rows share one, with many the index grows. */
    @ParameterizedTest
    @ValueSource(ints = {50, 3000, 1 << 30})
    void itHoldsWhatAMapHolds(int hashes) {
        SplittableRandom random = new SplittableRandom(hashes);
        Map<Integer, Integer> model = new HashMap<>();
        List<Integer> alive = new ArrayList<>();
        for (int step = 0; step < 200_000; step++) {
            boolean grows = (step / 40_000 & 1) == 0;
            if (alive.isEmpty() || (random.nextInt(10) < (grows ? 8 : 2) && alive.size() < 20 * (long) hashes)) {
                int hash = random.nextInt(hashes) * 0x9E3779B9;
                index.add(hash, step);
                model.put(step, hash);
                alive.add(step);
            } else {
                int row = alive.set(random.nextInt(alive.size()), alive.getLast());
                alive.removeLast();
                index.remove(model.remove(row), row);
            }
        }

        Map<Integer, Set<Integer>> byHash = new HashMap<>();
        model.forEach((row, hash) -> byHash.computeIfAbsent(hash, _ -> new HashSet<>()).add(row));
        assertThat(byHash).isNotEmpty().allSatisfy((hash, rows) -> assertThat(rows(hash)).isEqualTo(rows));
        assertThat(rows(12345)).isEmpty();
    }

    @Test
    void anEntryTakesAtMostSixteenBytesHoweverManyThereAre() {
        SplittableRandom random = new SplittableRandom(1);
        for (int row = 0; row < 4_000_000; row++) {
            index.add(random.nextInt(), row);
            if (row > 2_000_000 && row % 10_000 == 0) {
                assertThat((double) index.bytes() / row).as("bytes at %d", row).isLessThan(16);
            }
        }
    }

    @Test
    void tooManyKeysWithOneHashAreRefused() {
        for (int row = 0; row < 1022; row++) {
            assertThat(index.add(7, row)).isTrue();
        }

        assertThat(index.add(7, 1022)).isFalse();
        assertThat(rows(7)).hasSize(1022);
        for (int row = 0; row < 1022; row++) {
            index.remove(7, row);
        }
        assertThat(rows(7)).isEmpty();
    }
}
