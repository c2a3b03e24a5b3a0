package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.Channel;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.Frame;
import io.kay.internal.link.stream.Frame.Confirm;
import io.kay.internal.link.stream.Frame.Heartbeat;
import io.kay.internal.link.stream.Frame.Messages;
import io.kay.internal.link.stream.Frame.Open;
import io.kay.internal.link.stream.Frame.Reopen;
import io.kay.internal.memory.ChunkStorage;
import io.kay.message.Block;

@Slow
class FrameTest {

    private static final StreamId STREAM = new StreamId(7, 16_383, Channel.USER);

    private final ChunkStorage storage = new ChunkStorage();
    private final BlockPool memory = new BlockPool(storage, 1 << 14);

    /** A connection whose bytes arrive in pieces of random size. */
    private static final class Pieces implements Wire {

        private final ByteArrayOutputStream written = new ByteArrayOutputStream();
        private final Random random;
        private ByteBuffer unread = ByteBuffer.allocate(0);

        Pieces(long seed) {
            random = new Random(seed);
        }

        void arrives(byte... bytes) {
            unread = ByteBuffer.wrap(bytes);
        }

        @Override
        public int read(ByteBuffer target) {
            if (!unread.hasRemaining()) {
                return -1;
            }
            int length = Math.min(Math.min(unread.remaining(), target.remaining()), 1 + random.nextInt(100_000));
            target.put(unread.slice(unread.position(), length));
            unread.position(unread.position() + length);
            return length;
        }

        @Override
        public void write(ByteBuffer[] buffers, int count) {
            for (int i = 0; i < count; i++) {
                byte[] bytes = new byte[buffers[i].remaining()];
                buffers[i].get(bytes);
                written.writeBytes(bytes);
            }
        }

        @Override
        public void close() {}
    }

    @AfterEach
    void releaseMemory() {
        storage.close();
    }

    private Messages messages(int bytes, Random random) {
        Block block = memory.acquire(bytes);
        for (int i = 0; i < bytes; i++) {
            block.putByte(i, (byte) random.nextInt());
        }
        block.load(1 + random.nextInt(bytes / 16), bytes);
        return new Messages(STREAM, 1, 2, 3, random.nextLong(1L << 62), random.nextLong(1L << 62), block);
    }

    private static byte[] bytesOf(Frame... frames) throws IOException {
        Pieces wire = new Pieces(0);
        FrameWriter writer = new FrameWriter(wire);
        for (Frame frame : frames) {
            writer.add(frame);
            if (writer.isFull()) {
                writer.write();
            }
        }
        writer.write();
        return wire.written.toByteArray();
    }

    private static void assertSame(Frame read, Frame written) {
        if (read instanceof Messages got && written instanceof Messages sent) {
            assertThat(got.block().messages()).isEqualTo(sent.block().messages());
            assertThat(got.block().bytes().mismatch(sent.block().bytes().asSlice(0, sent.block().end()))).isEqualTo(-1);
            assertThat(new Messages(got.stream(), got.opening(), got.epoch(), got.run(), got.number(),
                    got.position(), sent.block())).isEqualTo(sent);
        } else {
            assertThat(read).isEqualTo(written);
        }
    }

