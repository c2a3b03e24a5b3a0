package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;

import io.kay.Id;
import io.kay.ballots.Ballot;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** What the gateway allows no page to take. */
@Slow
@Promise(page = "docs/browser.md", value = "A page has limits")
class BrowserLimitsTests {

    private static void awaitClosed(TestPage page, int code) {
        await().untilAsserted(() -> assertThat(page.closed).isCompletedWithValue(code));
    }

    @Test
    void aPageThatSendsTooMuchIsClosed() {
        try (BoardApplication application = new BoardApplication("kay.browser.messages-per-second=10");
                TestPage page = application.page()) {
            for (int i = 0; i < 1000 && !page.closed.isDone(); i++) {
                try {
                    page.ask(application.board.bits(), Board.Posts.class, i);
                } catch (RuntimeException e) {
                    break; // the socket is closed
                }
            }

            awaitClosed(page, 4009);
        }
    }

    @Test
    void aCallThatBreaksAConstraintIsRefused() {
        try (BoardApplication application = new BoardApplication(Server.MVC, List.of(LocalValidatorFactoryBean.class),
                "kay.packages=io.kay.ballots," + getClass().getPackageName()); TestPage page = application.page()) {
            long ballot = application.system().actors(Ballot.class).create().bits();
            int vote = page.tags.get(Ballot.class.getName() + "$Vote");

            page.raw(Wire.record(vote, 2, ballot, Wire.empty().large(1).number(6).bytes()));
            page.raw(Wire.record(vote, 2, ballot, Wire.empty().large(2).number(5).bytes()));

            await().untilAsserted(() -> assertThat(page.received).containsExactly("1: no answer", "2: 5"));
        }
    }

    @Test
    @Promise(page = "docs/reference/api.md", value = "A bound holds for what a page sends, at any depth")
    void aTextBeyondItsBoundIsRefusedAtAnyDepth() {
        try (BoardApplication application =
                new BoardApplication("kay.packages=io.kay.ballots," + getClass().getPackageName());
                TestPage page = application.page()) {
            long ballot = application.system().actors(Ballot.class).create().bits();
            int comment = page.tags.get(Ballot.class.getName() + "$Comment");

            page.raw(Wire.record(comment, 2, ballot, Wire.empty().large(1).text("four").number(0).bytes()));
            page.raw(Wire.record(comment, 2, ballot, Wire.empty().large(2).text("").number(1).text("four").bytes()));
            page.raw(Wire.record(comment, 2, ballot,
                    Wire.empty().large(3).text("").number(2).text("").text("").bytes()));
            page.raw(Wire.record(comment, 2, ballot, Wire.empty().large(4).text("one").number(1).text("two").bytes()));

            await().untilAsserted(() -> assertThat(page.received)
                    .containsExactly("1: no answer", "2: no answer", "3: no answer", "4: 1"));
        }
    }

    /** It gets fewer messages, and the last one of each car. */
    @Test
    void aPageThatReadsSlowlyIsCurrent() {
        try (BoardApplication application = new BoardApplication("kay.browser.queue-limit=1MB");
                TestPage slow = application.page()) {
            slow.stopReading();
            Id<Watcher> watcher = new Id<>(slow.watcher(1));
            for (int i = 0; i < 50_000; i++) {
                application.system().send(watcher, new Watcher.Moved("x".repeat(1000) + i, i % 3));
            }
            application.system().send(watcher, new Watcher.Posted("last"));
            slow.readOn();

            await().untilAsserted(() -> assertThat(slow.received).endsWith("Posted last"));
            assertThat(slow.received).hasSizeLessThan(40_000)
                    .map(text -> text.replaceAll("x+", ""))
                    .endsWith("Moved 49997", "Moved 49998", "Moved 49999", "Posted last");
        }
    }

