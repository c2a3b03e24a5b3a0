package io.kay.internal.link.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.DeadLetter;
import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.Wire;
import io.kay.internal.link.guest.Guest.Outcome;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.GuestType;
import io.kay.link.DomainIdentity;

/** A page is connected to one domain, and meets the actors of another one. */
class GuestsOfClusterTest {

    private final Queue<DeadLetter> dead = new ConcurrentLinkedQueue<>();
    private final Engine near = domain(3);
    private final Engine far = domain(4);
    private final Wire wire = new Wire(near, far);
    private final Id<Board> board = far.spawn(new Board.Open());
    private final Page page = new Page(near);

    private Engine domain(int number) {
        return new ActorSystemBuilder().domain(new DomainIdentity(number, 1, number, Map.of()))
                .actorType(Board.class)
                .workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .guests(List.of(GuestType.of(Watcher.class)))
                .deadLetters(dead::add)
                .start();
    }

    @AfterEach
    void stop() {
        near.close();
        far.close();
        wire.close();
    }

    private static void awaitReceived(Page by, Object... expected) {
        await().untilAsserted(() -> assertThat(by.received).containsExactly(expected));
    }

    private void awaitWatchers(int count) {
        await().until(() -> far.ask(board, new Board.Watchers()).join() == count);
    }

    @Test
    void aPageSubscribesAtAnotherDomainAndIsPushedTo() {
        assertThat(page.send(board, new Board.Subscribe(page.watcher(1)))).isEqualTo(Outcome.SENT);
        page.send(board, new Board.Post(3));
        assertThat(page.ask(board, new Board.Total(), 77)).isEqualTo(Outcome.SENT);
        page.send(board, new Board.Post(4));

        awaitReceived(page, new Watcher.Posted(3), "77: 3", new Watcher.Posted(7));
    }

    @Test
    void aPageAnswersHandlersAndThreadsOfAnotherDomain() {
        far.send(board, new Board.AddSeenBy(page.watcher(1)));

        await().until(() -> far.ask(board, new Board.Total()).join() == Page.ANSWER);
        assertThat(far.ask(page.watcher(1), new Watcher.Seen()).join()).isEqualTo(Page.ANSWER);
    }

    @Test
    void aBroadcastReachesThePagesOfAllDomainsOnce() {
        Page other = new Page(far);

        near.send(near.all(Watcher.class), new Watcher.Posted(1));
        awaitReceived(page, new Watcher.Posted(1));
        awaitReceived(other, new Watcher.Posted(1));
        far.send(board, new Board.Announce());

        awaitReceived(page, new Watcher.Posted(1), new Watcher.Posted(0));
        awaitReceived(other, new Watcher.Posted(1), new Watcher.Posted(0));
        assertThat(dead).isEmpty();
    }

    @Test
    void pagesWithTheSameNumberAreToldApart() {
        Page other = new Page(far);
        assertThat(other.guest.domain()).isEqualTo(page.guest.domain());

        for (Engine system : List.of(near, far)) {
            system.send(page.watcher(1), new Watcher.Posted(1));
            system.send(other.watcher(1), new Watcher.Posted(2));
        }

        awaitReceived(page, new Watcher.Posted(1), new Watcher.Posted(1));
        awaitReceived(other, new Watcher.Posted(2), new Watcher.Posted(2));
    }

    @Test
    void allDomainsLearnThatAPageIsGone() {
        Page other = new Page(far);
        page.answers = false;
        page.send(board, new Board.Subscribe(page.watcher(1)));
        other.send(board, new Board.Subscribe(other.watcher(1)));
        awaitWatchers(2);
        CompletableFuture<Integer> asked = far.ask(page.watcher(1), new Watcher.Seen(), Duration.ofHours(1));
        awaitReceived(page, Page.UNANSWERED);

        page.guest.leave();

        assertThat(asked).failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withCauseInstanceOf(NoSuchInstanceException.class)
                .havingCause()
                .matches(gone -> ((NoSuchInstanceException) gone).mayTakeEffect());
        awaitWatchers(1);
        assertThat(far.ask(board, new Board.Total()).join()).isZero();
        far.send(board, new Board.Subscribe(page.watcher(2)));
        awaitWatchers(2);
        far.send(board, new Board.Post(1)); // is told again, as it uses the id
        awaitWatchers(1);
        awaitReceived(other, new Watcher.Posted(1));
    }

    @Test
    void whenAMachineFailsItsPagesAreGone() {
        Page other = new Page(far);
        page.answers = false;
        page.send(board, new Board.Subscribe(page.watcher(1)));
        other.send(board, new Board.Subscribe(other.watcher(1)));
        awaitWatchers(2);
        CompletableFuture<Integer> asked = far.ask(page.watcher(1), new Watcher.Seen(), Duration.ofHours(1));
        awaitReceived(page, Page.UNANSWERED);

        far.endpoint().remove(near.domain());

        assertThat(asked).failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withCauseInstanceOf(DomainLostException.class);
        awaitWatchers(1);
        assertThat(far.ask(page.watcher(1), new Watcher.Seen()).handle((_, thrown) -> thrown).join())
                .isInstanceOf(NoSuchInstanceException.class);
    }

    @Test
    void aPageCannotPauseAnotherDomain() {
        page.send(board, new Board.Post(5));

        page.send(board, new Board.Post(-1));
        page.ask(board, new Board.Average(), 1);
        page.ask(board, new Board.Total(), 2);

        awaitReceived(page, "1: outcome " + Envelope.PANICKED, "2: 5");
        assertThat(far.isPanicked()).isFalse();
    }

    /** As while machines are upgraded one after the other: the page's machine may have another build. */
    @Test
    void anotherDomainTakesFromPagesOnlyWhatIsForThem() {
        page.send(board, new Board.Announce());
        page.ask(board, new Board.Watchers(), 1);
        page.ask(board, new Board.Total(), 2);

        awaitReceived(page, "1: outcome " + Envelope.UNKNOWN, "2: 0");
    }
}
