package io.kay.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Seeds;

class UnreadRowsTest {

    @Test
    void eachSurvivorIsReadOnceAndNoNewbornAtAll() {
        Seeds.of(UnreadRowsTest.class, 100, 300).forEach(seed -> {
            Random random = new Random(seed);
            int count = random.nextInt(300);
            List<Integer> rows = new ArrayList<>(IntStream.range(0, count).boxed().toList());
            UnreadRows unread = new UnreadRows(count);
            List<Integer> read = new ArrayList<>();
            for (int from = count / 2; from >= 0; from = unread.first()) {
                read.addAll(rows.subList(from, from + unread.take(from, random.nextInt(1, 130))));
                for (int i = random.nextInt(20); i > 0 && !rows.isEmpty(); i--) {
                    int dead = random.nextInt(rows.size());
                    unread.replace(dead, rows.size() - 1);
                    rows.set(dead, rows.getLast());
                    rows.removeLast();
                }
                rows.addAll(Collections.nCopies(random.nextInt(10), -1));
            }

            assertThat(read).doesNotHaveDuplicates().doesNotContain(-1);
            assertThat(rows).allMatch(one -> one < 0 || read.contains(one));
        });
    }
}
