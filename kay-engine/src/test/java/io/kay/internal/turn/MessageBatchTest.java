package io.kay.internal.turn;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.CutProbe;
import io.kay.engine.Engine;
import io.kay.internal.memory.ChunkPart;
import io.kay.internal.memory.ChunkSink;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.turn.run.Partition;
import io.kay.message.Block;
import io.kay.turn.Account;
import io.kay.turn.Bank;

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

    @AutoClose private final Engine system = new ActorSystemBuilder().partitions(1)
            .chunkBytes(4 << 10)
            .actorType(Account.class)
            .actorType(Bank.class)
            .build();
    private final Partition partition = CutProbe.partition(system, "Account");
    private final InstanceStore store = partition.store();
    private final MessageBatch batch = new MessageBatch(partition.type(), store, new NamedRecipients(store));

    @BeforeEach
    void spawn() {
        for (int slot = 0; slot < INSTANCES; slot++) {
            store.spawn(Id.bits(0, partition.type().number(), slot, 1));
        }
    }

    private Block messagesTo(int... rows) {
        for (int row : rows) {
            system.send(new Id<Account>(store.id(row)), new Account.Raise());
        }
        partition.fetchFromIngress();
        return Objects.requireNonNull(partition.turn().user().current());
    }

    @Test
    void aBatchEndsWhereAChunkIsCopiedSoThatHandlersDoNotWaitForMore() {
        int ofChunk = store.contiguous(0);
        Block block = messagesTo(0, 1, ofChunk, 2 * ofChunk, 2, 3 * ofChunk, 4 * ofChunk);

        store.image("rows", snapshot);
        IntStream.range(0, 5).forEach(chunk -> replaceUntilFull(chunk * ofChunk));

        List<Integer> batches = new ArrayList<>();
        for (int offset = block.readOffset(); offset < block.end(); offset = batch.end(batches.getLast() - 1)) {
            batches.add(batch.decode(block, offset, MessageBatch.MAX));
        }
        assertThat(batches).containsExactly(1, 2, 1, 2, 1);
        assertThat(copied).as("also for the last message, which is decoded alone").hasSize(5);
    }

    @Test
    void aChunkIsCopiedAlsoIfItHasAllRecipients() {
        Block block = messagesTo(0, 1, 2);

        store.image("rows", snapshot);
        replaceUntilFull(0);
        batch.decode(block, block.readOffset(), MessageBatch.MAX);

        assertThat(copied).hasSize(1);
    }

    @Test
    void aBatchGoesOnWhileItsChunksKeepWhatItReplaces() {
        int ofChunk = store.contiguous(0);
        Block block = messagesTo(0, 1, ofChunk, 2 * ofChunk, 2, 3 * ofChunk);

        store.image("rows", snapshot);

        assertThat(batch.decode(block, block.readOffset(), MessageBatch.MAX)).isEqualTo(6);
        assertThat(copied).isEmpty();
    }

    /** Afterwards the next write to the chunk that begins with a row has it copied. */
    private void replaceUntilFull(int first) {
        for (int row = first + 3; !store.willCopy(row); row++) {
            store.touch(row);
        }
    }

    @Test
    void aDeathEndsARunOnlyBeforeTheNextMessageToTheDeadInstance() {
        Block block = messagesTo(0, 1, 2, 1, 3);
        batch.decode(block, block.readOffset(), MessageBatch.MAX);

        die(0);
        assertThat(batch.sameHandler(1)).isEqualTo(5);
        die(1);
        assertThat(batch.sameHandler(2)).isEqualTo(3);
        assertThat(batch.sameHandler(4)).isEqualTo(5);
    }

    private void die(int message) {
        store.remove(batch.rows[message]);
        batch.died(message, store.count());
    }
}
