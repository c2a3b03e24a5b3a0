package io.kay.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.internal.message.Decimals;
import io.kay.internal.row.DecimalWords;
import io.kay.message.Block;

class DecimalWordsTest {

    /** Mostly near the limits of a word, of a long and of a scale. */
    static BigDecimal number(Random random) {
        BigInteger unscaled = switch (random.nextInt(4)) {
            case 0 -> BigInteger.TEN.pow(random.nextInt(21)).subtract(BigInteger.valueOf(random.nextInt(2)));
            case 1 -> BigInteger.TWO.pow(random.nextInt(66)).subtract(BigInteger.valueOf(random.nextInt(2)));
            case 2 -> new BigInteger(random.nextInt(600), random);
            default -> BigInteger.valueOf(random.nextInt(20));
        };
        int[] scales = {0, 0, 1, 2, 2, 17, -3, 127, 128, -128, -129, 30_000};
        return new BigDecimal(random.nextBoolean() ? unscaled : unscaled.negate(),
                scales[random.nextInt(scales.length)]);
    }

    private static List<BigDecimal> numbers() {
        Random random = new Random(1);
        return Stream.generate(() -> number(random)).limit(10_000).toList();
    }

    @Test
    void sixteenDigitsArePackedExactly() {
        for (BigDecimal number : numbers()) {
            long word = DecimalWords.pack(number);
            assertThat(DecimalWords.isPacked(word))
                    .isEqualTo(number.precision() <= 16 && number.scale() >= -128 && number.scale() <= 127);
            if (DecimalWords.isPacked(word)) {
                assertThat(DecimalWords.unpack(word)).isEqualTo(number);
            }
        }
    }

    @Test
    void aMessageHasTheBytesThatPagesAndOlderMachinesRead() {
        Block block = new Block(MemorySegment.ofArray(new byte[300]));
        for (BigDecimal number : numbers()) {
            block.seek(0);
            Decimals.put(block, number);
            block.seek(0);
            assertThat((int) block.nextShort()).isEqualTo(number.scale());
            assertThat(block.nextBytes()).isEqualTo(number.unscaledValue().toByteArray());
            int end = block.cursor();
            block.seek(0);
            assertThat(Decimals.next(block)).isEqualTo(number);
            assertThat(block.cursor()).isEqualTo(end).isEqualTo(Decimals.bound(number, "price"));
        }
    }
}
