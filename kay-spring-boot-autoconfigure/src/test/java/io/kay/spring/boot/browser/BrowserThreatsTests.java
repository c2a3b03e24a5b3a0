package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.gateway.WireRecord;

/** What connected pages try that were made to harm. */
@ParameterizedClass
@EnumSource(Server.class)
@Slow
@Promise(page = "docs/browser.md", value = "A page sends only what it may")
class BrowserThreatsTests {

    private static final int VIOLATION = 4003;

    private static BoardApplication application;
    private final Id<Board> board = application.system().spawn(new Board.Open());

    /** JUnit wants each instance to get what {@link #start} gets. */
    BrowserThreatsTests(Server server) {}

    @BeforeParameterizedClassInvocation
    static void start(Server server) {
        application = BoardApplication.shared(server);
    }

    private int posts() {
        return application.system().ask(board, new Board.Posts()).join();
    }

    private static int tag(Class<?> message) {
        return application.context.getBean(Engine.class)
                .guests()
                .orElseThrow()
                .registry()
                .messages()
                .ofClass(message)
                .tag();
    }

    private static void awaitReceived(TestPage page, String... expected) {
        await().untilAsserted(() -> assertThat(page.received).containsExactly(expected));
    }

    private static void awaitClosed(TestPage page, int code) {
        await().untilAsserted(() -> assertThat(page.closed).isCompletedWithValue(code));
    }

    // What it may send

    @Test
    void aPageSendsOnlyWhatIsMarkedForPages() {
        try (TestPage page = application.page()) {
            page.tags.put(Board.Burn.class.getName(), tag(Board.Burn.class));
            page.tags.put(Board.Last.class.getName(), tag(Board.Last.class));

            page.send(board.bits(), Board.Burn.class, Wire.empty());
            page.ask(board.bits(), Board.Last.class, 1);

            awaitReceived(page, " refused: FORBIDDEN", "1: no answer");
            assertThat(posts()).isZero();
        }
    }

    @Test
    void aMessageOfATraitReachesOnlyTypesThatAllowIt() {
        try (TestPage page = application.page()) {
            page.send(board.bits(), Lockable.Lock.class, Wire.empty());

            awaitReceived(page, "Lock refused: FORBIDDEN");
            assertThat(posts()).isZero();
        }
    }

    @Test
    void aMessageNeedsItsAuthority() {
        application.system().send(board, new Board.Post("hello"));
        try (TestPage user = application.page("Ada"); TestPage admin = application.page("Bob:ROLE_ADMIN")) {
            user.send(board.bits(), Board.Clear.class, Wire.empty());
            awaitReceived(user, "Clear refused: FORBIDDEN");
            assertThat(posts()).isOne();

            admin.send(board.bits(), Board.Clear.class, Wire.empty());
            await().until(() -> posts() == 0);
        }
    }

    @Test
    void aPageReachesNeitherManyInstancesNorOtherPages() {
        try (TestPage page = application.page(); TestPage other = application.page()) {
            long all = application.system().all(Board.class).bits();
            page.send(all, Board.Post.class, Wire.empty().text("x"));
            page.send(other.watcher(1), Board.Post.class, Wire.empty().text("x"));
            page.send(Id.none().bits(), Board.Post.class, Wire.empty().text("x"));

            awaitReceived(page, "Post refused: NOBODY", "Post refused: NOBODY", "Post refused: NOBODY");
            assertThat(posts()).isZero();
            assertThat(other.received).isEmpty();
        }
    }

    @Test
    void aPageNamesOnlyItsOwnActors() {
        try (TestPage page = application.page(); TestPage other = application.page()) {
            for (long id : new long[] {other.watcher(1), board.bits(), page.watcher(1) ^ 1L << 8,
                    application.system().all(Watcher.class).bits()}) {
                page.send(board.bits(), Board.Subscribe.class, Wire.empty().large(id));
                page.send(board.bits(), Board.SubscribeAll.class, Wire.empty().number(2).large(0).large(id));
            }

            await().until(() -> page.received.size() == 8);
            assertThat(page.received).allMatch(text -> text.endsWith(" refused: FOREIGN_ID"));
            assertThat(application.system().ask(board, new Board.Watchers()).join()).isZero();
        }
    }

    // Who it is

