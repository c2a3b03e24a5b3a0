package io.kay.internal.link.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.internal.link.guest.Guest.Outcome;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.GuestType;

class GuestHostTest {

    private Engine system = builder().start();
    private Id<Board> board = system.spawn(new Board.Open());

    private static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Board.class)
                .askTimeout(Duration.ofMinutes(1))
                .guests(List.of(GuestType.of(Watcher.class)));
    }

    @AfterEach
    void stop() {
        system.stop(Duration.ZERO);
    }

    private static void awaitReceived(Page page, Object... expected) {
        await().untilAsserted(() -> assertThat(page.received).containsExactly(expected));
    }

    private void awaitWatchers(int count) {
        await().until(() -> system.ask(board, new Board.Watchers()).join() == count);
    }

    @Test
    void aPageSubscribesAndIsPushedTo() {
        Page page = new Page(system);

        assertThat(page.send(board, new Board.Subscribe(page.watcher(1)))).isEqualTo(Outcome.SENT);
        page.send(board, new Board.Post(3));
        page.send(board, new Board.Post(4));

        awaitReceived(page, new Watcher.Posted(3), new Watcher.Posted(7));
    }

    @Test
    void anAnswerComesInOrderWithMessages() {
        Page page = new Page(system);
        page.send(board, new Board.Subscribe(page.watcher(1)));

        page.send(board, new Board.Post(3));
        assertThat(page.ask(board, new Board.Total(), 77)).isEqualTo(Outcome.SENT);
        page.send(board, new Board.Post(1));

        awaitReceived(page, new Watcher.Posted(3), "77: 3", new Watcher.Posted(4));
    }

    @Test
    void aBroadcastReachesAllPagesThatHostTheType() {
        Page one = new Page(system);
        Page other = new Page(system);

        system.send(board, new Board.Announce());
        awaitReceived(one, new Watcher.Posted(0));
        system.send(system.all(Watcher.class), new Watcher.Posted(9));

        awaitReceived(one, new Watcher.Posted(0), new Watcher.Posted(9));
        awaitReceived(other, new Watcher.Posted(0), new Watcher.Posted(9));
    }

    @Test
    void aBroadcastToNoPageIsNoMistake() {
        system.send(system.all(Watcher.class), new Watcher.Posted(9));

        assertThat(system.inspector().system().deadToNobody()).isZero();
    }

    @Test
    void thePageAnswersHandlersAndExternalThreads() {
        Page page = new Page(system);

        system.send(board, new Board.AddSeenBy(page.watcher(1)));

        await().until(() -> system.ask(board, new Board.Total()).join() == Page.ANSWER);
        assertThat(system.ask(page.watcher(1), new Watcher.Seen()).join()).isEqualTo(Page.ANSWER);
    }

    @Test
    void questionsToAPageThatIsGoneFail() {
        Page page = new Page(system);
        page.answers = false;
        CompletableFuture<Integer> asked = system.ask(page.watcher(1), new Watcher.Seen(), Duration.ofHours(1));
        awaitReceived(page, Page.UNANSWERED);

        page.guest.leave();

        assertThat(asked).failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(NoSuchInstanceException.class)
                .matches(gone -> ((NoSuchInstanceException) gone).mayTakeEffect())
                .withMessageContaining("is gone");
        assertThat(system.ask(page.watcher(1), new Watcher.Seen()).handle((_, thrown) -> thrown).join())
                .isInstanceOf(NoSuchInstanceException.class);
    }

    @Test
    void instancesForgetTheIdsOfAPageThatIsGone() {
        assertThat(system.ask(board, new Board.Watchers()).join()).isZero(); // only the living are told
        Page staying = new Page(system);
        staying.send(board, new Board.Subscribe(staying.watcher(1)));
        Page leaving = new Page(system);
        leaving.send(board, new Board.Subscribe(leaving.watcher(1)));
        leaving.send(board, new Board.Subscribe(leaving.watcher(2)));
        awaitWatchers(3);

        leaving.guest.leave();

        awaitWatchers(1);
        assertThat(leaving.send(board, new Board.Post(1))).isEqualTo(Outcome.GONE);
    }

    @Test
    void anInstanceThatLearnsAnIdTooLateIsToldOnceItUsesIt() {
        Page page = new Page(system);
        page.send(board, new Board.Subscribe(page.watcher(2)));
        awaitWatchers(1);
        page.guest.leave();
        awaitWatchers(0);
        system.send(board, new Board.Subscribe(page.watcher(1)));
        assertThat(system.ask(board, new Board.Watchers()).join()).isEqualTo(1);

        system.send(board, new Board.Post(1));

        awaitWatchers(0);
    }

    @Test
    void anIdOfAnEarlierPageReachesNoneWithTheSameNumber() {
        Page earlier = new Page(system);
        Id<Watcher> old = earlier.watcher(1);
        earlier.guest.leave();
        Page next = new Page(system);
        for (int i = 0; next.guest.domain() != earlier.guest.domain(); i++) {
            assertThat(i).isLessThan(10_000);
            next.guest.leave();
            next = new Page(system);
        }

        system.send(old, new Watcher.Posted(1));
        system.send(next.watcher(1), new Watcher.Posted(2));

        awaitReceived(next, new Watcher.Posted(2));
    }

    @Test
    void noPageCanPauseTheSystem() {
        stop();
        system = builder().failurePolicy(FailurePolicy.PANIC).start();
        board = system.spawn(new Board.Open());
        Page page = new Page(system);
        page.send(board, new Board.Post(5));

        page.send(board, new Board.Post(-1));
        page.ask(board, new Board.Average(), 1);
        page.ask(board, new Board.Total(), 2);

        awaitReceived(page, "1: outcome " + Envelope.PANICKED, "2: 5");
        assertThat(system.isPanicked()).isFalse();
        system.send(board, new Board.Post(-1));
        await().until(system::isPanicked);
    }

    @Test
    void aRestartEndsAllPages(@TempDir Path directory) {
        ActorSystemBuilder builder = new ActorSystemBuilder().actorType(Board.class)
                .askTimeout(Duration.ofMinutes(1))
                .guests(List.of(GuestType.of(Watcher.class)))
                .snapshots(SnapshotSettings.in(directory));
        Id<Watcher> before;
        Id<Board> kept;
        try (Engine first = builder.start()) {
            Page page = new Page(first);
            before = page.watcher(1);
            kept = first.spawn(new Board.Open());
            page.send(kept, new Board.Subscribe(before));
        }

        try (Engine second = builder.start()) {
            Page page = new Page(second);

            assertThat(page.guest.domain()).isEqualTo(Id.domain(before.bits()));
            assertThat(page.guest.owns(before.bits())).isFalse();
            await().until(() -> second.ask(kept, new Board.Watchers()).join() == 0);
        }
    }

    @Test
    void aPageReachesNeitherOtherPagesNorManyInstances() {
        Page page = new Page(system);
        Page other = new Page(system);

        assertThat(page.send(other.watcher(1), new Watcher.Posted(1))).isEqualTo(Outcome.NOBODY);
        assertThat(page.send(system.all(Board.class), new Board.Post(1))).isEqualTo(Outcome.NOBODY);
        assertThat(page.send(Id.none(), new Board.Post(1))).isEqualTo(Outcome.NOBODY);
        assertThat(page.send(board, new Watcher.Posted(1))).isEqualTo(Outcome.NOBODY);
        assertThat(page.ask(system.all(Board.class), new Board.Total(), 1)).isEqualTo(Outcome.NOBODY);
    }

    @Test
    void manyInstancesInPagesAreNotAskedTogether() {
        Page page = new Page(system);

        for (Id<Watcher> many : List.of(system.all(Watcher.class), system.all(Watcher.class).in(page.guest.domain()))) {
            CompletableFuture<?> asked =
                    system.collect(many, new Watcher.Seen(), java.util.stream.Collectors.counting());
            assertThat(
                    asked.handle((_, thrown) -> thrown instanceof CompletionException e ? e.getCause() : thrown).join())
                    .isInstanceOf(NoSuchInstanceException.class);
        }
    }
}
