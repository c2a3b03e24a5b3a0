package io.kay.cluster.transport;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.stream.Frame;
import io.kay.message.TraceContext;

/** Writes frames to a connection, several at once, straight from their blocks. One thread. */
final class FrameWriter {

    /** Most frames that one call of the operating system takes. */
    static final int MOST = 32;

    private final Wire wire;
    private final ByteBuffer headers =
            ByteBuffer.allocateDirect(MOST * FrameHeader.BYTES).order(ByteOrder.nativeOrder());
    private final ByteBuffer[] buffers = new ByteBuffer[3 * MOST];
    private int count;
    private long bytes;
    private OneWayTags tags = OneWayTags.NONE;

    FrameWriter(Wire wire) {
        this.wire = wire;
    }

    /** Writes the first bytes of a connection. */
    void writePreamble() throws IOException {
        wire.write(new ByteBuffer[] {Preamble.ours()}, 1);
    }

    /** Adds a frame to those to be written; at most {@link #MOST}. */
    void add(Frame frame) {
        if (frame instanceof Frame.Messages messages) {
            addTrace(messages.block().trace());
        }
        ByteBuffer payload = FrameCodec.payload(frame);
        if (frame instanceof Frame.Messages) {
            payload = tags.apply(payload);
        }
        int start = headers.position();
        FrameCodec.header(frame, payload.remaining()).write(headers, FrameHeader.covered(payload, wire));
        bytes += FrameHeader.BYTES + payload.remaining();
        buffers[count++] = headers.slice(start, FrameHeader.BYTES);
        if (payload.hasRemaining()) {
            buffers[count++] = payload;
        }
    }

    /** Says which tags the other side needs replaced. Before the first messages. */
    void replace(OneWayTags needed) {
        tags = needed;
    }

    private void addTrace(@Nullable TraceContext context) {
        if (context == null) {
            return;
        }
        byte[] text = context.text().getBytes(StandardCharsets.UTF_8);
        if (text.length <= FrameCodec.MOST_TRACE_BYTES) {
            ByteBuffer frame = ByteBuffer.allocate(FrameHeader.BYTES + text.length).order(ByteOrder.nativeOrder());
            FrameCodec.traceHeader(text.length).write(frame, FrameHeader.covered(ByteBuffer.wrap(text), wire));
            buffers[count++] = frame.put(text).flip();
            bytes += frame.remaining();
        }
    }

    boolean isFull() {
        return headers.remaining() == 0;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Number of added frames. */
    int frames() {
        return headers.position() / FrameHeader.BYTES;
    }

    /**
     * Writes the added frames.
     *
     * @return number of bytes
     */
    long write() throws IOException {
        try {
            wire.write(buffers, count);
            return bytes;
        } finally {
            headers.clear();
            count = 0;
            bytes = 0;
        }
    }
}
