package io.kay.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.kay.message.Block;

/**
 * The bytes of version 1 of the pages' protocol. Open pages outlive an upgrade of the server, so whoever changes
 * them must raise the version, unless older pages skip the addition.
 */
class PageProtocolTest {

    @Test
    void theVersionIsOne() {
        assertThat(Hello.PROTOCOL).isEqualTo(1);
        assertThat(HandshakeCheck.PROTOCOL).isEqualTo("kay.1");
    }

    @Test
    void theHeaderOfARecordKeepsItsBytes() {
        ByteBuffer header = ByteBuffer.allocate(WireRecord.HEADER).order(ByteOrder.LITTLE_ENDIAN);
        WireRecord.header(header, 24, (short) 5, WireRecord.QUESTION, 7);

        assertThat(HexFormat.of().formatHex(header.array())).isEqualTo("18000000050002000700000000000000");
    }

    @Test
    void theHelloOfAPageKeepsItsBytes() {
        String hex = "01000000 0900000000000000 04000000746f 020000006b 0300000000000000 01000000 0200000041";
        byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));

        assertThat(Hello.read(new Block(MemorySegment.ofArray(bytes)), 0, bytes.length))
                .isEqualTo(new Hello(1, "to", "k", 3, List.of("A")));
    }

    @Test
    void kindsOutcomesAndCloseCodesKeepTheirNumbers() {
        assertThat(new byte[] {WireRecord.MESSAGE, WireRecord.QUESTION, WireRecord.ANSWER, WireRecord.HELLO,
                WireRecord.REFUSED, WireRecord.PANIC, WireRecord.BYE, WireRecord.UNKNOWN_TAGS, WireRecord.RECEIVED})
                .containsExactly(0, 2, 3, 16, 17, 18, 19, 20, 21);
        assertThat(new byte[] {WireRecord.ANSWERED, WireRecord.NOBODY, WireRecord.PANICKED, WireRecord.REJECTED,
                WireRecord.REFUSED_BY_HANDLER}).containsExactly(0, 1, 2, 3, 8);
        assertThat(Stream.of(CloseCode.values()).map(code -> code + " " + code.number())).contains("BYE 1000",
                "GOING_AWAY 1001", "PROTOCOL 4001", "VIOLATION 4003", "GONE 4004", "INTERRUPTED 4006", "SLOW 4008",
                "RATE 4009", "REPLACED 4010", "SIGN_IN 4012", "FULL 4013");
        assertThat(new byte[] {WireRecord.PING, WireRecord.MESSAGE_BY_KEY, WireRecord.QUESTION_BY_KEY})
                .containsExactly(22, 23, 24);
        assertThat(Stream.of(PageRefusal.values()).map(refusal -> refusal + " " + refusal.number()))
                .containsExactly("NOBODY 0", "FORBIDDEN 1", "FOREIGN_ID 2", "FULL 3", "INVALID 4");
        assertThat(WireRecord.FRAME_BYTES).isEqualTo(65_536);
    }
}
