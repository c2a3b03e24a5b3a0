package io.kay.internal.guard;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DigitsTest {

    @ParameterizedTest
    @CsvSource(delimiter = ':', value = {"0:0", "999:999", "1000:1,000", "27000000:27,000,000"})
    void groupsHaveThreeDigits(long number, String text) {
        assertThat(Digits.grouped(number)).isEqualTo(text);
    }
}