    @Test
    void aPageThatDoesNotReadIsClosedAndHoldsUpNobody() {
        try (BoardApplication application = new BoardApplication("kay.browser.queue-limit=1MB");
                TestPage silent = application.page(); TestPage reader = application.page()) {
            silent.stopReading();
            silent.send(application.board.bits(), Board.Subscribe.class, Wire.empty().large(silent.watcher(1)));
            await().until(() -> application.system().ask(application.board, new Board.Watchers()).join() == 1);

            application.system().send(application.board, new Board.Flood(5000));

            await().until(() -> application.system().ask(application.board, new Board.Watchers()).join() == 0);
            reader.ask(application.board.bits(), Board.Posts.class, 1);
            await().untilAsserted(() -> assertThat(reader.received).containsExactly("1: 0"));
            await().until(() -> application.context.getBean(BrowserSessions.class).list().size() == 1);
        }
    }

    @Test
    void thePageForWhichMostWaitsIsClosedIfThereIsTooMuchInAll() {
        try (BoardApplication application =
                new BoardApplication("kay.browser.queue-limit=1MB", "kay.browser.memory=1MB")) {
            BrowserGateway gateway = application.context.getBean(BrowserGateway.class);
            QuietPage one = new QuietPage(gateway, false);
            QuietPage other = new QuietPage(gateway, false);
            Watcher.Posted posted = new Watcher.Posted("x".repeat(100_000));
            for (int i = 0; i < 7; i++) {
                application.system().send(new Id<Watcher>(one.watcher), posted);
            }
            for (int i = 0; i < 6; i++) {
                application.system().send(new Id<Watcher>(other.watcher), posted);
            }

            await().untilAsserted(() -> assertThat(one.closed).isCompletedWithValue(4008));
            await().until(() -> gateway.list().getFirst().queuedBytes() > 600_000);
            assertThat(other.closed).isNotDone();
        }
    }

    @Test
    void aPageWithoutASignOfLifeIsClosed() {
        try (BoardApplication application = new BoardApplication("kay.browser.ping=20ms")) {
            QuietPage dead = new QuietPage(application.context.getBean(BrowserGateway.class), true);

            await().untilAsserted(() -> assertThat(dead.closed).isCompletedWithValue(4006));
        }
    }

    @Test
    void thereIsALimitOfPagesForEachUserAndForAll() {
        try (BoardApplication application = new BoardApplication("kay.browser.pages-per-principal=2",
                "kay.browser.pages-per-address=1", "kay.browser.pages=4");
                TestPage one = application.page("Ada"); TestPage two = application.page("Ada");
                TestPage third = new TestPage(application.address(), Map.of(BoardApplication.USER, "Ada"))) {
            third.hello(1);
            awaitClosed(third, 4013);

            try (TestPage other = application.page("Bob"); TestPage stranger = application.page();
                    TestPage secondStranger = new TestPage(application.address(), Map.of());
                    TestPage fifth = new TestPage(application.address(), Map.of(BoardApplication.USER, "Eve"))) {
                secondStranger.hello(1);
                awaitClosed(secondStranger, 4013);
                fifth.hello(1);
                awaitClosed(fifth, 4013);
                assertThat(List.of(one, other, stranger)).noneMatch(page -> page.closed.isDone());
            }
            two.vanish();
            await().until(() -> application.context.getBean(BrowserSessions.class).list().size() == 1);
            try (TestPage next = application.page("Ada")) {
                assertThat(next.closed).isNotDone();
            }
        }
    }

    @Test
    void nobodyOpensManyPagesInAShortTime() {
        try (BoardApplication application = new BoardApplication("kay.browser.new-pages-per-minute=1")) {
            application.page("Ada").close();
            try (TestPage second = new TestPage(application.address(), Map.of(BoardApplication.USER, "Ada"));
                    TestPage other = application.page("Bob")) {
                second.hello(1);

                awaitClosed(second, 4013);
                assertThat(other.closed).isNotDone();
            }
        }
    }

