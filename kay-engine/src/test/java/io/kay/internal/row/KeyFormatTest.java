package io.kay.internal.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

class KeyFormatTest {

    private static final UUID SOME = new UUID(0x1234, 0x5678);

    private static KeyFormat format(StateField... fields) {
        return new KeyFormat("Device", "key", new StateLayout(List.of(fields), 256));
    }

    private final KeyFormat text = format(StateField.of("key", FieldKind.STRING, 8));
    private final KeyFormat composite = format(StateField.of("key.line", FieldKind.INT, 8),
            StateField.text("key.name", 12, 10), StateField.of("key.id", FieldKind.UUID, 40),
            StateField.enumeration("key.unit", 60, List.of("SECONDS", "DAYS")),
            StateField.of("keys", FieldKind.LONG, 70));

    /** Snapshots and journals contain these. */
    @Test
    void hashesNeverChange() {
        assertThat(
                List.of(text.encode(new Object[] {"SN-4711"}), text.encode(new Object[] {"a longer name, in \u20AC"}),
                        composite.encode(new Object[] {1, "x", SOME, TimeUnit.DAYS})))
                .extracting(KeyFormat::hash)
                .containsExactly(-6211773313948468605L, -1516000362347335929L, -2041919615833248282L);
    }

    @Test
    void similarKeysHaveDifferentHashesInEachHalf() {
        Set<Integer> upper = new HashSet<>();
        int[] partitions = new int[8];
        for (int i = 0; i < 10_000; i++) {
            long hash = KeyFormat.hash(text.encode(new Object[] {"SN-" + i}));
            upper.add((int) (hash >>> 32));
            partitions[(int) hash & 7]++;
        }

        assertThat(upper).hasSizeGreaterThan(9_990);
        assertThat(Arrays.stream(partitions)).allMatch(count -> count > 1100 && count < 1400);
    }

    @Test
    void partsAreKeptApartAndShown() {
        assertThat(composite.show(composite.encode(new Object[] {7, "x", SOME, TimeUnit.DAYS})))
                .isEqualTo("7 x " + SOME + " DAYS");
        assertThat(text.show(text.encode(new Object[] {"\u20AC 1"}))).isEqualTo("\u20AC 1");
    }

    @Test
    void aTextThatDoesNotFitIsRefused() {
        assertThatThrownBy(() -> composite.encode(new Object[] {1, "01234567890", SOME, TimeUnit.DAYS}))
                .hasMessage("Device.key.name: a key of 11 chars, but @MaxLength declares 10; raise it or use shorter"
                        + " keys");
    }
}
