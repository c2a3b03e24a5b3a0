package io.kay.internal.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.MemorySegment;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Seeds;
import io.kay.internal.inbox.RetainedBlock;
import io.kay.message.Block;

class InvariantsTest {

    @Test
    void aBrokenInvariantFailsItsSeedAlthoughTheErrorIsCaught() {
        Block overread = new Block(MemorySegment.ofArray(new byte[32]));
        overread.readOffset(16);
        Seeds seeds = Seeds.of(InvariantsTest.class, 1, 1);

        assertThatThrownBy(() -> seeds.forEach(_ -> UserCode.call(() -> RetainedBlock.own(overread))))
                .hasRootCauseMessage("Broken invariant: reading ends with the last message");

        overread.clear();
        seeds.forEach(_ -> assertThat(RetainedBlock.own(overread).to()).isZero());
    }
}
