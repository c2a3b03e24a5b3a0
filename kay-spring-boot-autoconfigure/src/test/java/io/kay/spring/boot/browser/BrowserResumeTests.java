package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Id;
import io.kay.fixtures.Effort;
import io.kay.fixtures.Slow;

/** Pages whose connections break. */
@ParameterizedClass
@EnumSource(Server.class)
@Slow
class BrowserResumeTests {

    private static final int MESSAGES = Effort.count(500, 500);
    /** A connection takes long to open on a busy machine, and each carries little. */
    private static final Duration PATIENCE = Duration.ofSeconds(50);
    private static final int GONE = 4004;
    private static final int REPLACED = 4010;

    private static BoardApplication application;
    private final Id<Board> board = application.system().spawn(new Board.Open());

    /** JUnit wants each instance to get what {@link #start} gets. */
    BrowserResumeTests(Server server) {}

    @BeforeParameterizedClassInvocation
    static void start(Server server) {
        application = new BoardApplication(server, "kay.browser.grace=1m", "kay.browser.pages-per-principal=2",
                "kay.browser.messages-per-second=1000000", "kay.browser.bytes-per-second=1GB");
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        application.close();
    }

    private static void awaitClosed(TestPage page, int code) {
        await().untilAsserted(() -> assertThat(page.closed).isCompletedWithValue(code));
    }

    private static void awaitReceived(TestPage page, String... expected) {
        await().untilAsserted(() -> assertThat(page.received).containsExactly(expected));
    }

    private static TestPage back(TestPage page, String user, Class<?>... hosted) {
        return TestPage.back(application.address(), Map.of(BoardApplication.USER, user), page.token, page.stop(),
                hosted);
    }

    /** Opens a socket with the secret of a page, and says nothing else. */
    private static TestPage withToken(String token, String user) {
        TestPage page = new TestPage(application.address(), Map.of(BoardApplication.USER, user));
        page.hello(1, token, 0, Watcher.class);
        return page;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void allMessagesArriveOnceAndInOrderHoweverOftenTheConnectionBreaks(int seed) throws IOException {
        URI address = application.address();
        try (BreakingNetwork network = BreakingNetwork.random(address.getPort(), new Random(seed), 10, 20_000);
                LastingPage page = new LastingPage(network.through(address))) {
            page.send(board.bits(), Board.Subscribe.class, Wire.empty().large(page.watcher()));
            await().until(() -> page.received().isEmpty() // comes back if it must
                    && application.system().ask(board, new Board.Watchers()).join() == 1);
            for (int i = 0; i < MESSAGES; i++) {
                page.send(board.bits(), Board.Post.class, Wire.empty().text("page " + i));
                application.system().send(board, new Board.Post("server " + i));
                if (i % 10 == 0) {
                    page.confirm();
                }
            }

            await().atMost(PATIENCE).until(() -> page.received().size() >= 2 * MESSAGES);
            for (String sender : List.of("page", "server")) {
                assertThat(page.received().stream().filter(text -> text.contains(sender))).as(sender)
                        .containsExactlyElementsOf(IntStream.range(0, MESSAGES)
                                .mapToObj(i -> "Posted " + sender + " " + i)
                                .toList());
            }
            assertThat(application.system().ask(board, new Board.Posts()).join()).isEqualTo(2 * MESSAGES);
            assertThat(page.connections()).isGreaterThan(1);
        }
    }

    @Test
    void aPageGetsWhatWasSentWhileItWasAway() {
        try (TestPage page = application.page("Ada", Watcher.class)) {
            Id<Watcher> watcher = new Id<>(page.watcher(1));
            page.vanish();
            application.system().send(watcher, new Watcher.Posted("hello"));
            var asked = application.system().ask(watcher, new Watcher.Seen());

            try (TestPage again = back(page, "Ada", Watcher.class)) {
                awaitReceived(again, "Posted hello", "Seen? 1");
                again.answer(1, 42);

                assertThat(asked.join()).isEqualTo(42);
                assertThat(again.watcher(1)).isEqualTo(watcher.bits());
            }
        }
    }

    @Test
    void aPageThatIsAwayCounts() {
        try (TestPage page = application.page("Bob", Watcher.class); TestPage other = application.page("Bob")) {
            page.vanish();
            try (TestPage third = withToken("", "Bob"); TestPage again = back(page, "Bob", Watcher.class)) {
                awaitClosed(third, 4013);
                assertThat(again.closed).isNotDone();
                assertThat(other.closed).isNotDone();
            }
        }
    }

    @Test
    void theNewerOfTwoConnectionsWins() {
        try (TestPage page = application.page("Carl", Watcher.class);
                TestPage again = back(page, "Carl", Watcher.class)) {
            awaitClosed(page, REPLACED);
            application.system().send(new Id<Watcher>(page.watcher(1)), new Watcher.Posted("hello"));

            awaitReceived(again, "Posted hello");
        }
    }

    @Test
    void aStolenSecretIsWorthlessToOthers() {
        try (TestPage page = application.page("Dora", Watcher.class); TestPage thief = withToken(page.token, "Eve");
                TestPage stranger = withToken(page.token.replace(page.token.charAt(0), 'x'), "Dora")) {
            awaitClosed(thief, GONE);
            awaitClosed(stranger, GONE);
            page.ask(board.bits(), Board.Posts.class, 1);

            awaitReceived(page, "1: 0");
        }
    }

    @Test
    void aSecretIsGoodForOneConnection() {
        try (TestPage page = application.page("Finn", Watcher.class);
                TestPage unread = back(page, "Finn", Watcher.class); // the page may not have read this hello
                TestPage again = back(page, "Finn", Watcher.class)) {
            again.ask(board.bits(), Board.Posts.class, 1);
            awaitReceived(again, "1: 0");

            for (String used : List.of(page.token, unread.token)) {
                try (TestPage late = withToken(used, "Finn")) {
                    awaitClosed(late, GONE);
                }
            }
            assertThat(again.closed).isNotDone();
        }
    }

    @Test
    void aPageThatSaysGoodbyeIsGoneAtOnce() {
        try (TestPage page = application.page("Gus", Watcher.class)) {
            page.raw(Wire.record(0, 19, 0, new byte[0]));
            awaitClosed(page, 1000);

            try (TestPage late = withToken(page.token, "Gus")) {
                awaitClosed(late, GONE);
            }
        }
    }

    @Test
    void aPageThatStaysAwayIsGone() {
        try (BoardApplication impatient = new BoardApplication("kay.browser.grace=20ms");
                TestPage page = impatient.page()) {
            page.send(impatient.board.bits(), Board.Subscribe.class, Wire.empty().large(page.watcher(1)));
            await().until(() -> impatient.system().ask(impatient.board, new Board.Watchers()).join() == 1);
            page.vanish();
            await().until(() -> impatient.system().ask(impatient.board, new Board.Watchers()).join() == 0);

            try (TestPage late = new TestPage(impatient.address(), Map.of())) {
                late.hello(1, page.token, 0, Watcher.class);
                awaitClosed(late, GONE);
            }
        }
    }
}
