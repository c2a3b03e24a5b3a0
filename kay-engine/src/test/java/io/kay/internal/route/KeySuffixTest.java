package io.kay.internal.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.lang.foreign.MemorySegment;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

import org.junit.jupiter.api.Test;

import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/** What other machines may write behind a message. */
class KeySuffixTest {

    private static final int PAYLOAD = 16;

    private final SplittableRandom random = new SplittableRandom(7);
    private final KeyFormat text = format(StateField.of("key", FieldKind.STRING, 8));
    private final KeyFormat composite = format(StateField.of("key.line", FieldKind.INT, 8),
            StateField.text("key.name", 12, 10), StateField.of("key.id", FieldKind.UUID, 40));

    private static KeyFormat format(StateField... fields) {
        return new KeyFormat("Device", "key", new StateLayout(List.of(fields), 256));
    }

    private static byte[] message(byte[] key) {
        byte[] suffix = KeySuffix.of(key);
        byte[] message = new byte[PAYLOAD + suffix.length];
        System.arraycopy(suffix, 0, message, PAYLOAD, suffix.length);
        return message;
    }

    private static int check(byte[] message, KeyFormat format) {
        return KeySuffix.check(MemorySegment.ofArray(message), 0, message.length, format);
    }

    @Test
    void aKeyEndsThePayload() {
        assertThat(check(message(text.encode(new Object[] {"SN-4711"})), text)).isEqualTo(PAYLOAD);
        assertThat(check(message(composite.encode(new Object[] {7, "\u20AC", new UUID(1, 2)})), composite))
                .isEqualTo(PAYLOAD);
    }

    @Test
    void wrongBytesAreRefused() {
        for (KeyFormat format : List.of(text, composite)) {
            byte[] message = message(
                    format.encode(format == text ? new Object[] {"SN-4711"} : new Object[] {7, "x", new UUID(1, 2)}));
            for (int at = PAYLOAD; at < message.length; at++) {
                byte[] wrong = message.clone();
                wrong[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                assertThatExceptionOfType(MalformedMessageException.class).as("byte " + at)
                        .isThrownBy(() -> check(wrong, format));
            }
        }
    }

    @Test
    void bytesWithTheRightHashThatAreNoKeyAreRefused() {
        for (int i = 0; i < 10_000; i++) {
            byte[] key = new byte[random.nextInt(40)];
            random.nextBytes(key);
            byte[] message = message(key);
            assertThatExceptionOfType(MalformedMessageException.class).as(Arrays.toString(key))
                    .isThrownBy(() -> check(message, composite));
        }
    }
}
