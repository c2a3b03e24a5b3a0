package io.kay.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.Message;
import io.kay.NamedTimer;
import io.kay.engine.Engine;
import io.kay.storage.file.Copies;

/** A stored journal with each kind of record gives the log that its run had, with the same times. */
class StoredEventsTest {

    private static final String LOG = "log.txt";

    @TempDir private Path directory;

    /** Writes such a directory, and ends as in a crash. */
    public static void main(String[] args) throws IOException {
        Path to = Path.of(args[0]);
        Engine system = Desk.builder(to).chunkBytes(4096).start();
        Id<Desk> desk = system.trySpawn(new Desk.Open(0)).join();
        Outside.broken = true;
        Outside.silent = true;
        for (int i = 0; i < 3; i++) {
            system.send(desk, new Desk.Risk(1));
        }
        await().until(system::isPanicked);
        system.snapshot().join();
        Outside.broken = false;
        system.resume().join();
        Id<Visit> visit = system.trySpawn(new Visit.Begin("ann", true)).join();
        for (Message<Desk> message : List.of(new Desk.Later(3), new Desk.Ring(), new Desk.Work(4),
                new Desk.Consult(visit))) {
            int before = Desk.notes(system, 0).size();
            system.sendAfter(Duration.ofMillis(1), desk, message);
            await().until(() -> Desk.notes(system, 0).size() > before);
        }
        system.sendEvery(Duration.ofDays(1), desk, new Desk.Note(5)).cancel();
        system.timer("gone").sendEvery(Duration.ofDays(1), desk, new Desk.Note(6)).cancel();
        system.timer("kept").sendEvery(Duration.ofDays(1), Desk.at(1), new Desk.Note(7));
        Files.write(to.resolve(LOG), log(system));
        Runtime.getRuntime().halt(0);
    }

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