    @Test
    void nobodyClaimsToBeSomebodyElse() {
        try (TestPage forger = application.page("Eve"); TestPage stranger = application.page();
                TestPage longName = application.page("Eve-with-a-long-name")) {
            stranger.send(board.bits(), Board.Sign.class, Wire.empty().text("I"));
            longName.send(board.bits(), Board.Sign.class, Wire.empty().text("I"));
            awaitReceived(stranger, "Sign refused: FORBIDDEN");
            awaitReceived(longName, "Sign refused: FORBIDDEN");

            forger.send(board.bits(), Board.Sign.class, Wire.empty().text("I").text("Ada"));

            awaitClosed(forger, VIOLATION);
            assertThat(application.system().ask(board, new Board.Last()).join()).isEmpty();
        }
    }

    @Test
    void onlyThePageThatWasAskedAnswers() {
        try (TestPage page = application.page(); TestPage forger = application.page()) {
            CompletableFuture<Integer> asked =
                    application.system().ask(new Id<Watcher>(page.watcher(1)), new Watcher.Seen());
            awaitReceived(page, "Seen? 1");

            forger.answer(1, 666);
            forger.ask(board.bits(), Board.Posts.class, 5);
            awaitReceived(forger, "5: 0"); // the answer before it is handled
            page.answer(1, 42);
            page.answer(1, 43);

            assertThat(asked.join()).isEqualTo(42);
        }
    }

    // What it gets

    @Test
    void onlyPagesWithTheAuthorityGetItsBroadcasts() {
        try (TestPage user = application.page("Ada", Moderator.class, Watcher.class);
                TestPage admin = application.page("Bob:ROLE_ADMIN", Moderator.class)) {
            application.system().send(application.system().all(Moderator.class), new Moderator.Reported("secret"));
            application.system().send(application.system().all(Watcher.class), new Watcher.Posted("public"));

            awaitReceived(admin, "Reported secret");
            awaitReceived(user, "Posted public");
        }
    }

    @Test
    void onlyMessagesForPagesLeaveTheServer() {
        try (TestPage page = application.page()) {
            application.system().send(new Id<Board>(page.watcher(1)), new Board.Post("secret"));
            application.system().send(new Id<Watcher>(page.watcher(1)), new Watcher.Posted("public"));

            awaitReceived(page, "Posted public");
        }
    }

    // What it breaks

    @Test
    void aPageThatMakesAHandlerThrowStopsNobody() {
        try (TestPage page = application.page()) {
            page.send(board.bits(), Board.Post.class, Wire.empty().text("x".repeat(101)));
            page.ask(board.bits(), Board.Posts.class, 1);

            awaitReceived(page, "1: 0");
            assertThat(application.failures()).isZero();
        }
    }

    /** The web server may pass it on in parts. */
    @Test
    void theLargestFrameOfAPageArrivesWhole() {
        try (TestPage page = application.page()) {
            int count = (WireRecord.FRAME_BYTES - WireRecord.HEADER - Integer.BYTES) / Long.BYTES;
            Wire watchers = Wire.empty().number(count);
            for (int i = 1; i <= count; i++) {
                watchers.large(page.watcher(i));
            }

            page.send(board.bits(), Board.SubscribeAll.class, watchers);

            await().until(() -> application.system().ask(board, new Board.Watchers()).join() == count);
        }
    }

    @Test
    void aLargerFrameClosesThePage() {
        try (TestPage page = application.page()) {
            try {
                page.raw(new byte[WireRecord.FRAME_BYTES + 1]);
            } catch (CompletionException e) {
                // the header was enough for the server to close the socket
            }

            await().until(page.closed::isDone);
        }
    }

    @Test
    void malformedBytesCloseThePage() {
        byte[][] frames = {{1, 2, 3}, Wire.record(0, 4, 0, new byte[0]), Wire.record(-1, 0, board.bits(), new byte[0]),
                Wire.record(0, 16, 0, new byte[0]), Wire.record(tag(Board.Posts.class), 0, board.bits(), new byte[0]),
                Wire.record(tag(Board.Post.class), 0, board.bits(), Wire.empty().number(1 << 30).bytes()),
                Wire.record(tag(Board.SubscribeAll.class), 0, board.bits(), Wire.empty().number(300_000_000).bytes())};
        for (byte[] frame : frames) {
            try (TestPage page = application.page()) {
                page.raw(frame);

                awaitClosed(page, VIOLATION);
            }
        }
        try (TestPage page = application.page()) {
            page.text("{}");

            awaitClosed(page, VIOLATION);
        }
    }
}
