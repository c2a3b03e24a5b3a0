package io.kay.internal.timer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.foreign.ValueLayout;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.kay.internal.memory.ChunkLoader;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.HeapSnapshot;
import io.kay.internal.memory.TimerTableImage;

class EndedTimersTest {

    private static String savedBodies(TimerTable table, ChunkStorage storage) {
        HeapSnapshot snapshot = new HeapSnapshot();
        TimerTableImage image = table.rows.image("test", 0, table.lastNumber(), snapshot);
        ChunkLoader loader = snapshot.complete(table.rows::saveNext, storage);
        return image.bodies()
                .parts()
                .stream()
                .map(part -> new String(loader.load(part).toArray(ValueLayout.JAVA_BYTE), ISO_8859_1))
                .collect(Collectors.joining());
    }

    @Test
    void aCompactionUnderWayLeavesNoCopyOfATimerThatEnds() {
        try (ChunkStorage storage = new ChunkStorage()) {
            TimerTable table = new TimerTable(storage, false);
            for (int number = 1; number <= 1000; number++) {
                byte[] message = ("<message " + number + ">").getBytes(ISO_8859_1);
                TimerSpec spec = new TimerSpec(null, Repeat.ONCE, 0, 1, (short) 0, message);
                table.reserve(spec);
                table.schedule(table.add(spec, number, number), number);
            }
            for (int number = 1; number <= 600; number++) {
                table.remove(table.find(number));
            }
            table.compact(700);
            assertThat(savedBodies(table, storage)).contains("<message 650>");

            table.remove(table.find(650));

            assertThat(table.needsCompaction()).isTrue();
            assertThat(savedBodies(table, storage)).contains("<message 651>")
                    .doesNotContain("<message 650>", "<message 599>");
        }
    }
}
