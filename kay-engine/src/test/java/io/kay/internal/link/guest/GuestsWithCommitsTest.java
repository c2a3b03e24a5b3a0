package io.kay.internal.link.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.commits.CommitSync;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.HeldCommits;
import io.kay.internal.door.Lease;
import io.kay.internal.door.Lease.Moment;
import io.kay.internal.route.GuestType;

/** A page sees nothing that a crash could undo. */
class GuestsWithCommitsTest {

    @ParameterizedTest
    @EnumSource
    void messagesAndAnswersLeaveInOrderAfterTheirCommitAndBeforeTheStop(CommitSync sync, @TempDir Path directory) {
        Engine system = new ActorSystemBuilder().actorType(Board.class)
                .guests(List.of(GuestType.of(Watcher.class)))
                .snapshots(SnapshotSettings.in(directory))
                .commits(true)
                .commitSync(sync)
                .start();
        Id<Board> board = system.spawn(new Board.Open());
        Page page = new Page(system);
        try (HeldCommits commits = new HeldCommits(system)) {
            page.send(board, new Board.Subscribe(page.watcher(1)));
            page.send(board, new Board.Post(3));
            page.ask(board, new Board.Total(), 77);
            page.send(board, new Board.Post(1));
            commits.awaitHeld(1);

            assertThat(page.received).isEmpty();
        } finally {
            system.stop(Duration.ofMinutes(1));
        }

        assertThat(page.received).containsExactly(new Watcher.Posted(3), "77: 3", new Watcher.Posted(4));
    }

    @Test
    void anAnswerOfCommittedStateNeedsNoCommitWhileTheLeaseIsValid(@TempDir Path directory) {
        Moment always = new Moment(0, 0);
        Lease lease = new Lease(new Lease.Clocks() {
            @Override
            public Moment now() {
                return always;
            }

            @Override
            public void sleep(long nanos) {}
        }, true, false);
        try (Engine system = new ActorSystemBuilder().actorType(Board.class)
                .guests(List.of(GuestType.of(Watcher.class)))
                .snapshots(SnapshotSettings.in(directory))
                .commits(true)
                .start()) {
            HeldCommits.readBy(system, lease);
            Id<Board> board = system.spawn(new Board.Open());
            Page page = new Page(system);
            try (HeldCommits commits = new HeldCommits(system)) {
                lease.grant(always);
                page.ask(board, new Board.Total(), 1);
                await().until(() -> !page.received.isEmpty());

                lease.revoke();
                page.ask(board, new Board.Total(), 2);
                commits.awaitHeld(1);
                assertThat(page.received).containsExactly("1: 0");
            }
            await().untilAsserted(() -> assertThat(page.received).containsExactly("1: 0", "2: 0"));
        }
    }
}
