package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.security.Principal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.chrome.ChromeDriver;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.kay.Id;
import io.kay.InvalidIdException;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.MaxLength;
import io.kay.fixtures.Slow;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.row.KeyFormat;

/** A page in Chromium accepts the values, ids and keys that its server accepts. One connection survives all of them. */
@ExtendWith(OutputCaptureExtension.class)
@Slow
class BrowserAgreementTests {

    @AutoClose("quit") private static ChromeDriver browser;
    @AutoClose private static BoardApplication application;

    /** Allows all instances but one. */
    static class Access implements BrowserAccess {

        volatile @Nullable Id<?> denied;

        @Override
        public boolean hasAuthority(@Nullable Principal user, String authority) {
            return false;
        }

        @Override
        public boolean maySend(@Nullable Principal user, Class<?> message, Id<?> to) {
            return !to.equals(denied);
        }
    }

    @BeforeAll
    @Timeout(180) // a browser and a server start
    static void open(@TempDir Path profile) {
        browser = BrowserPageTests.browser(profile);
        application = new BoardApplication(Server.MVC, List.of(Access.class), "kay.max-message-size=2KB");
        browser.get("http://localhost:" + application.address().getPort() + "/cabinet.html#" + application.board + ","
                + rent(1));
        await().until(() -> run("'verdicts' in window"), Boolean.TRUE::equals);
    }

    private static Id<Cabinet> rent(int number) {
        Cabinet.Place place =
                new Cabinet.Place("Ä☀", number, -2, Cabinet.Size.LARGE, new Cabinet.Site<>("hall", new UUID(3, -4)));
        return application.system().findOrSpawn(new Cabinet.Rent(place)).join();
    }

    /** The value of an expression, or the reason and the text of its error. */
    private static Object run(String expression, Object... arguments) {
        return browser.executeScript("return (async () => (" + expression + "))()"
                + ".catch(error => `${error.reason ?? error.name}: ${error.message}`)", arguments);
    }

    private static String swap(String keyChange) {
        return (String) run("kay.ask(key({ " + keyChange + " }), Cabinet.Swap({ item: '' }))");
    }

    /** Components of a question, in JavaScript. */
    record Row(String question, String components, boolean accepted) {}

    static Stream<Row> table() {
        return Stream.of(
                range("at: { epochSecond: %sn, nano: 0 }", Instant.MIN.getEpochSecond(), Instant.MAX.getEpochSecond()),
                range("at: { epochSecond: -1n, nano: %s }", 0, Instant.MAX.getNano()),
                range("took: { seconds: -(2n ** 63n), nano: %s }", 0, Instant.MAX.getNano()),
                range("day: { epochDay: %sn }", LocalDate.MIN.toEpochDay(), LocalDate.MAX.toEpochDay()),
                edge("Values", "nest: nest(%s)", BlockCheck.MAX_DEPTH, 1),
                edge("Nest", "...nest(%s)", BlockCheck.MAX_DEPTH, 1),
                ids("board", "board", "board | 8191n << 50n"),
                ids("lockable", "board", "board | 8191n << 50n", "cabinet"),
                ids("watcher", "watcher", "watcher ^ 1n << 27n"))
                .flatMap(rows -> rows);
    }

    private static Stream<Row> range(String components, long least, long greatest) {
        return Stream.concat(edge("Values", components, least, -1), edge("Values", components, greatest, 1));
    }

    private static Stream<Row> edge(String question, String components, long last, int outwards) {
        return Stream.of(new Row(question, components.formatted(last), true),
                new Row(question, components.formatted(last + outwards), false));
    }

    /** Ids of other types, domains, pages and incarnations, of all instances, and without a version. */
    private static Stream<Row> ids(String component, String... accepted) {
        return Stream
                .of("board", "cabinet", "watcher", "board | 8191n << 50n", "board | 8192n << 50n", "board & ~0xFFFn",
                        "board | 0xFFFFFFF000n", "board | 500n << 40n", "watcher ^ 1n << 50n", "watcher ^ 1n << 63n",
                        "watcher ^ 1n << 27n", "watcher ^ 1n << 28n", "watcher ^ 1n << 8n", "watcher | 0xFFFFFFF000n")
                .map(id -> new Row("Values", component + ": " + id, List.of(accepted).contains(id)));
    }

