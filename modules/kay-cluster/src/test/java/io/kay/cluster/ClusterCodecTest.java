package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Random;

import org.junit.jupiter.api.Test;

import io.kay.cluster.ClusterEntry.Up;
import io.kay.fixtures.Seeds;

class ClusterCodecTest {

    @Test
    void aNewerVersionIsRefusedWithAWayOut() {
        byte[] bytes = ClusterCodec.write(new Up("a", 1));
        bytes[0] = 9;

        assertThatThrownBy(() -> ClusterCodec.entry(bytes)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("version 9")
                .hasMessageContaining("Start all machines with the same version of kay");
    }

    @Test
    void damagedBytesAreAnEntryOrRefused() {
        Seeds.of(ClusterCodecTest.class, 5, 10).forEach(this::damage);
    }

    private void damage(long seed) {
        Random random = new Random(seed);
        RandomEntries entries = new RandomEntries(random);
        ClusterTable table = ClusterTable.EMPTY;
        for (int i = 0; i < 500; i++) {
            ClusterEntry entry = entries.next(table);
            table = table.apply(entry).table();
            byte[] damaged = random.nextBoolean() ? ClusterCodec.write(entry) : ClusterCodec.write(table);
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            damaged = Arrays.copyOf(damaged, damaged.length - random.nextInt(2));
            try {
                assertThat(table.apply(ClusterCodec.entry(damaged))).isNotNull();
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageMatching(".+");
            }
        }
    }
}
