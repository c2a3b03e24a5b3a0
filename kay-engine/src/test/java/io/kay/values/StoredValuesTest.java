package io.kay.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.storage.file.Copies;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.simulation.Simulation;

/** Directories of killed systems, with decimals in every place where kay stores them. */
class StoredValuesTest {

    private static final Purse.Pay PAY = new Purse.Pay(7, new BigDecimal("0.50"));

    @TempDir Path directory;

    private Simulation simulation = Simulation.inOrder();

    private Engine start(Path in, boolean commits) {
        simulation = Simulation.inOrder();
        return simulation.drive(new ActorSystemBuilder().actorType(Purse.class)
                .failurePolicy(FailurePolicy.PANIC)
                .panicScope(PanicScope.INSTANCE)
                .snapshots(SnapshotSettings.in(in).keep(1))
                .commits(commits)).start();
    }

    private void settle() {
        for (int steps = 0; simulation.step(); steps++) {
            assertThat(steps).isLessThan(100_000);
        }
    }

    private static Purse.Add add(String amount) {
        return new Purse.Add(new BigDecimal(amount));
    }

    /** Writes such a directory. The arguments are an empty one to work in, and the target. */
    void main(String[] paths) {
        try (Engine system = start(Path.of(paths[0]), paths[1].endsWith("commits"))) {
            Id<Purse> small = system.spawn(new Purse.Open(new BigDecimal("10.00")));
            Id<Purse> large = system.spawn(new Purse.Open(new BigDecimal("-12345678901234567890.5")));
            system.ask(small, PAY).join();
            system.send(small, add("1.0"));
            var _ = system.sendAfter(Duration.ofMinutes(1), large, add("0.125"));
            settle();
            system.snapshot().join();
            system.send(large, add("0.25"));
            settle();
            Purse.BROKEN.set(true);
            system.send(small, add("1E+20"));
            system.send(small, add("-1E+20")); // waits behind the panic
            settle();
            Copies.copy(Path.of(paths[0]), Path.of(paths[1]));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"format-3-journal", "format-3-commits", "format-4-journal", "format-4-commits",
            "format-5-journal", "format-5-commits"})
    void itOpensWholeAndIsStoredInTheNewestFormat(String stored) throws IOException {
        Copies.copy(Path.of("src/test/resources/stored/values", stored), directory);
        boolean commits = stored.endsWith("commits");
        Purse.BROKEN.set(true);
        try (Engine system = start(directory, commits)) {
            settle();
            Panic panic = system.panics().getFirst();
            assertThat(panic.before()).hasToString("{balance=10.50, unset=0, scales=[1]}");
            assertThat(panic.after()).hasToString("{balance=100000000000000000010.50, unset=0, scales=[1, -20]}");
            Purse.BROKEN.set(false);
            system.resume(panic.number(), ResumeAction.RETRY_MESSAGE).join();
            assertThat(system.ask(new Id<Purse>(panic.id().bits()), PAY).join()).isEqualTo("9.50");
            long end = simulation.time() + Duration.ofMinutes(2).toNanos();
            do {
                settle();
            } while (simulation.moveToTimer(end));
        }
        assertThat(SnapshotDirectory.snapshots(directory).getLast().resolve("manifest")).content()
                .startsWith("kay-snapshot 8");
        try (Engine system = start(directory, commits)) {
            assertThat(system.collect(system.all(Purse.class), new Purse.Show(), Collectors.toList()).join())
                    .containsExactlyInAnyOrder("10.50 0 [1, -20, -20]", "-12345678901234567890.125 0 [2, 3]");
        }
    }
}
