package io.kay.internal.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.internal.row.KeyFormat;

class KeyFilterTest {

    private static final Path STORED = Path.of("src/test/resources/stored/key-filter-1");

    private static long hash(int key) {
        return KeyFormat.hashOfValue(key);
    }

    /** It has the keys 0 to 999 of the type with the number 1. */
    @Test
    void aStoredFilterKnowsAllItsKeysAndHardlyAnyOther() throws IOException {
        byte[] bytes = Files.readAllBytes(STORED);
        KeyFilter filter = KeyFilter.decode(bytes);

        assertThat(IntStream.range(0, 1000)).allMatch(key -> filter.mayContain(1, hash(key)));
        assertThat(IntStream.range(1000, 101_000).filter(key -> filter.mayContain(1, hash(key))).count())
                .isLessThan(200);
        assertThat(IntStream.range(0, 1000).filter(key -> filter.mayContain(2, hash(key))).count()).isLessThan(5);
        assertThat(filter.encode()).isEqualTo(bytes);
    }
}
