package io.kay.cluster.transport;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.stream.Frame;
import io.kay.message.Block;
import io.kay.message.TraceContext;

/**
 * Reads frames from a connection. Its buffer grows only with bytes that have arrived, whatever length a frame claims. One
 * thread.
 */
final class FrameReader implements AutoCloseable {

    private static final int BUFFER_BYTES = 1 << 18;

    private final Wire wire;
    private final BlockPool memory;
    private final int usualCapacity;
    private Block buffer;
    private ByteBuffer view;
    private int from;
    private int to;
    private long bytes;

    FrameReader(Wire wire, BlockPool memory) {
        this.wire = wire;
        this.memory = memory;
        this.buffer = memory.acquire(BUFFER_BYTES);
        this.usualCapacity = buffer.capacity();
        this.view = view(buffer);
    }

    private static ByteBuffer view(Block block) {
        return block.bytes().asByteBuffer().order(ByteOrder.nativeOrder());
    }

    /**
     * Waits for the first bytes of a connection.
     *
     * @throws MalformedFrameException if the other side speaks another protocol, version or byte order
     */
    void readPreamble() throws IOException {
        require(Preamble.BYTES);
        Preamble.check(view.slice(from, Preamble.BYTES));
        from += Preamble.BYTES;
    }

    /**
     * Waits for the next frame. Its block is valid until the next call.
     *
     * @throws MalformedFrameException if the bytes are no frame
     * @throws EOFException if the connection has ended
     */
    Frame next() throws IOException {
        FrameHeader header = awaitFrame();
        TraceContext context = null;
        if (header.kind() == FrameCodec.TRACE && header.equals(FrameCodec.traceHeader(header.length()))) {
            byte[] text = new byte[header.length()];
            buffer.copyTo(from, text, 0, text.length);
            from += text.length;
            context = new TraceContext(new String(text, StandardCharsets.UTF_8), null);
            header = awaitFrame();
        }
        Frame frame = FrameCodec.frame(header, buffer.bytes().asSlice(from, header.length()));
        from += header.length();
        if (frame instanceof Frame.Messages messages) {
            messages.block().trace(context);
        }
        return frame;
    }

    /** Reads a header, and waits until the buffer has the intact payload. */
    private FrameHeader awaitFrame() throws IOException {
        require(FrameHeader.BYTES);
        ByteBuffer head = ByteBuffer.allocate(FrameHeader.BYTES).order(ByteOrder.nativeOrder());
        head.put(0, view, from, FrameHeader.BYTES);
        FrameHeader header = FrameHeader.read(head.duplicate().order(ByteOrder.nativeOrder()));
        FrameCodec.checkLength(header);
        from += FrameHeader.BYTES;
        require(header.length());
        FrameHeader.verify(head,
                FrameHeader.covered(view.duplicate().limit(from + header.length()).position(from), wire));
        return header;
    }

    /** Number of bytes read since the last call. */
    long takeBytes() {
        long taken = bytes;
        bytes = 0;
        return taken;
    }

    private void require(int length) throws IOException {
        if (from == to) {
            from = 0;
            to = 0;
            if (buffer.capacity() > usualCapacity && length <= usualCapacity) {
                replace(usualCapacity);
            }
        }
        while (to - from < length) {
            makeRoom(length);
            int count = wire.read(view.limit(view.capacity()).position(to));
            if (count < 0) {
                throw new EOFException("The connection was closed by the other side");
            }
            to += count;
            bytes += count;
        }
    }

    private void makeRoom(int length) {
        if (from + length > view.capacity() && from > 0) {
            buffer.copyFrom(buffer, from, 0, to - from);
            to -= from;
            from = 0;
        }
        if (to == view.capacity()) {
            replace(Math.min(2 * to, BlockPool.MAX_MESSAGE_BYTES));
        }
    }

    private void replace(int capacity) {
        Block larger = memory.acquire(capacity);
        larger.copyFrom(buffer, 0, 0, to);
        memory.release(buffer);
        buffer = larger;
        view = view(larger);
    }

    @Override
    public void close() {
        memory.release(buffer);
    }
}
