package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

@Slow
class RowTreeTest {

    @AutoClose private final ChunkStorage storage = new ChunkStorage();
    private final RowTree tree = new RowTree(storage);

    private void insert(int row, long key) {
        tree.insert(row, key, other -> row > other);
    }

    @Test
    void itHasTheOrderOfASortedListWhileItGrowsAndShrinks() {
        Seeds.of(RowTreeTest.class, 3, 10).forEach(seed -> {
            Random random = new Random(seed);
            long[] keys = LongStream
                    .concat(LongStream.of(Long.MAX_VALUE, Long.MIN_VALUE, 0, 1), random.longs(1 << random.nextInt(12)))
                    .toArray();
            List<Long> model = new ArrayList<>();
            tree.clear();
            for (int step = 0; step < 24_000; step++) {
                long key = keys[random.nextInt(keys.length)];
                int choice = random.nextInt(10);
                if (model.isEmpty() || choice < (step / 6000 % 2 == 0 ? 6 : 0)) {
                    tree.raiseRowLimit();
                    insert(model.size(), key);
                    model.add(key);
                } else if (choice < 7) {
                    tree.lowerRowLimit();
                    model.removeLast();
                } else {
                    int row = random.nextInt(model.size());
                    tree.remove(row);
                    insert(row, key);
                    model.set(row, key);
                }
                if (step % 500 == 0) {
                    compare(model, key);
                }
            }
        });
    }

    private void compare(List<Long> model, long key) {
        List<Integer> sorted =
                IntStream.range(0, model.size()).boxed().sorted(Comparator.comparing(model::get)).toList();
        assertThat(Stream.iterate(0, place -> place < tree.end(), tree::next).map(tree::row)).isEqualTo(sorted);
        assertThat(Stream.iterate(tree.end(), place -> place > 0, tree::previous).map(tree::previous).map(tree::row))
                .isEqualTo(sorted.reversed());
        assertThat(tree.distance(tree.seek(key, _ -> false), tree.seek(key, _ -> true), model.size()))
                .isEqualTo(Collections.frequency(model, key));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, -1, 0x9E3779B97F4A7C15L})
    void aRowTakesAtMost25BytesWhileItGrowsAnd32WhileItShrinks(long stride) {
        double most = 0;
        for (int row = 0; row < 200_000; row++) {
            tree.raiseRowLimit();
            insert(row, row * stride);
            most = Math.max(most, bytesOfRow());
        }
        assertThat(most).isBetween(16.0, 25.0);
        while (tree.rowLimit() > 0) {
            tree.lowerRowLimit();
            most = Math.max(most, bytesOfRow());
        }
        assertThat(most).isLessThanOrEqualTo(32);
        assertThat(tree.bytes()).isZero();
    }

    private double bytesOfRow() {
        return (double) tree.bytes() / Math.max(2000, tree.rowLimit());
    }
}
