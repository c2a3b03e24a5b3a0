package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IndexTableTest {

    @AutoClose private final ChunkStorage storage = new ChunkStorage();
    private final IndexTable table = new IndexTable(storage);

    @Test
    @Slow
    void itFindsWhatAListOfHashesHas() {
        Seeds.of(IndexTableTest.class, 3, 10).forEach(seed -> {
            Random random = new Random(seed);
            int[] hashes = random.ints(1 + random.nextInt(300)).map(hash -> hash << random.nextInt(8)).toArray();
            List<Integer> model = new ArrayList<>();
            table.clear();
            for (int step = 0; step < 8000; step++) {
                int hash = hashes[random.nextInt(1 + random.nextInt(hashes.length))];
                int choice = random.nextInt(10);
                if (model.isEmpty() || choice < (step / 2000 % 2 == 0 ? 5 : 1)) {
                    table.append(hash);
                    model.add(hash);
                } else if (choice < 6) {
                    table.removeLast();
                    model.removeLast();
                } else {
                    int row = random.nextInt(model.size());
                    table.set(row, hash);
                    model.set(row, hash);
                }
                int sought = hashes[random.nextInt(hashes.length)];
                IntStream.Builder found = IntStream.builder();
                table.rows(sought, found);
                int[] expected = IntStream.range(0, model.size()).filter(row -> model.get(row) == sought).toArray();
                assertThat(found.build().sorted().toArray()).isEqualTo(expected);
                assertThat(table.count(sought)).isEqualTo(expected.length);
            }
        });
    }

    /** With a search through the rows of one hash, this would take hours. */
    @Test
    void aRowTakesAtMost23BytesWhileAMillionWithOneHashComeAndGo() {
        double most = 0;
        for (int row = 0; row < 1_000_000; row++) {
            table.append(7);
            most = Math.max(most, bytesOfRow());
        }
        for (int row = 0; row < 1_000_000; row += 2) {
            table.set(row, 7 + (1 << 30));
        }
        assertThat(table.count(7)).isEqualTo(500_000);
        long taken = storage.allocatedBytes();
        while (table.size() > 0) {
            table.removeLast();
            most = Math.max(most, bytesOfRow());
        }

        assertThat(most).isBetween(16.0, 23.0);
        assertThat(table.bytes()).isZero();
        assertThat(storage.allocatedBytes()).isLessThan(taken * 2 / 3);
    }

    private double bytesOfRow() {
        return table.size() < 256 ? 0 : (double) table.bytes() / table.size();
    }
}
