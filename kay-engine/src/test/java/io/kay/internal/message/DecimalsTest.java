package io.kay.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.MemorySegment;
import java.math.BigDecimal;
import java.math.BigInteger;

import org.junit.jupiter.api.Test;

import io.kay.message.Block;

/** Random numbers and wrong bytes are tested beside the processor. */
class DecimalsTest {

    private final Block block = new Block(MemorySegment.ofArray(new byte[300]));

    private static BigDecimal number(int bits, int scale) {
        return new BigDecimal(BigInteger.ONE.shiftLeft(bits).subtract(BigInteger.ONE), scale);
    }

    @Test
    void theLargestNumbersComeBackFromTheirBytes() {
        for (BigDecimal number : new BigDecimal[] {number(2047, Short.MAX_VALUE),
                number(2047, Short.MIN_VALUE).negate(),
                BigDecimal.ZERO, new BigDecimal("19.90")}) {
            block.seek(0);
            Decimals.put(block, number);
            int end = block.cursor();
            block.seek(0);

            assertThat(Decimals.next(block)).isEqualTo(number);
            assertThat(Decimals.bound(number, "Offer.price")).isEqualTo(end);
            assertThat(Decimals.check(block, 0, end, "Offer.price")).isEqualTo(end);
        }
    }

    @Test
    void theSenderLearnsThatANumberIsTooLong() {
        assertThatThrownBy(() -> Decimals.bound(number(2048, 2), "Offer.price")).hasMessage("Offer.price has 617 digits"
                + " and the scale 2; messages carry numbers of up to 616 digits with scales from -32768 to 32767, so round"
                + " it");
        assertThatThrownBy(() -> Decimals.bound(new BigDecimal("1E-32768"), "Offer.price"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("Offer.price has 1 digits and the scale 32768; ");
    }

    @Test
    void aNumberWithoutBytesOrWithTooManyIsRefused() {
        for (int size : new int[] {0, Decimals.MAX_BYTES + 1}) {
            block.putInt(Short.BYTES, size);

            assertThatThrownBy(() -> Decimals.check(block, 0, 300, "Offer.price"))
                    .isInstanceOf(MalformedMessageException.class)
                    .hasMessage("Offer.price: the number is out of range");
        }
    }
}
