package io.kay.internal.row;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecimalContentTest {

    @ParameterizedTest
    @ValueSource(longs = {0, 1, -7, 10, -120, 123_456_789, 9_999_999_999_999_999L, -9_999_999_999_999_999L,
            10_000_000_000_000_000L, Long.MAX_VALUE, Long.MIN_VALUE})
    void theContentIsTheTextOfBigDecimalAtEveryScale(long unscaled) {
        for (int scale = -150; scale <= 150; scale++) {
            BigDecimal number = BigDecimal.valueOf(unscaled, scale);
            byte[] content = ("\0" + number).getBytes(ISO_8859_1);
            long word = DecimalWords.pack(number);

            assertThat(DecimalWords.ofContent(content)).as("%s", number).isEqualTo(word);
            if (DecimalWords.isPacked(word)) {
                assertThat(DecimalWords.content(word)).as("%s", number).isEqualTo(content);
            }
        }
    }
}
