package io.kay.internal.query.heap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapSizeTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 20, 5000})
    void oneWideCharDoublesAText(int length) {
        String start = "é".repeat(length - 1);

        assertThat(HeapSize.of(start + "e") - HeapSize.of("")).isEqualTo(length);
        assertThat(HeapSize.of(start + "€") - HeapSize.of("")).isEqualTo(2L * length);
    }
}
