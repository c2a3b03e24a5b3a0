package io.kay.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.support.ui.WebDriverWait;
import org.springframework.boot.test.web.server.LocalServerPort;

import io.kay.fixtures.Slow;

/** Pages as actors: the city sends them its cars, and they see each other. */
@CityTest
@Slow
class LivePageIT {

    /** A number that changes when a car moves. */
    private static final String TRAFFIC = """
            const canvas = document.getElementById('traffic');
            const pixels = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data;
            let hash = 0;
            for (let i = 3; i < pixels.length; i += 4) {
                if (pixels[i] > 0) { hash = (hash * 31 + i) | 0; }
            }
            return hash;
            """;
    private static final int LOOKS = 5;

    @TempDir private Path profile;

    private ChromeDriver browser;
    private WebDriverWait wait;
    private String page;
    private Client city;

    @BeforeEach
    void start(@LocalServerPort int port) {
        browser = Chromium.start(profile);
        wait = new WebDriverWait(browser, Patience.LONG, Duration.ofMillis(100));
        wait.ignoring(StaleElementReferenceException.class); // a cursor may leave between its being found and read
        page = "http://localhost:" + port + "/";
        city = new Client(port);
    }

    @AfterEach
    void close() {
        browser.quit();
        city.close();
    }

    /** Returns when cars have moved a few times. */
    private void awaitMoves() {
        for (int i = 0; i < LOOKS; i++) {
            Object before = browser.executeScript(TRAFFIC);
            wait.until(_ -> !before.equals(browser.executeScript(TRAFFIC)));
        }
    }

    private String text(String selector) {
        return browser.findElements(By.cssSelector(selector))
                .stream()
                .map(WebElement::getText)
                .reduce("",
                        String::concat);
    }

    private void point(int x, int y) {
        new Actions(browser).moveToLocation(x, y).moveByOffset(3, 3).perform();
    }

    @Test
    void carsMoveWithoutRequests() {
        Chromium.open(browser, page);

        wait.until(_ -> {
            awaitMoves();
            return Chromium.isLive(browser);
        });
    }

    @Test
    void aTabInTheBackgroundWatchesNothingAndIsLiveAgainWhenItIsShown() {
        Chromium.open(browser, page);
        wait.until(_ -> !watchers().isEmpty());
        String tab = browser.getWindowHandle();

        browser.switchTo().newWindow(WindowType.TAB);
        wait.until(_ -> watchers().isEmpty());
        browser.switchTo().window(tab);
        browser.executeCdpCommand("Page.bringToFront", Map.of());

        wait.until(_ -> {
            awaitMoves();
            return Chromium.isLive(browser);
        });
    }

    /** Subscriptions of pages to tiles. */
    private List<Object> watchers() {
        return city.get("/actuator/kay/types/Tile/instances?limit=1000").get("$.instances[*].state.watchers.*");
    }

    @Test
    void withoutWebSocketsThePageRequestsTheCars() {
        Chromium.beforeEachPage(browser,
                "WebSocket = class { constructor() { throw new Error('This network has no WebSockets'); } }");
        Chromium.open(browser, page);

        awaitMoves();

        wait.until(_ -> !Chromium.isLive(browser));
        assertThat(text("#visitors")).isEmpty();
    }

    @Test
    void visitorsSeeEachOthersCursors() {
        Chromium.open(browser, page);
        wait.until(_ -> text("#visitors").startsWith("You are "));
        String one = text("#visitors").substring("You are ".length());
        String first = browser.getWindowHandle();
        String second = browser.switchTo().newWindow(WindowType.WINDOW).getWindowHandle();
        Chromium.open(browser, page);
        wait.until(_ -> text("#visitors").startsWith("You are "));
        String other = text("#visitors").substring("You are ".length());

        point(700, 300);
        browser.switchTo().window(first);
        wait.until(_ -> text(".cursor").equals(other));
        point(600, 500);
        browser.switchTo().window(second);
        wait.until(_ -> text(".cursor").equals(one));
        assertThat(text("#visitors")).isEqualTo("You are " + other + ", here with " + one);

        browser.switchTo().window(first);
        browser.close();
        browser.switchTo().window(second);
        wait.until(_ -> text(".cursor").isEmpty());
    }
}
