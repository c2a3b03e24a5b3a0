package io.kay.cluster.transport;

import io.kay.internal.inbox.BlockPool;

/** A TCP connection that carries frames. One thread reads, one writes; any thread closes. */
final class Connection implements AutoCloseable {

    private final Wire wire;
    private final FrameReader reader;
    private final FrameWriter writer;

    Connection(Wire wire, BlockPool memory) {
        this.wire = wire;
        this.reader = new FrameReader(wire, memory);
        this.writer = new FrameWriter(wire);
    }

    FrameReader reader() {
        return reader;
    }

    FrameWriter writer() {
        return writer;
    }

    /** Ends the connection; both threads then get an exception. The one that reads closes the reader. */
    @Override
    public void close() {
        wire.close();
    }

    /** Ends a connection that no other thread uses. */
    void discard() {
        wire.close();
        reader.close();
    }
}
