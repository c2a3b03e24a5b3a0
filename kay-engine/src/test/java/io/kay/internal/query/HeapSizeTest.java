package io.kay.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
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

    @Test
    void aTupleCountsAsMuchAsAListOfItsValues() {
        List<@Nullable Object> values = Arrays.asList(7L, null, "Ann", "€".repeat(100), List.of(1, 2));
        Tuple tuple = new Tuple(0, values.size());

        values.forEach(tuple::append);

        assertThat(HeapSize.of(tuple)).isEqualTo(HeapSize.of(values));
    }
}
