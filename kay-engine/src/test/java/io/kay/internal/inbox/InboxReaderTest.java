package io.kay.internal.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/** How blocks are joined for links. {@code QueueViewTest} shows that looking at an inbox keeps its order. */
class InboxReaderTest {

    private static final int MESSAGE_BYTES = 16;

    private final ChunkStorage storage = new ChunkStorage(ChunkStorage.CHUNK_BYTES);
    private final BlockPool pool = new BlockPool(storage, 64 * MESSAGE_BYTES);
    private final InboxReader reader = new InboxReader(new Inbox(), false);
    private long sent;

    @AfterEach
    void close() {
        storage.close();
    }

    private Block offer(int messages) {
        Block block = pool.acquireFitting(messages * MESSAGE_BYTES);
        for (int i = 0; i < messages; i++) {
            Envelope.write(block, block.end(), MESSAGE_BYTES, (short) 0, Envelope.MESSAGE, sent++, 0, 0);
            block.append(block.end() + MESSAGE_BYTES, false);
        }
        reader.inbox.offer(block);
        return block;
    }

    private static List<Long> contents(Block block) {
        return LongStream.range(0, block.messages())
                .mapToObj(i -> Envelope.recipient(block, (int) i * MESSAGE_BYTES))
                .toList();
    }

    @Test
    void smallBlocksAreJoinedInTheirOrderAndLargeOnesAreNotCopied() {
        for (int i = 0; i < 66; i++) {
            offer(1);
        }
        Block large = offer(10);

        assertThat(contents(reader.takeJoined(pool))).isEqualTo(LongStream.range(0, 64).boxed().toList());
        assertThat(reader.inbox.messages()).isEqualTo(12);
        assertThat(contents(reader.takeJoined(pool))).containsExactly(64L, 65L);
        assertThat(reader.takeJoined(pool)).isSameAs(large);
        assertThat(reader.takeJoined(pool)).isNull();
        assertThat(reader.inbox.bytes()).isZero();
    }

    @Test
    void aSnapshotKeepsTheBlocksAsTheyWere() {
        offer(1);
        offer(2);
        List<RetainedBlock> retained = new ArrayList<>();
        reader.retain(retained);

        assertThat(contents(reader.takeJoined(pool))).containsExactly(0L, 1L, 2L);

        assertThat(retained).map(one -> contents(one.block())).containsExactly(List.of(0L), List.of(1L, 2L));
    }
}
