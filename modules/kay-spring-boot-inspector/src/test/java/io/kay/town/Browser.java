package io.kay.town;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;

import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.springframework.core.io.ClassPathResource;

/** A headless Chromium on a page that changes by itself, so each step waits until it can be done. */
final class Browser implements AutoCloseable {

    private static final Path CHROMIUM = Path.of("/usr/bin/chromium");
    private static final Path CHROMEDRIVER = Path.of("/usr/bin/chromedriver");
    private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("test.browser.seconds", 120));

    private final ChromeDriver driver;

    Browser() {
        ChromeOptions options = new ChromeOptions().addArguments("--headless=new", "--disable-gpu", "--no-first-run",
                "--disable-background-networking", "--disable-component-update", "--disable-sync",
                "--disable-dev-shm-usage", "--window-size=1440,1040");
        if ("root".equals(System.getProperty("user.name"))) { // Chromium refuses to start otherwise
            options.addArguments("--no-sandbox");
        }
        options.setExperimentalOption("prefs",
                Map.of("credentials_enable_service", false, "profile.password_manager_leak_detection", false));
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.SEVERE);
        options.setCapability("goog:loggingPrefs", logs);
        if (Files.isExecutable(CHROMIUM) && Files.isExecutable(CHROMEDRIVER)) {
            options.setBinary(CHROMIUM.toFile());
            System.setProperty(ChromeDriverService.CHROME_DRIVER_EXE_PROPERTY, CHROMEDRIVER.toString());
        }
        driver = new ChromeDriver(options);
        driver.manage().timeouts().scriptTimeout(TIMEOUT);
    }

    static void eventually(ThrowingRunnable step) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .untilAsserted(step);
    }

    /** Loads again if a script is missing: Chromium drops requests when another test starts a container. */
    void open(String url) {
        eventually(() -> {
            driver.get("about:blank");
            driver.get(url);
            driver.findElement(By.cssSelector("main, form"));
        });
    }

    /** Goes to another view without a load. */
    void go(String view) {
        script("location.hash = '#/' + arguments[0]; dispatchEvent(new Event('hashchange'))", view);
    }

    void back() {
        driver.navigate().back();
    }

    void forward() {
        driver.navigate().forward();
    }

    /** Uses the tab that a link has opened, closes it, and returns to the present one. */
    void inNewTab(Runnable steps) {
        String first = driver.getWindowHandle();
        eventually(() -> assertThat(driver.getWindowHandles()).hasSize(2));
        driver.getWindowHandles().stream().filter(tab -> !tab.equals(first)).forEach(driver.switchTo()::window);
        try {
            steps.run();
        } finally {
            driver.close();
            driver.switchTo().window(first);
        }
    }

    /** For the pages that are loaded from here on. */
    void setZone(String zone) {
        driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    }

    String address() {
        return driver.getCurrentUrl();
    }

    Object script(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    WebElement element(String selector) {
        return driver.findElement(By.cssSelector(selector));
    }

    String text(String selector) {
        return script("return document.querySelector(arguments[0])?.innerText ?? ''", selector).toString()
                .replaceAll("\\s+", " ");
    }

    static String card(String title) {
        return "[data-card='" + title + "']";
    }

    void sees(String selector, String... texts) {
        eventually(() -> assertThat(text(selector)).as(() -> selector + " of " + text("body")).contains(texts));
    }

    void seesPictureOf(String instances) {
        eventually(() -> assertThat(element("canvas").getDomAttribute("aria-label")).startsWith(instances));
    }

    /** Presses Enter on the link or button with a text. A click could miss it while the page grows. */
    void activate(String text) {
        eventually(() -> driver.findElement(By.xpath("(//a|//button)[normalize-space()='" + text + "']"))
                .sendKeys(Keys.ENTER));
    }

    void enter(String selector, String text) {
        eventually(() -> element(selector).sendKeys(Keys.chord(Keys.CONTROL, "a"), text, Keys.ENTER));
    }

    /** Chooses an option of the list with a name. */
    void pick(String name, String value) {
        eventually(() -> element("select[name=" + name + "] [value=" + value + "]").click());
    }

    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /** Clicks at a place of the picture, as fractions from its top left. */
    void clickPicture(double x, double y) {
        WebElement canvas = element("canvas");
        new Actions(driver)
                .moveToElement(canvas, (int) ((x - 0.5) * canvas.getSize().width),
                        (int) ((y - 0.5) * canvas.getSize().height))
                .click()
                .perform();
    }

    record Colour(long red, long green, long blue) {}

    /** The mean colour around a place of the picture. */
    Colour colourAt(double x, double y) {
        List<?> mean = (List<?>) script("""
                const canvas = document.querySelector('canvas');
                const {data} = canvas.getContext('2d')
                    .getImageData(arguments[0] * canvas.width - 10, arguments[1] * canvas.height - 10, 20, 20);
                return [0, 1, 2].map(channel => Math.round(
                    data.filter((_, at) => at % 4 === channel).reduce((sum, value) => sum + value, 0) / 400));
                """, x, y);
        return new Colour((Long) mean.get(0), (Long) mean.get(1), (Long) mean.get(2));
    }

    /** Leaves it in {@code target/screenshots}. */
    void screenshot(String name) throws IOException {
        Path folder = Files.createDirectories(Path.of("target", "screenshots"));
        Files.write(folder.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
    }

    /** Runs axe in both themes, and leaves a screenshot of each. */
    void assertAccessible(String name) throws IOException {
        if (Boolean.FALSE.equals(script("return 'axe' in window"))) {
            script(new ClassPathResource("axe.min.js").getContentAsString(StandardCharsets.UTF_8));
        }
        eventually(() -> assertThat(text("[aria-busy]")).isEmpty());
        clickInHeader("Pause page"); // axe reads the page in several steps
        for (int i = 0; i < 2; i++) {
            clickInHeader("◐");
            String shown = name + "-" + script("return document.documentElement.dataset.theme");
            screenshot(shown);
            assertThat((List<?>) script("""
                    return axe.run({resultTypes: ['violations'], preload: false}).then(({violations}) => violations
                        .map(({id, nodes: [first]}) => `${id}: ${first.html} ${first.failureSummary}`));
                    """)).as(shown).isEmpty();
        }
        clickInHeader("Resume page");
    }

    /** By script, so also behind a dialog. */
    private void clickInHeader(String text) {
        script("[...document.querySelectorAll('header button')].find(b => b.innerText === arguments[0]).click()", text);
    }

    /** Exceptions and violations of the policy since the last call. Failed requests are the page's to show. */
    List<String> errors() {
        return driver.manage()
                .logs()
                .get(LogType.BROWSER)
                .getAll()
                .stream()
                .map(LogEntry::getMessage)
                .filter(message -> !message.contains("Failed to load resource"))
                .toList();
    }

    /** Leaves the page and signs out. */
    void reset() {
        driver.get("about:blank");
        driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
    }

    @Override
    public void close() {
        driver.quit();
    }
}
