package io.kay.demo;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.logging.Level;

import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** A headless Chromium: that of Debian if there is one, else one that Selenium finds. */
final class Chromium {

    private static final Path CHROMIUM = Path.of("/usr/bin/chromium");
    private static final Path CHROMEDRIVER = Path.of("/usr/bin/chromedriver");
    private static final int LOADS = 5;
    private static final String LACKS_SCRIPTS = """
            return performance.getEntriesByType('resource')
                .some(({name, responseStatus}) => name.endsWith('.js') && responseStatus === 0);
            """;

    /** Without a graphics card, a page that draws the city as often as it can takes all the CPU from the test. */
    private static final String FEW_FRAMES = """
            const nextFrame = requestAnimationFrame;
            window.requestAnimationFrame = draw => setTimeout(() => nextFrame(draw), 250);
            """;

    private Chromium() {}

    /**
     * Starts one.
     *
     * @param profile an empty directory
     */
    static ChromeDriver start(Path profile) {
        ChromeOptions options = new ChromeOptions();
        options.addArguments("--headless=new", "--disable-gpu", "--disable-quic", "--no-first-run",
                "--disable-background-networking", "--disable-component-update", "--disable-sync",
                "--disable-dev-shm-usage", "--window-size=1280,890", "--user-data-dir=" + profile);
        if ("root".equals(System.getProperty("user.name"))) { // Chromium refuses to start otherwise
            options.addArguments("--no-sandbox");
        }
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        options.setCapability("goog:loggingPrefs", logs);
        if (Files.isExecutable(CHROMIUM) && Files.isExecutable(CHROMEDRIVER)) {
            options.setBinary(CHROMIUM.toFile());
            System.setProperty(ChromeDriverService.CHROME_DRIVER_EXE_PROPERTY, CHROMEDRIVER.toString());
        }
        ChromeDriver browser = new ChromeDriver(options);
        beforeEachPage(browser, "performance.setResourceTimingBufferSize(100000)");
        beforeEachPage(browser, "{" + FEW_FRAMES + "}");
        return browser;
    }

    /**
     * Opens a page, and again if its scripts got no response. Chromium drops the requests that wait for a connection when
     * the machine gets a network interface, as it does when another test starts a container.
     */
    static void open(ChromeDriver browser, String url) {
        browser.get(url);
        for (int load = 1; load < LOADS && Boolean.TRUE.equals(browser.executeScript(LACKS_SCRIPTS)); load++) {
            browser.manage().logs().get(LogType.BROWSER); // forgets the errors of the failed load
            browser.navigate().refresh();
        }
    }

    /** Has a script run in each page before its own ones. */
    static void beforeEachPage(ChromeDriver browser, String script) {
        browser.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
    }

    /** Whether the cars on the page come from tiles: then it has not requested any for a while. */
    static boolean isLive(ChromeDriver browser) {
        return Boolean.TRUE.equals(browser.executeScript(
                """
                        const requests = performance.getEntriesByType('resource').filter(({name}) => name.includes('api/frame'));
                        return performance.now() - Math.max(0, ...requests.map(({startTime}) => startTime)) > 3000;
                        """));
    }
}
