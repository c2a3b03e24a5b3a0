package io.kay.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.MemorySegment;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import io.kay.message.Block;

/** What codecs make of these checks is tested beside the processor, with a million wrong messages. */
class BlockCheckTest {

    private final Block block = new Block(MemorySegment.ofArray(new byte[64]));

    private static void assertRefused(ThrowingCallable check) {
        assertThatThrownBy(check).isInstanceOf(MalformedMessageException.class).hasMessageStartingWith("Item.name: ");
    }

    @Test
    void bytesMayReachTheEndAndNotFurther() {
        assertThat(BlockCheck.bytes(10, 18, 8, "Item.name")).isEqualTo(18);
        assertRefused(() -> BlockCheck.bytes(10, 17, 8, "Item.name"));
    }

    @Test
    void aTextEndsWhereItIsReadTo() {
        for (String text : new String[] {"", "narrow", "wide \u1234"}) {
            block.seek(3);
            block.putString(text);
            int end = block.cursor();

            assertThat(BlockCheck.text(block, 3, end, "Item.name")).isEqualTo(end);
            assertRefused(() -> BlockCheck.text(block, 3, end - 1, "Item.name"));
        }
    }

    @Test
    void aTextOfFourGigabytesIsRefused() {
        block.putInt(0, -1);

        assertRefused(() -> BlockCheck.text(block, 0, 64, "Item.name"));
    }

    @Test
    void elementsNeedTheirBytes() {
        block.putInt(0, 3);

        assertThat(BlockCheck.count(block, 0, 4 + 3 * 8, 8, "Item.name")).isEqualTo(3);
        assertThat(BlockCheck.elements(block, 0, 64, 8, "Item.name")).isEqualTo(4 + 3 * 8);
        assertRefused(() -> BlockCheck.count(block, 0, 4 + 3 * 8 - 1, 8, "Item.name"));
    }

    @Test
    void aNumberOfElementsThatIsNegativeOrOverflowsIsRefused() {
        for (int count : new int[] {-1, Integer.MIN_VALUE, 1 << 29, Integer.MAX_VALUE}) {
            block.putInt(0, count);

            assertRefused(() -> BlockCheck.elements(block, 0, 64, 8, "Item.name"));
        }
    }

    @Test
    void valuesThatNobodyWritesAreRefused() {
        block.putByte(0, (byte) 1);
        BlockCheck.bool(block, 0, "Item.name");
        block.putByte(0, (byte) 2);
        assertRefused(() -> BlockCheck.bool(block, 0, "Item.name"));

        block.putShort(0, (short) 2);
        BlockCheck.constant(block, 0, 3, "Item.name");
        assertRefused(() -> BlockCheck.constant(block, 0, 2, "Item.name"));
        block.putShort(0, (short) -1);
        assertRefused(() -> BlockCheck.constant(block, 0, 3, "Item.name"));

        BlockCheck.depth(BlockCheck.MAX_DEPTH, "Item.name");
        assertRefused(() -> BlockCheck.depth(BlockCheck.MAX_DEPTH + 1, "Item.name"));
    }
}
