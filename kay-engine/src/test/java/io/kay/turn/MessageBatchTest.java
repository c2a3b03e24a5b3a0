package io.kay.turn;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.CutProbe;
import io.kay.engine.Engine;
import io.kay.message.Block;
import io.kay.store.ChunkPart;
import io.kay.store.ChunkSink;
import io.kay.store.InstanceStore;

class MessageBatchTest {

    private static final int INSTANCES = 2000;

    private final List<ChunkPart> copied = new ArrayList<>();
    private final ChunkSink snapshot = new ChunkSink() {

        @Override
        public boolean isWanted() {
            return true;
        }

        @Override
        public MemorySegment memory(long bytes) {
            return MemorySegment.ofArray(new byte[(int) bytes]);
        }

        @Override
        public void save(ChunkPart part, MemorySegment copy) {
            copied.add(part);
        }

        @Override
        public void fail(Throwable reason) {
            throw new AssertionError(reason);
        }
    };

    @Test
    void aBatchEndsWhereAChunkIsCopiedSoThatHandlersDoNotWaitForMore() {
        try (Engine system = new ActorSystemBuilder().partitions(1)
                .chunkBytes(4 << 10)
                .actorType(Account.class)
                .actorType(Bank.class)
                .build()) {
            Partition partition = CutProbe.partition(system, "Account");
            InstanceStore store = partition.store();
            for (int slot = 0; slot < INSTANCES; slot++) {
                store.spawn(Id.bits(0, partition.type().number(), slot, 1));
            }
            int ofChunk = store.contiguous(0);
            for (int row : new int[] {0, 1, ofChunk, 2 * ofChunk, 2, 3 * ofChunk, 4 * ofChunk}) {
                system.send(new Id<Account>(store.id(row)), new Account.Refuse());
            }
            partition.fetchFromIngress();
            Block block = Objects.requireNonNull(partition.turn().user().current());
            MessageBatch batch = new MessageBatch(partition.type(), store, new NamedRecipients(store));

            store.image("rows", snapshot);

            List<Integer> batches = new ArrayList<>();
            for (int offset = block.readOffset(); offset < block.end(); offset = batch.end(batches.getLast() - 1)) {
                batches.add(batch.decode(block, offset, MessageBatch.MAX));
            }
            assertThat(batches).containsExactly(1, 2, 1, 2, 1);
            assertThat(copied).as("also for the last message, which is decoded alone").hasSize(5);
        }
    }
}
