package io.kay.internal.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.math.BigDecimal;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;

import io.kay.runs.Reading;

/** Messages between machines as bytes, and in pieces. */
class WireTest {

    @Test
    void readingsArriveExactly() {
        Protocol.Envelope sent = new Protocol.Envelope(1, "grüße", -5,
                new Protocol.End(new Protocol.Outcome(3, List.of(new Reading(3, "a", Long.MAX_VALUE),
                        new Reading(3, "b", 0.1), new Reading(3, "c", new BigDecimal("1.50E+9"))), null)));

        assertThat(Wire.read(Wire.write(sent), Protocol.Envelope.class)).isEqualTo(sent);
    }

    @Test
    void requestsAndRepliesOfAnyLengthPassInShortCalls() {
        Pieces receiver = new Pieces(8);
        for (int out = 0; out < 26; out++) {
            for (int back = 0; back < 26; back++) {
                byte[] request = bytes(out);
                byte[] reply = bytes(back);

                assertThat(new Pieces(8).send(request, call -> {
                    byte[] response = receiver.receive(call, arrived -> {
                        assertThat(arrived).isEqualTo(request);
                        return reply;
                    });
                    assertThat(Math.max(call.length, response.length)).isLessThanOrEqualTo(13 + 8);
                    return response;
                })).isEqualTo(reply);
            }
        }
    }

    @Test
    void aReceiverThatHasRestartedTakesNoRestForTheWhole() {
        assertThatIllegalStateException()
                .isThrownBy(() -> new Pieces(8).send(bytes(9), call -> new Pieces(8).receive(call, _ -> bytes(0))));
    }

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }
}
