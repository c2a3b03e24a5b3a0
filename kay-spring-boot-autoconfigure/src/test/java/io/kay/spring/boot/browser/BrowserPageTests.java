package io.kay.spring.boot.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

import io.kay.Id;
import io.kay.fixtures.Slow;

/** A page in a headless Chromium, with the files that the processor has written for it. */
@Slow
class BrowserPageTests {

    private static final Path CHROMIUM = Path.of("/usr/bin/chromium");
    private static final Path CHROMEDRIVER = Path.of("/usr/bin/chromedriver");
    /** A page that has missed its server for long waits for up to 45 s before it tries again. */
    private static final Duration LONGEST_ABSENCE = Duration.ofMinutes(3);

    @TempDir private Path profile;

    private ChromeDriver browser() {
        return browser(profile);
    }

    static ChromeDriver browser(Path profile) {
        assumeTrue(Files.isExecutable(CHROMIUM) && Files.isExecutable(CHROMEDRIVER), "needs Chromium of Debian");
        ChromeOptions options = new ChromeOptions();
        options.addArguments("--headless=new", "--disable-gpu", "--no-first-run",
                "--disable-background-networking", "--disable-component-update", "--disable-sync",
                "--disable-dev-shm-usage", "--user-data-dir=" + profile);
        if ("root".equals(System.getProperty("user.name"))) { // Chromium refuses to start otherwise
            options.addArguments("--no-sandbox");
        }
        options.setBinary(CHROMIUM.toFile());
        System.setProperty(ChromeDriverService.CHROME_DRIVER_EXE_PROPERTY, CHROMEDRIVER.toString());
        return new ChromeDriver(options);
    }

    private static List<String> posted(ChromeDriver browser) {
        return browser.findElements(By.tagName("li")).stream().map(WebElement::getText).toList();
    }

    @Test
    void aPageSubscribesAsksIsPushedToAndGetsABroadcast() {
        ChromeDriver browser = browser();
        try (BoardApplication application = new BoardApplication()) {
            browser.get(application.address().resolve("/board.html").toString().replace("ws:", "http:") + "#"
                    + application.board);
            await().until(() -> posted(browser).equals(List.of("from the page")));
            await().until(() -> "1".equals(browser.findElement(By.id("posts")).getText()));

            application.system().send(application.board, new Board.Post("from the server"));
            await().until(() -> posted(browser).size() == 2);
            application.system().send(application.system().all(Watcher.class), new Watcher.Posted("to all"));
            await().until(() -> posted(browser).size() == 3);

            assertThat(posted(browser)).containsExactly("from the page", "from the server", "to all");
            Id<Watcher> watcher = application.system().ask(application.board, new Board.First()).join();
            assertThat(application.system().ask(watcher, new Watcher.Seen()).join()).isEqualTo(3);
        } finally {
            browser.quit();
        }
    }

    private static void open(ChromeDriver browser, BreakingNetwork network, BoardApplication application) {
        browser.get(network.through(application.address().resolve("/lasting.html")).toString().replace("ws:", "http:")
                + "#" + application.board);
        await().until(() -> browser.executeScript("return window.starts"), Long.valueOf(1)::equals);
    }

    @Test
    void aPageRepeatsARequestAndIsAnsweredOrToldWhyNot() throws IOException {
        ChromeDriver browser = browser();
        try (BoardApplication application = new BoardApplication();
                BreakingNetwork network = BreakingNetwork.calm(application.address().getPort())) {
            open(browser, network, application);

            browser.executeScript("""
                    const books = [5, 5, 6].map(posts => ask('Book', { request: 'a', posts }).catch(e => e.reason));
                    Promise.all([...books, ask('PostsLater')]).then(all => window.answers = all);""");

            await().until(() -> browser.executeScript("return window.answers"), List.of(5L, 5L, "refused", 5L)::equals);

            browser.executeScript("""
                    const shown = e => Board.Overbooked.is(e) ? `${e.refusal.by} ${e.refusal.free}` : e.message;
                    Promise.all([103, 103, 0].map(posts => ask('Book', { request: `${posts}`, posts }).catch(shown)))
                        .then(all => window.failures = all);""");

            await().until(() -> browser.executeScript("return window.failures"),
                    List.of("3 Monday", "3 Monday", Board.Book.class.getName() + ": the instance failed")::equals);
        } finally {
            browser.quit();
        }
    }

    @Test
    void aPageSurvivesThatItsConnectionBreaks() throws IOException {
        ChromeDriver browser = browser();
        try (BoardApplication application = new BoardApplication("kay.browser.grace=1m");
                BreakingNetwork network = BreakingNetwork.calm(application.address().getPort())) {
            open(browser, network, application);
            browser.executeScript("for (let i = 0; i < 500; i++) { setTimeout(() => window.post(`${i}`), 4 * i); }");
            for (int seen : new int[] {10, 100, 200, 300}) {
                await().until(() -> (Long) browser.executeScript("return window.posted.length") > seen);
                network.cut();
            }

            await().until(() -> (Long) browser.executeScript("return window.posted.length") >= 500);
            assertThat(browser.executeScript("return window.posted"))
                    .isEqualTo(IntStream.range(0, 500).mapToObj(String::valueOf).toList());
            assertThat(browser.executeScript("return window.starts")).isEqualTo(1L);
        } finally {
            browser.quit();
        }
    }

    @Test
    void aPageNoticesThatItsConnectionHasDiedSilently() throws IOException {
        ChromeDriver browser = browser();
        try (BoardApplication application = new BoardApplication("kay.browser.grace=1m", "kay.browser.ping=500ms");
                BreakingNetwork network = BreakingNetwork.calm(application.address().getPort())) {
            open(browser, network, application);
            network.forget();
            browser.executeScript("window.post('meanwhile')");

            await().until(() -> browser.executeScript("return window.posted"), List.of("meanwhile")::equals);
            assertThat(browser.executeScript("return window.starts")).isEqualTo(1L);
        } finally {
            browser.quit();
        }
    }

    @Test
    void aPageStartsAnewWhenTheServerHasRestarted() throws IOException {
        ChromeDriver browser = browser();
        BoardApplication earlier = new BoardApplication("kay.browser.grace=1m");
        try (BreakingNetwork network = BreakingNetwork.calm(earlier.address().getPort())) {
            open(browser, network, earlier);
            earlier.close();
            try (BoardApplication application = new BoardApplication()) {
                assertThat(application.board).isEqualTo(earlier.board);
                network.leadTo(application.address().getPort());
                await().atMost(LONGEST_ABSENCE)
                        .until(() -> browser.executeScript("return window.starts"), Long.valueOf(2)::equals);
                browser.executeScript("window.post('again')");

                await().until(() -> browser.executeScript("return window.posted"), List.of("again")::equals);
            }
        } finally {
            earlier.close();
            browser.quit();
        }
    }
}
