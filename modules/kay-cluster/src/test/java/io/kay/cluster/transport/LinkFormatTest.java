package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.internal.link.Channel;
import io.kay.internal.link.Runs;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.Frame;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/** The bytes of version 5 of links, little-endian. Whoever changes them must raise the version in {@link Preamble}. */
class LinkFormatTest {

    private static final StreamId STREAM = new StreamId(1, 2, Channel.USER);

    private static String hex(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static void assertBytes(Frame frame, String header, String payload) {
        ByteBuffer body = FrameCodec.payload(frame);
        ByteBuffer head = ByteBuffer.allocate(FrameHeader.BYTES).order(ByteOrder.nativeOrder());
        FrameCodec.header(frame, body.remaining()).write(head, body);

        assertThat(hex(head.flip())).isEqualTo(header.replace(" ", ""));
        assertThat(hex(body)).isEqualTo(payload);
    }

    @Test
    void thePreambleStatesVersionFive() {
        assertThat(hex(Preamble.ours())).isEqualTo("4b4159054c000000");
    }

    @Test
    void aMachineWithVersionFourIsRefusedByName() {
        assertThatThrownBy(() -> Preamble.check(ByteBuffer.wrap(HexFormat.of().parseHex("4b4159044c000000"))))
                .hasMessageContainingAll("speaks version 4", "this one version 5", "Stop all machines once");
    }

    @Test
    void everyKindOfFrameKeepsItsBytes() {
        Block block = new Block(MemorySegment.ofArray(new byte[16]));
        block.load(1, 16);

        assertBytes(new Hello("c", "m", 3, List.of(new MessageClass("A", "()"))),
                "1d0000000101000000000000 00000000000000000000000000000000"
                        + " 00000000000000000000000000000000 00000000 a8563d4d",
                "00000000000000030000000163000000016d0000000141000000022829");
        assertBytes(new Frame.Heartbeat(true, 3),
                "000000000201000000000000 00000000000000000000000000000000"
                        + " 03000000000000000000000000000000 01000000 29ebf4fe",
                "");
        assertBytes(new Frame.Open(STREAM, 3, 4, 5, 6, 7),
                "000000000300010002000000 03000000040000000600000000000000"
                        + " 07000000000000000000000000000000 05000000 f4ffef87",
                "");
        assertBytes(new Frame.Messages(STREAM, 3, 4, Runs.of(5, 8), 6, 7, block),
                "100000000400010002000000 03000000040000000500000008000000"
                        + " 06000000000000000700000000000000 01000000 01a97275",
                "00000000000000000000000000000000");
        assertBytes(new Frame.Confirm(STREAM, 3, 4, 5, 6),
                "000000000500010002000000 03000000000000000400000000000000"
                        + " 05000000000000000600000000000000 00000000 a3fe7d1b",
                "");
        assertBytes(new Frame.Reopen(new StreamId(1, 2, Channel.ESSENTIAL), 3),
                "000000000601010002000000 03000000000000000000000000000000"
                        + " 00000000000000000000000000000000 00000000 a8a933e7",
                "");
    }

    @Test
    void theKindsOfEnvelopesKeepTheirNumbers() {
        assertThat(new byte[] {Envelope.MESSAGE, Envelope.SPAWN, Envelope.QUESTION, Envelope.ANSWER, Envelope.OPERATION,
                Envelope.TIMED, Envelope.COLLECT, Envelope.PAGE, Envelope.ARRIVAL, Envelope.TRY_SPAWN,
                Envelope.FIND_OR_SPAWN, Envelope.FIND, Envelope.SUCCESSORS})
                .containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12);
    }
}
