package io.kay.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

class DuplicateKeysTests {

    /** Keys of eight bytes are hashed in another way than the rest. */
    @Test
    void onlyEqualKeysAreDuplicatesWhateverTheirLength() throws IOException {
        List<byte[]> distinct = new ArrayList<>();
        for (int length = 0; length <= 2 * Long.BYTES; length++) {
            distinct.add(new byte[length]);
            for (int bit = 0; bit < length * Byte.SIZE; bit++) {
                byte[] key = new byte[length];
                key[bit / Byte.SIZE] = (byte) (1 << (bit % Byte.SIZE));
                distinct.add(key);
            }
        }
        int count = distinct.size();
        List<Long> distances = new ArrayList<>();

        try (DuplicateKeys keys = new DuplicateKeys()) {
            for (int row = 0; row < 2 * count; row++) {
                keys.add(distinct.get(row % count), row, row + 1L);
            }
            keys.report((_, line, firstLine) -> distances.add(line - firstLine));
        }

        assertThat(distances).hasSize(count).containsOnly((long) count);
    }
}
