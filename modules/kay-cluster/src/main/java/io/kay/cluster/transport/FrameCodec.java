package io.kay.cluster.transport;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;

import io.kay.internal.link.Channel;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.Frame;
import io.kay.internal.link.stream.Frame.Confirm;
import io.kay.internal.link.stream.Frame.Heartbeat;
import io.kay.internal.link.stream.Frame.Messages;
import io.kay.internal.link.stream.Frame.Open;
import io.kay.internal.link.stream.Frame.Reopen;
import io.kay.message.Block;

/** Translates frames to their headers and back. */
final class FrameCodec {

    /** The fewest bytes that a message takes. */
    private static final int MESSAGE_BYTES = 16;

    private static final byte HELLO = 1;
    private static final byte HEARTBEAT = 2;
    private static final byte OPEN = 3;
    private static final byte MESSAGES = 4;
    private static final byte CONFIRM = 5;
    private static final byte REOPEN = 6;
    private static final byte CALL = 7;
    /** Precedes a frame of messages that have a trace context. Its payload is the text of that, in UTF-8. */
    static final byte TRACE = 8;
    static final int MOST_TRACE_BYTES = 8192;

    /** For frames that belong to no stream. */
    private static final StreamId NO_STREAM = new StreamId(0, 0, Channel.ESSENTIAL);
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private FrameCodec() {}

    /** The header of a frame whose payload is at hand. */
    static FrameHeader header(Frame frame, int length) {
        return switch (frame) {
            case Frame.Greeting _ -> new FrameHeader(length, HELLO, NO_STREAM, 0, 0, 0, 0, 0, 0);
            case Frame.OfCall call -> {
                CallPiece piece = (CallPiece) call;
                yield new FrameHeader(length, CALL, NO_STREAM, 0, 0, 0, piece.number(), piece.remaining(),
                        piece.kind());
            }
            case Heartbeat beat ->
                new FrameHeader(length, HEARTBEAT, NO_STREAM, 0, 0, 0, beat.time(), 0, beat.answer() ? 1 : 0);
            case Open open -> new FrameHeader(length, OPEN, open.stream(), open.opening(), open.sourceEpoch(),
                    open.run(), open.number(), 0, open.targetEpoch());
            case Messages messages -> new FrameHeader(length, MESSAGES, messages.stream(), messages.opening(),
                    messages.epoch(), messages.run(), messages.number(), messages.position(),
                    messages.block().messages());
            case Confirm confirm -> new FrameHeader(length, CONFIRM, confirm.stream(), confirm.opening(), 0,
                    confirm.run(), confirm.received(), confirm.allowed(), 0);
            case Reopen reopen -> new FrameHeader(length, REOPEN, reopen.stream(), reopen.opening(), 0, 0, 0, 0, 0);
        };
    }

    static FrameHeader traceHeader(int length) {
        return new FrameHeader(length, TRACE, NO_STREAM, 0, 0, 0, 0, 0, 0);
    }

    /** The bytes after the header. */
    static ByteBuffer payload(Frame frame) {
        return switch (frame) {
            case Hello hello -> hello.encode();
            case CallPiece piece -> piece.bytes().duplicate();
            case Messages messages ->
                messages.block().bytes().asSlice(0, messages.block().end()).asByteBuffer();
            default -> EMPTY;
        };
    }

    /**
     * Checks a length before anybody waits for the bytes.
     *
     * @throws MalformedFrameException if a frame of this kind is never as long
     */
    static void checkLength(FrameHeader header) {
        int most = switch (header.kind()) {
            case HELLO -> Hello.MOST_BYTES;
            case MESSAGES -> Messages.MOST_BYTES;
            case CALL -> CallPiece.MOST_BYTES;
            case TRACE -> MOST_TRACE_BYTES;
            default -> 0;
        };
        if (header.length() > most) {
            throw new MalformedFrameException("A frame of kind " + header.kind() + " has " + header.length()
                    + " bytes; at most " + most + " are possible");
        }
    }

    /**
     * The frame with a header and a payload.
     *
     * @param payload the frame uses its bytes
     * @throws MalformedFrameException if both contradict each other
     */
    static Frame frame(FrameHeader header, MemorySegment payload) {
        return switch (header.kind()) {
            case HELLO -> Hello.decode(payload.asByteBuffer());
            case HEARTBEAT -> new Heartbeat(header.count() != 0, header.number());
            case OPEN -> new Open(header.stream(), header.opening(), header.epoch(), header.count(),
                    header.run(), header.number());
            case MESSAGES -> new Messages(header.stream(), header.opening(), header.epoch(), header.run(),
                    header.number(), header.position(), block(payload, header.count()));
            case CONFIRM -> new Confirm(header.stream(), header.opening(), header.run(), header.number(),
                    header.position());
            case REOPEN -> new Reopen(header.stream(), header.opening());
            case CALL -> new CallPiece(header.number(), header.count(), header.position(), payload.asByteBuffer());
            default -> throw new MalformedFrameException("There is no frame of kind " + header.kind());
        };
    }

    private static Block block(MemorySegment payload, int messages) {
        if (messages <= 0 || messages > payload.byteSize() / MESSAGE_BYTES) {
            throw new MalformedFrameException(messages + " messages cannot take " + payload.byteSize() + " bytes");
        }
        Block block = new Block(payload);
        block.load(messages, block.capacity());
        return block;
    }
}
