package io.kay.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.NamedTimer;
import io.kay.engine.Engine;
import io.kay.internal.storage.file.Copies;

/** A stored journal with each kind of record gives the log that its run had, with the same times. */
class StoredEventsTest {

    private static final String LOG = "log.txt";

    @TempDir private Path directory;

    private static List<String> log(Engine system) {
        return Desk.lines(system, 0).stream().map(Desk.Line::toString).toList();
    }

    @Test
    void formatThreeIsReplayed() throws IOException {
        Copies.copy(Path.of("src", "test", "resources", "stored", "events", "format-3"), directory);
        try (Engine system = Desk.builder(directory).start()) {
            assertThat(Desk.notes(system, 0))
                    .containsExactly(0L, 100L, 1L, 2L, 100L, 3L, Desk.ALARM, 4L, Desk.TIMED_OUT);
            assertThat(log(system)).isEqualTo(Files.readAllLines(directory.resolve(LOG)));
            assertThat(system.timers()).extracting(NamedTimer::name).containsExactly("kept");
        }
    }
}