    @Test
    void aSilentConnectionIsClosed() {
        try (BoardApplication application = new BoardApplication("kay.browser.hello-timeout=50ms");
                TestPage page = new TestPage(application.address(), Map.of())) {
            awaitClosed(page, 4008);
        }
    }

    /** However late it answers a ping, it is too old before it counts as silent, which takes two of them. */
    @Test
    void aPageMustConnectAnewAfterAWhile() {
        try (BoardApplication application =
                new BoardApplication("kay.browser.max-age=100ms", "kay.browser.ping=50ms");
                TestPage page = new TestPage(application.address(), Map.of())) {
            page.hello(1);

            awaitClosed(page, 4012);
        }
    }

    @Test
    void anotherProtocolIsRefused() {
        try (BoardApplication application = BoardApplication.shared(Server.MVC);
                TestPage page = new TestPage(application.address(), Map.of())) {
            page.hello(2);

            awaitClosed(page, 4001);
        }
    }

    @Test
    void theApplicationClosesThePagesOfAUser() {
        try (BoardApplication application = new BoardApplication(); TestPage ada = application.page("Ada");
                TestPage bob = application.page("Bob")) {
            assertThat(application.context.getBean(BrowserSessions.class).close("Ada")).isOne();

            awaitClosed(ada, 4012);
            assertThat(bob.closed).isNotDone();
        }
    }

    @Test
    void aPageIsClosedWhenItsUserSignsOut() throws Exception {
        try (BoardApplication application = BoardApplication.shared(Server.MVC);
                HttpClient client = HttpClient.newHttpClient()) {
            URI address = URI.create(application.address().toString().replace("ws:", "http:"));
            String cookie = client
                    .send(HttpRequest.newBuilder(address.resolve(BoardApplication.SIGN_IN)).build(),
                            BodyHandlers.discarding())
                    .headers()
                    .firstValue("Set-Cookie")
                    .orElseThrow()
                    .split(";")[0];
            try (TestPage page = TestPage.greeted(application.address(), Map.of("Cookie", cookie));
                    TestPage other = application.page()) {
                client.send(HttpRequest.newBuilder(address.resolve(BoardApplication.SIGN_OUT))
                        .header("Cookie", cookie)
                        .build(), BodyHandlers.discarding());

                awaitClosed(page, 4012);
                assertThat(other.closed).isNotDone();
            }
        }
    }

    @Test
    void aPingIsAnswered() {
        try (BoardApplication application = BoardApplication.shared(Server.MVC); TestPage page = application.page()) {
            page.raw(Wire.record(0, 22, 0, new byte[0]));

            await().until(page.heartbeat::isDone);
            assertThat(page.heartbeat.join()).isEqualTo(1);
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void theLogShowsNoValueOfAUser(CapturedOutput output) {
        try (BoardApplication application = new BoardApplication("logging.level.io.kay.spring.boot.browser=debug",
                "logging.level.io.kay.gateway=debug");
                TestPage page = application.page("MRKR")) {
            URI withQuery = URI.create(application.address() + "?user=MRKR");
            assertThatThrownBy(() -> new TestPage(withQuery, Map.of("Origin", "https://other.example.com")))
                    .hasMessageContaining("WebSocketHandshakeException");
            page.raw(Wire.record(0, 18, 0, Wire.empty().text("Watcher").text("Posted").text("no MRKR").bytes()));
            page.send(application.board.bits(), Board.Post.class, Wire.empty().text("MRKR").text("MRKR"));
            awaitClosed(page, 4003);

            assertThat(output).contains("was refused at", "failed: Watcher on Posted", "sent malformed bytes")
                    .doesNotContain("MRKR");
        }
    }

    @Test
    void aServerThatStopsSaysSo() {
        BoardApplication application = new BoardApplication();
        try (TestPage page = application.page()) {
            application.close();

            awaitClosed(page, 1001);
        }
    }
}
