package io.kay.internal.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.Arena;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.message.Block;

class BlockTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"", "plain", "ÿ is the last narrow one", "Ā is the first wide one", "日本語", "a😀b", "\u0000"})
    void aTextComesOutAsItWentInWithinItsBound(String text) {
        Block block = new Block(Arena.ofAuto().allocate(1024));

        block.seek(3);
        block.putString(text);
        int end = block.cursor();
        block.seek(3);

        assertThat(block.nextString()).isEqualTo(text);
        assertThat(block.cursor()).isEqualTo(end);
        assertThat(end - 3).isLessThanOrEqualTo(Block.stringBound(text));
    }

    @Test
    void aRetainedBlockIsFreeWhenReaderAndSnapshotHaveBothLeft() {
        Block block = new Block(Arena.ofAuto().allocate(1024));

        for (int cut = 0; cut < 2; cut++) {
            assertThat(block.leave()).isTrue();
            block.hold();
            assertThat(block.leave()).isFalse();
            assertThat(block.leave()).isTrue();
        }
    }

    @Test
    void aBlockThatIsStillUnreadAtTheNextSnapshotIsRetainedAgain() {
        Block block = new Block(Arena.ofAuto().allocate(1024));
        block.hold();
        assertThat(block.leave()).isFalse();

        block.hold();

        assertThat(block.leave()).isFalse();
        assertThat(block.leave()).isTrue();
    }
}
