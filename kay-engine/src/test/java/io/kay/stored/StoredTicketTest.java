package io.kay.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.KeyAddress;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.Copies;
import io.kay.simulation.MachineClock;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;

/** Alarms, idle times, requests, answer handles and texts in a snapshot. */
@Slow
class StoredTicketTest {

    private static final KeyAddress<Ticket> TICKET = new KeyAddress<>(Ticket.class, "one");

    @TempDir private Path directory;

    private ActorTestKit start() {
        return ActorTestKit.of(Ticket.class)
                .settings(builder -> builder.partitions(1)
                        .askTimeout(Duration.ofDays(1))
                        .snapshots(SnapshotSettings.in(directory)))
                .inOrder();
    }

    /** This test wrote the stored snapshot. */
    @Test
    void aSnapshotOfThisBuildOpens() {
        try (ActorTestKit kit = start()) {
            kit.findOrSpawn(new Ticket.Open("one"));
            assertThat(kit.ask(TICKET, new Ticket.Note("a", "süß"))).isEqualTo(1);
            assertThat(kit.ask(TICKET, new Ticket.Note("b", "süß"))).isEqualTo(2);
            var _ = kit.system().ask(TICKET, new Ticket.Await("c"));
            kit.run();
        }

        check();
    }

    @Test
    void theStoredSnapshotOfFormat3Opens() {
        Copies.copy(Stored.ROOT.resolve("ticket/format-3"), directory);

        check();
    }

    /** This test wrote the stored snapshot, whose clock has jumped. */
    @Test
    void aSnapshotAfterAJumpOfTheClockOpens() {
        Simulation simulation = Simulation.inOrder();
        MachineClock clock = new MachineClock(simulation);
        clock.wrongBy(Duration.ofDays(-365));
        ActorSystemBuilder builder = clock.drive(new ActorSystemBuilder().actorType(Ticket.class))
                .partitions(1)
                .snapshots(SnapshotSettings.in(directory));
        try (ActorTestKit kit = new ActorTestKit(builder.start(), simulation, "in order", "inOrder()")) {
            kit.findOrSpawn(new Ticket.Open("one"));
            kit.ask(TICKET, new Ticket.Note("a", "before"));
            clock.wrongBy(Duration.ZERO);
            kit.ask(TICKET, new Ticket.Note("b", "after"));
        }

        checkAfterJump();
    }

    @Test
    void theStoredSnapshotWithAJumpOpens() {
        Copies.copy(Stored.ROOT.resolve("ticket/jumps"), directory);

        checkAfterJump();
    }

    private void checkAfterJump() {
        try (ActorTestKit kit = start()) {
            kit.advance(Duration.ofHours(23));
            assertThat(kit.ask(TICKET, new Ticket.Note("a", "before"))).isEqualTo(1);
            assertThat(kit.ask(TICKET, new Ticket.Note("b", "after"))).isEqualTo(2);
            kit.advance(Duration.ofHours(2));
            assertThat(kit.ask(TICKET, new Ticket.Note("b", "after"))).isEqualTo(3);
            kit.advance(Duration.ofDays(3));
            assertThat(kit.count(Ticket.class)).isZero();
        }
    }

    private void check() {
        try (ActorTestKit kit = start()) {
            assertThat(kit.ask(TICKET, new Ticket.Note("a", "süß"))).isEqualTo(1);
            CompletableFuture<Integer> repeated = kit.system().ask(TICKET, new Ticket.Await("c"));
            kit.advance(Duration.ofMinutes(59));
            assertThat(repeated).isNotDone();

            kit.advance(Duration.ofMinutes(1));

            assertThat(repeated).isCompletedWithValue(3);
            assertThat(kit.ask(TICKET, new Ticket.Show())).isEqualTo("süß süß awaited {süß=2}");
            kit.advance(Duration.ofDays(3));
            assertThat(kit.count(Ticket.class)).isZero();
        }
    }
}
