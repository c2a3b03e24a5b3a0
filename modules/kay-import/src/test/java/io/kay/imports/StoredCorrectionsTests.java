package io.kay.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import io.kay.ActorSystem;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Promise;
import io.kay.imports.CorrectionLog.Entry;
import io.kay.imports.PastCorrection.About;
import io.kay.imports.PastCorrection.Begin;
import io.kay.imports.PastCorrection.Counts;
import io.kay.imports.PastCorrection.Sum;
import io.kay.imports.PastCorrection.Update;
import io.kay.simulation.Simulation;

/** Opens a snapshot with a finished and an unfinished {@code KayCorrection}. Time is virtual, or they would expire. */
@Promise(page = "docs/upgrading.md", value = "The corrections that a release has stored open whole")
class StoredCorrectionsTests {

    private static final Begin FINISHED = new Begin(new UUID(0, 1),
            new About(Instant.parse("2025-12-30T10:00:00Z"), "refund", "Wallet", "adjust", "Zoë", "a bug", 21));
    private static final Begin UNFINISHED = new Begin(new UUID(0, 2),
            new About(Instant.parse("2025-12-31T10:00:00Z"), "recall", "Coupon", "revoke", "olga", "a leak", 21));
    private static final Update END = new Update(new Counts("CORRECTED", 13, 9, 4, 5, 2, 3),
            List.of(new Sum("cents", "-25"), new Sum("fee.amount", "0.30")));

    @TempDir private Path directory;

    private ActorSystem start() {
        ActorSystemBuilder builder = new ActorSystemBuilder().partitions(1).snapshots(SnapshotSettings.in(directory));
        Imports.addTo(builder);
        return Simulation.inOrder().drive(builder).start();
    }

    private void check() {
        try (ActorSystem system = start()) {
            assertThat(CorrectionLog.latest(system)).containsExactly(
                    new Entry(UNFINISHED.about(), new Counts("UNFINISHED", 0, 0, 0, 0, 0, 21), List.of()),
                    new Entry(FINISHED.about(), END.counts(), END.sums()));
            assertThat(system.ask(FINISHED, END).join()).isFalse();
            assertThat(system.ask(UNFINISHED, END).join()).isTrue();
        }
    }

    /** This program wrote the stored snapshot. */
    @Test
    void theListSurvivesARestart() {
        try (ActorSystem system = start()) {
            system.ask(FINISHED, END).join();
            system.findOrSpawn(UNFINISHED).join();
        }
        check();
    }

    @Test
    void theStoredSnapshotOpens() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/test/resources/stored/corrections-1.zip"))) {
            FileSystemUtils.copyRecursively(zip.getPath("/"), directory);
        }
        check();
    }
}
