package io.kay.erasure;

import static io.kay.erasure.ErasureTest.admit;
import static io.kay.erasure.ErasureTest.patient;
import static io.kay.erasure.ErasureTest.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.ResumeAction;
import io.kay.Snapshot;
import io.kay.SnapshotSettings;
import io.kay.engine.Engine;
import io.kay.erasure.ErasureTest.Way;
import io.kay.failure.FailurePolicy;
import io.kay.internal.storage.file.Copies;

/** State that 72ba3d1d stored has the remains of what was erased. Its first snapshots after the upgrade have none. */
class StoredLeftoversTest {

    private static final Path STORED = Path.of("src", "test", "resources", "stored", "leftovers", "72ba3d1d");

    @TempDir Path directory;

    /** Has written the stored directory. All that has a mark is erased, and a panic is open. */
    public static void main(String[] arguments) {
        try (Engine system = ErasureTest.builder(Way.COMMITS, SnapshotSettings.in(Path.of(arguments[0])).keep(1))
                .failurePolicy(FailurePolicy.PANIC)
                .start()) {
            KeyAddress<Patient> dying = admit(system, Mark.KEY.text(9), false);
            system.ask(admit(system, "shortened", false), new Patient.Shorten(false)).join();
            KeyAddress<Patient> failing = admit(system, "fails", true);
            for (int i = 0; i < 30; i++) {
                admit(system, "stays no " + i % 10 + i / 10, true);
            }
            system.send(dying, new Patient.Die());
            // Leaves marks behind its values, where the rollback of the panic brings them back.
            system.ask(failing, new Patient.FillAndRefuse()).exceptionally(_ -> false).join();
            system.send(system.spawn(new Sample.Take(false)), new Sample.Shorten());
            system.send(system.spawn(new Sample.Take(false)), new Sample.Die());
            system.trySpawn(new Sample.Take(true)).join();
            Id<Sample> last = system.trySpawn(new Sample.Take(false)).join();
            system.send(last, new Sample.Die());
            system.sendAfter(Duration.ofDays(1), failing, new Patient.Note(Mark.TIMER.text(20))).cancel();
            await().until(() -> system.actors(Sample.class).count() == 2);
            var _ = system.ask(failing, new Patient.Shorten(true));
            await().until(system::isPanicked);
        }
    }

    @BeforeEach
    void copy() {
        Copies.copy(STORED, directory);
    }

    private Engine start(Way way) {
        return ErasureTest.builder(way, SnapshotSettings.in(directory)).failurePolicy(FailurePolicy.PANIC).start();
    }

    @ParameterizedTest
    @EnumSource
    void theyLeaveWithTheFirstSnapshots(Way way) throws IOException {
        assertThat(Mark.in(directory)).contains(Mark.KEY, Mark.STRING, Mark.BOUNDED_TEXT, Mark.BYTES, Mark.NUMBER,
                Mark.DECIMAL, Mark.LIST, Mark.RECORD_LIST, Mark.LONG_MAP, Mark.TEXT_LIST, Mark.TEXT_MAP, Mark.TIMER);

        try (Engine system = start(way)) {
            system.snapshot().join();
            system.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();
            await().until(system::isPanicked);
            system.resume(_ -> true, ResumeAction.SKIP_MESSAGE).join();
            system.snapshot().join();
            Snapshot last = system.snapshot().join();

            assertThat(Mark.in(directory)).containsExactly(Mark.STAYS);
            assertThat(Files.readAllLines(directory.resolve(last.name()).resolve("manifest")))
                    .filteredOn(line -> line.startsWith("store "))
                    .hasSize(3) // two types, and the tombstones of one
                    .allMatch(line -> line.endsWith(" cleared"));
            assertThat(read(system, patient("stays no 00"))).isEqualTo(read(system, admit(system, "new", true)));
            assertThat(read(system, patient("shortened"))).startsWith("-".repeat(20), "-");
        }
    }

    /** That version left a removed element of a page where it was, and did not save it for a rollback. */
    @ParameterizedTest
    @EnumSource
    void theRollbackOfAStoredPanicStillFindsWhatItsHandlerRemoved(Way way) {
        try (Engine system = start(way)) {
            system.snapshot().join();
        }
        try (Engine system = start(way)) {
            system.resume(_ -> true, ResumeAction.RETRY_MESSAGE).join();
            await().until(system::isPanicked);

            assertThat(system.panics().getFirst().before()).containsEntry("string", Mark.STAYS.text(40))
                    .hasEntrySatisfying("textList", list -> assertThat(list)
                            .hasToString(List.of(Mark.STAYS.text(160), Mark.STAYS.text(40)).toString()));
        }
    }
}
