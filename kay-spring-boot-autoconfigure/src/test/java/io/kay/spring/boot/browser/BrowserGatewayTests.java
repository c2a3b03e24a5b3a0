package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Id;
import io.kay.fixtures.Slow;

/** What pages do that keep to the rules. */
@ParameterizedClass
@EnumSource(Server.class)
@Slow
class BrowserGatewayTests {

    private static BoardApplication application;
    private final Id<Board> board = application.system().spawn(new Board.Open());

    /** JUnit wants each instance to get what {@link #start} gets. */
    BrowserGatewayTests(Server server) {}

    @BeforeParameterizedClassInvocation
    static void start(Server server) {
        application = BoardApplication.shared(server);
    }

    private static void awaitReceived(TestPage page, String... expected) {
        await().untilAsserted(() -> assertThat(page.received).containsExactly(expected));
    }

    @Test
    void aPageSubscribesAsksAndIsPushedTo() {
        try (TestPage page = application.page()) {
            page.send(board.bits(), Board.Subscribe.class, Wire.empty().large(page.watcher(1)));
            page.send(board.bits(), Board.Post.class, Wire.empty().text("hello"));
            page.ask(board.bits(), Board.Posts.class, 7);
            awaitReceived(page, "Posted hello", "7: 1");
            application.system().send(board, new Board.Post("world"));

            awaitReceived(page, "Posted hello", "7: 1", "Posted world");
        }
    }

    @Test
    void aPageLearnsWhyAHandlerRefusesToAnswer() {
        Id<Board> burnt = application.system().spawn(new Board.Open());
        application.system().send(burnt, new Board.Burn());
        assertThat(application.system().ask(burnt, new Board.Last())).succeedsWithin(Duration.ofMinutes(1));
        try (TestPage page = application.page()) {
            page.ask(burnt.bits(), Board.Posts.class, 3);

            awaitReceived(page, "3: refused: This board is gone");
        }
        assertThat(application.failures()).isZero();
    }

    @Test
    void aBroadcastReachesPagesWithTheTypeOnly() {
        try (TestPage watching = application.page();
                TestPage other = TestPage.greeted(application.address(), Map.of())) {
            application.system().send(application.system().all(Watcher.class), new Watcher.Posted("all"));
            other.ask(board.bits(), Board.Posts.class, 1);

            awaitReceived(watching, "Posted all");
            awaitReceived(other, "1: 0");
        }
    }

    @Test
    void aPageOfAnotherBuildGetsOnlyWhatItKnows() {
        try (TestPage page = application.page()) {
            int posted = page.tags.get(Watcher.Posted.class.getName());
            page.raw(Wire.record(0, 20, 0, Wire.empty().number(1).small(posted).bytes()));
            page.ask(board.bits(), Board.Posts.class, 1);
            awaitReceived(page, "1: 0"); // the record before it is read

            application.system().send(new Id<Watcher>(page.watcher(1)), new Watcher.Posted("new"));
            page.ask(board.bits(), Board.Posts.class, 2);

            awaitReceived(page, "1: 0", "2: 0");
        }
    }

    @Test
    void theServerAsksAnActorOfAPage() {
        try (TestPage page = application.page()) {
            var asked = application.system().ask(new Id<Watcher>(page.watcher(1)), new Watcher.Seen());
            awaitReceived(page, "Seen? 1");

            page.answer(1, 42);

            assertThat(asked.join()).isEqualTo(42);
        }
    }

    @Test
    void actorsForgetAPageThatVanishes() {
        try (TestPage page = application.page()) {
            page.send(board.bits(), Board.Subscribe.class, Wire.empty().large(page.watcher(1)));
            await().until(() -> application.system().ask(board, new Board.Watchers()).join() == 1);
        }

        await().until(() -> application.system().ask(board, new Board.Watchers()).join() == 0);
    }

    @Test
    void actorsLearnWhoSends() {
        try (TestPage page = application.page("Ada")) {
            page.send(board.bits(), Board.Sign.class, Wire.empty().text("hello"));

            await().until(() -> application.system().ask(board, new Board.Last()).join().equals("hello by Ada"));
        }
    }
}