    @Test
    void eachFrameComesOutAsItWentIn() throws IOException {
        Random random = new Random(1);
        List<Frame> frames = new ArrayList<>(List.of(
                new Hello("city", "m1", -5,
                        List.of(new MessageClass("a.B", "MESSAGE (int ö)"), new MessageClass("", ""))),
                new Open(STREAM, 1, -2, 3, -4, 5), new Confirm(STREAM, 1, -2, 3, Long.MAX_VALUE), new Reopen(STREAM, 9),
                new Heartbeat(true, Long.MAX_VALUE), new Heartbeat(false, 0)));
        for (int i = 0; i < 100; i++) {
            frames.add(messages(16 + random.nextInt(1 << random.nextInt(4, 20)), random));
        }

        Pieces wire = new Pieces(2);
        wire.arrives(bytesOf(frames.toArray(Frame[]::new)));

        try (FrameReader reader = new FrameReader(wire, memory)) {
            for (Frame frame : frames) {
                assertSame(reader.next(), frame);
            }
            assertThatThrownBy(reader::next).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void theLargestMessagePassesAndItsMemoryIsGivenBack() throws IOException {
        Block block = memory.acquire(BlockPool.MAX_MESSAGE_BYTES);
        block.putLong(BlockPool.MAX_MESSAGE_BYTES - 8, 42);
        block.load(1, BlockPool.MAX_MESSAGE_BYTES);
        Messages largest = new Messages(STREAM, 1, 1, 1, 0, 0, block);
        Pieces wire = new Pieces(3);
        wire.arrives(bytesOf(new Reopen(STREAM, 1), largest, new Reopen(STREAM, 2)));

        try (FrameReader reader = new FrameReader(wire, memory)) {
            reader.next();
            assertSame(reader.next(), largest);
            memory.release(block);
            assertThat(reader.next()).isEqualTo(new Reopen(STREAM, 2));
        }

        assertThat(storage.allocatedBytes()).isLessThan(BlockPool.MAX_MESSAGE_BYTES);
    }

    @Test
    void aFrameThatClaimsToBeLargeTakesNoMemoryUntilItsBytesArrive() throws IOException {
        byte[] bytes = bytesOf(messages(1 << 20, new Random(4)));
        ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).putInt(0, BlockPool.MAX_MESSAGE_BYTES);
        Pieces wire = new Pieces(5);
        wire.arrives(bytes);

        try (FrameReader reader = new FrameReader(wire, memory)) {
            assertThatThrownBy(reader::next).isInstanceOf(EOFException.class);
        }

        assertThat(storage.allocatedBytes()).isLessThan(8 << 20);
    }

    /** Changes bytes, lengths included. A frame is read as it was written, or refused. */
    @Test
    void damagedBytesAreRefused() throws IOException {
        int refused = 0;
        for (long seed = Seeds.first(), end = seed + 20_000; seed < end; seed++) {
            Random random = new Random(seed);
            Frame[] frames = {new Open(STREAM, 1, 2, 3, 4, 5), messages(16 + random.nextInt(200), random),
                    new Hello("city", "m1", 5, List.of(new MessageClass("a.B", "c"))), new Heartbeat(true, 1)};
            byte[] bytes = bytesOf(frames);
            for (int i = random.nextInt(4); i >= 0; i--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            Pieces wire = new Pieces(seed);
            wire.arrives(bytes);
            try (FrameReader reader = new FrameReader(wire, memory)) {
                for (Frame frame : frames) {
                    assertSame(reader.next(), frame);
                }
            } catch (MalformedFrameException | EOFException e) {
                refused++;
            } finally {
                memory.release(((Messages) frames[1]).block());
            }
        }
        assertThat(refused).isGreaterThan(15_000);
    }

    /** What a peer can send that computes the right checksum. */
    @Test
    void meaninglessFramesWithTheRightChecksumAreRefused() throws IOException {
        for (long seed = Seeds.first(), end = seed + 20_000; seed < end; seed++) {
            Random random = new Random(seed);
            byte[] payload = new byte[random.nextInt(100)];
            random.nextBytes(payload);
            ByteBuffer frame = ByteBuffer.allocate(FrameHeader.BYTES + payload.length)
                    .order(ByteOrder.nativeOrder());
            new FrameHeader(payload.length, (byte) random.nextInt(10), STREAM, random.nextInt(), random.nextInt(),
                    random.nextInt(), random.nextLong(), random.nextLong(), random.nextInt(-2, 8)).write(frame,
                            ByteBuffer.wrap(payload));
            frame.put(payload);
            Pieces wire = new Pieces(seed);
            wire.arrives(frame.array());
            try (FrameReader reader = new FrameReader(wire, memory)) {
                reader.next();
            } catch (MalformedFrameException e) {
                assertThat(e).hasMessageNotContainingAny("null");
            }
        }
    }
}
