package io.kay.internal.row;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import org.junit.jupiter.api.Test;

/** Hashes are in stored indexes, and choose partitions and domains: with others, no key finds its instance. */
class KeyHashTest {

    /** The bytes of a key depend on its values, not on the fields that store them. */
    private static long hash(Object... parts) {
        List<StateField> fields = new ArrayList<>();
        for (int i = 1; i <= parts.length; i++) {
            fields.add(new StateField("key." + i, FieldKind.LONG, 8 * i, 8, List.of(), 0, List.of(), List.of()));
        }
        return KeyFormat.hash(
                new KeyFormat("Type", "key", new StateLayout(fields, 8 + 8 * parts.length, false)).encode(parts));
    }

    @Test
    void theHashesOfAllKindsOfKeysNeverChange() {
        assertThat(hash("")).isEqualTo(0x0000000000000000L);
        assertThat(hash("a")).isEqualTo(0x66F6A845720D6B67L);
        assertThat(hash("Größe 12")).isEqualTo(0x8D26692B44117AD6L);
        assertThat(hash("鍵 and a longer text")).isEqualTo(0x72C35CD777290F77L);
        assertThat(hash(0L)).isEqualTo(0x68ECF1CACB69F37BL);
        assertThat(hash(-1_000_000_007L)).isEqualTo(0xAD898C550032DF0DL);
        assertThat(hash(-500)).isEqualTo(0xDF0B2419C2BFAFC1L);
        assertThat(hash(new UUID(31, -1))).isEqualTo(0x28B8FCA25A16901AL);
        assertThat(hash(DayOfWeek.MONDAY)).isEqualTo(0xA7B865F2BFA6D59BL);
        assertThat(hash("hall 1", 4, DayOfWeek.FRIDAY)).isEqualTo(0x83CE427C0C52C52EL);
    }
}
