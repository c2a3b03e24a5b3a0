package io.kay.readme;

import static io.kay.readme.PageApplication.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;

import io.kay.fixtures.Effort;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.readme.StreamingApplication.Web;

/** The pages of the guide to streaming, in a headless Chromium. It leaves pictures in {@code target/screenshots}. */
@Slow
class StreamingPagesTest {

    private static final String MARKUP = "<b>Grüße</b> <img src=x>";
    /** Its answer takes longer than the test waits for anything. */
    private static final String LONG_PROMPT =
            IntStream.range(0, 1500).mapToObj(String::valueOf).collect(Collectors.joining(" "));

    @TempDir static Path classes;
    @TempDir static Path profile;

    private static ChromeDriver browser;

    @BeforeAll
    static void start() throws IOException {
        PageApplication.assumeChromium();
        // Each look at a page takes several requests to the browser, which compete with the application.
        Awaitility.setDefaultPollInterval(Duration.ofMillis(200));
        StreamingApplication.build(classes);
        browser = PageApplication.chromium(profile);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.quit();
        }
    }

    /** The seed picks one, and {@code -Dtest.effort=2} takes both. */
    static Stream<Web> webs() {
        return Seeds.everyNth(Effort.stride(2, 2), Web.values().length).mapToObj(n -> Web.values()[(int) n - 1]);
    }

    @ParameterizedTest
    @MethodSource("webs")
    void theChatAndTheAgentWorkAsPrinted(Web web, @TempDir Path folder) throws Exception {
        try (StreamingApplication application = new StreamingApplication(classes, folder, web)) {
            String ann = twoChatAndOneLeaves(application, web);
            theAgentResumesAfterAReloadAndStops(application, web);
            bothPagesResumeAfterARestart(application, ann);
            application.stopCleanly();
        }
    }

    /** Returns the tab that stays. */
    private static String twoChatAndOneLeaves(StreamingApplication application, Web web) throws IOException {
        String ann = open(application.url("/chat.html?user=Ann"));
        awaitTexts("#users", "Here: Ann");
        submit("Hello");
        String bob = open(application.url("/chat.html?user=Bob"));
        awaitTexts("#users, li", "Here: Ann, Bob", "Ann: Hello");
        submit(MARKUP);
        browser.switchTo().window(ann);
        awaitTexts("#users, li", "Here: Ann, Bob", "Ann: Hello", "Bob: " + MARKUP);

        browser.navigate().refresh();
        awaitTexts("#users, li", "Here: Ann, Bob", "Ann: Hello", "Bob: " + MARKUP);
        photograph("chat", web);

        browser.switchTo().window(bob).close();
        browser.switchTo().window(ann);
        awaitTexts("#users, li", "Here: Ann", "Ann: Hello", "Bob: " + MARKUP);
        return ann;
    }

    private static void theAgentResumesAfterAReloadAndStops(StreamingApplication application, Web web)
            throws IOException {
        open(application.url("/agent.html"));
        submit(MARKUP);
        awaitTexts("dt, dd", MARKUP, "You said: " + MARKUP);
        submit(LONG_PROMPT);
        awaitAnswerBeyond("You said: 0 1".length());

        browser.navigate().refresh();
        awaitAnswerBeyond(0);
        awaitAnswerBeyond(lastAnswer().length() + 10);

        browser.findElement(By.id("halt")).click();
        awaitPage(() -> assertThat(lastAnswer()).endsWith(" (stopped)"));
        String stopped = lastAnswer();
        assertThat("You said: " + LONG_PROMPT).startsWith(stopped.replace("(stopped)", ""));
        submit("Thanks");
        awaitTexts("dd", "You said: " + MARKUP, stopped, "You said: Thanks");
        photograph("agent", web);
    }

    /** Nothing is reloaded here, so only {@code Last-Event-ID} keeps the lines from coming twice. */
    private static void bothPagesResumeAfterARestart(StreamingApplication application, String ann) throws Exception {
        submit(LONG_PROMPT);
        awaitPage(() -> assertThat(texts("dd")).hasSize(4));
        awaitAnswerBeyond("You said: 0 1".length());

        application.stopCleanly();
        int before = lastAnswer().length();
        application.startAgain();

        awaitAnswerBeyond(before + 10);
        assertThat(texts("dd")).hasSize(4);
        browser.close();
        browser.switchTo().window(ann);
        submit("Back");
        awaitTexts("#users, li", "Here: Ann", "Ann: Hello", "Bob: " + MARKUP, "Ann: Back");
        browser.get("about:blank");
    }

    private static String open(String url) {
        browser.switchTo().newWindow(WindowType.TAB).get(url);
        return browser.getWindowHandle();
    }

    private static void submit(String text) {
        WebElement input = browser.findElement(By.id("text"));
        browser.executeScript("arguments[0].value = arguments[1]", input, text); // typing a long prompt is slow
        input.sendKeys(Keys.ENTER);
        awaitPage(() -> assertThat(input.getDomProperty("value")).isEmpty());
    }

    private static List<String> texts(String selector) {
        return browser.findElements(By.cssSelector(selector)).stream().map(WebElement::getText).toList();
    }

    private static void awaitTexts(String selector, String... expected) {
        awaitPage(() -> assertThat(texts(selector)).containsExactly(expected));
    }

    private static String lastAnswer() {
        return browser.findElement(By.cssSelector("dd:last-child")).getText();
    }

    /** Waits until the answer to the long prompt has grown, with no word missing or repeated. */
    private static void awaitAnswerBeyond(int length) {
        awaitPage(() -> assertThat(lastAnswer()).hasSizeGreaterThan(length)
                .isSubstringOf("You said: " + LONG_PROMPT)
                .startsWith("You said: 0"));
    }

    private static void photograph(String page, Web web) throws IOException {
        Path folder = Files.createDirectories(Path.of("target", "screenshots"));
        Files.write(folder.resolve(page + "-" + web + ".png"), browser.getScreenshotAs(OutputType.BYTES));
    }
}