    @ParameterizedTest
    @MethodSource("table")
    void thePageRefusesAtTheCallWhatTheServerWouldRefuse(Row row) {
        assertThat(run("verdicts(arguments[0], { " + row.components() + " })", row.question())).isEqualTo(
                row.accepted() ? List.of("accepted", "accepted")
                        : List.of("refused at the call", "refused by the server"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "16383.1023.268435455.4095", "16384.0.0.1", "0.1024.0.1", "0.1.268435456.1",
            "0.1.0.4096", "0.01.0.1", "0.1.0.1\n", "0.1.0.+1", "0.1..1"})
    void bothParseTheSameIds(String text) {
        String inPage = (String) run("String(parseId(arguments[0]))", text);
        try {
            assertThat(inPage).isEqualTo(Long.toUnsignedString(Id.parse(text).bits()));
        } catch (InvalidIdException _) {
            assertThat(inPage).startsWith("SyntaxError");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"19.90", ".5", "-.5", "+5.", "5.e3", "1E-32767", ".", "-", "", "1e", "1,5", "NaN"})
    void bothParseTheSameDecimals(String text) {
        String inPage = (String) run("kay.ask(cabinet, Cabinet.Price({ amount: arguments[0] }))", text);
        try {
            assertThat(inPage).isEqualTo(new BigDecimal(text).toString());
        } catch (NumberFormatException _) {
            assertThat(inPage).startsWith("InvalidValueError");
        }
    }

    @Test
    void messagesByKeyAndByIdStayInOrder() {
        assertThat(run("""
                [...'abcdefgh'].forEach((item, i) =>
                    kay.send(i % 2 ? parseId(arguments[0]) : key({ number: 2 }), Cabinet.Put({ item }))),
                kay.ask(key({ number: 2 }), Cabinet.Swap({ item: '' }))""", rent(2).toString())).isEqualTo("abcdefgh");
    }

    @Test
    void whatAPageSentByKeyBeforeItClosedArrives() {
        Id<Cabinet> cabinet = rent(3);
        run("""
                Kay.connect().then(other => {
                    [...'abcdefgh'].forEach(item => other.send(key({ number: 3 }), Cabinet.Put({ item })));
                    other.close();
                })""");

        await().until(() -> application.system().ask(cabinet, new Cabinet.Inspect()).join(), "abcdefgh"::equals);
    }

    @Test
    void aKeyGivesNoRightThatTheIdLacks() {
        application.context.getBean(Access.class).denied = rent(4);

        assertThat(swap("number: 4")).endsWith("this page may not send it");
        assertThat(run("kay.ask(key(), Cabinet.Inspect())")).asString().endsWith("this page may not send it");
        run("kay.send(key(), Lockable.Lock())");
        assertThat(swap("")).isEmpty();
        assertThat(run("refused.pop()")).asString().endsWith("Lock: this page may not send it");
    }

    @Test
    void thePageRefusesAtTheCallKeysThatAreTooLong() {
        int room = KeyFormat.MAX_BYTES - 68; // the other parts, and the lengths of all
        String site = "site: { name: 'x'.repeat(%s), owner: { high: 0n, low: 0n } }";

        assertThat(swap("row: 'abcd'")).startsWith("nobody");
        assertThat(swap("row: 'abcde'")).startsWith("InvalidValueError").contains("place.row", "at most 4 characters");
        assertThat(swap(site.formatted(room))).startsWith("nobody");
        assertThat(swap(site.formatted(room + 1))).startsWith("InvalidValueError").endsWith("at most 4096 bytes");
    }

    @Test
    void whatOnlyTheServerCanCheckIsRefusedWithTheReason(CapturedOutput output) {
        assertThat(swap("row: 'MRKR', number: -1")).startsWith("refused").endsWith("its constructor rejects it");
        assertThat(run("kay.ask(key(), Cabinet.Swap({ item: 'MRKR-MRKR' }))")).asString()
                .startsWith("refused")
                .contains("@MaxLength");

        assertThat(application.failures()).isZero();
        assertThat(output).doesNotContain("MRKR");
    }

    @Test
    void bothRefuseAMessageAboveTheLargestSize() {
        String ask = "kay.ask(cabinet, Cabinet.Nest({ inside: Array(%s).fill(nest(1)) }))";
        assertThat(run(ask.formatted(511))).isEqualTo(true);
        assertThat(run(ask.formatted(512))).asString().startsWith("RangeError").contains("allows 2048");

        try (TestPage page = application.page()) {
            page.send(application.board.bits(), Board.Post.class, Wire.empty().text("x".repeat(2045)));
            await().untilAsserted(() -> assertThat(page.received).containsExactly("Post refused: INVALID"));
        }
    }

    @Test
    void aForgottenAnnotationIsNamed() {
        assertThat(run("Board.Burn()")).asString().contains("Board.Burn is no message for pages", "@FromBrowser");
    }
}
