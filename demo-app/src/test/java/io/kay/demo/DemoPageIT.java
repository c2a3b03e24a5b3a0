package io.kay.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.interactions.WheelInput.ScrollOrigin;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.support.ui.WebDriverWait;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

import io.kay.ActorSystem;
import io.kay.ResumeAction;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;

/** The page in a browser. */
@CityTest
@Slow
class DemoPageIT {

    /** How many pixels of the traffic are drawn, and a number that changes when any of them does. */
    private static final String TRAFFIC = """
            const canvas = document.getElementById('traffic');
            const pixels = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data;
            let drawn = 0, hash = 0;
            for (let i = 3; i < pixels.length; i += 4) {
                if (pixels[i] > 0) { drawn++; hash = (hash * 31 + i) | 0; }
            }
            return [drawn, hash];
            """;
    /** The first pixel, from the middle of the map, where a car is drawn that nothing covers. */
    private static final String A_CAR = """
            const canvas = document.getElementById('traffic');
            const {width, height} = canvas, ratio = width / canvas.clientWidth;
            const pixels = canvas.getContext('2d').getImageData(0, 0, width, height).data;
            for (let i = width * Math.floor(height / 2) * 4 + 3; i < pixels.length; i += 4) {
                const x = Math.floor(((i >> 2) % width) / ratio), y = Math.floor((i >> 2) / width / ratio);
                if (pixels[i] > 200 && document.elementFromPoint(x, y) === canvas) { return [x, y]; }
            }
            return null;
            """;
    /** How many clicks at the map have selected nobody. */
    private static final String MISSES = """
            return performance.getEntriesByType('resource')
                .filter(({name, responseStatus}) => name.includes('api/nearest') && responseStatus !== 200).length;
            """;
    /** By how many pixels the controls move when the heap's figure gets more digits. */
    private static final String SHIFT = """
            const topWith = used => {
                document.getElementById('heap').firstChild.textContent = used;
                return document.getElementById('fit').getBoundingClientRect().top;
            };
            return Math.round(topWith('12,345') - topWith('9'));
            """;
    /** Whether the middle of each edge of an element is on the screen, and covered by nothing else. */
    private static final String SEEN = """
            const element = document.getElementById(arguments[0]);
            const {left, top, right, bottom} = element.getBoundingClientRect();
            const x = (left + right) / 2, y = (top + bottom) / 2;
            return [[x, top + 2], [x, bottom - 2], [left + 2, y], [right - 2, y]]
                .every(point => element.contains(document.elementFromPoint(...point)));
            """;

    @TempDir private Path profile;

    private ChromeDriver browser;
    private WebDriverWait wait;

    @BeforeEach
    void open(@LocalServerPort int port) {
        browser = Chromium.start(profile);
        wait = new WebDriverWait(browser, Patience.LONG, Duration.ofMillis(100));
        Chromium.open(browser, "http://localhost:" + port + "/");
        wait.until(_ -> drawnPixels() > 0 && !text("users").equals("–"));
    }

    /** A test that failed while the city stood still leaves it to the next one driving. */
    @AfterEach
    void close(@Autowired ActorSystem system) {
        browser.quit();
        system.panics().forEach(panic -> system.resume(panic.number(), ResumeAction.SKIP_MESSAGE).join());
    }

    private String text(String id) {
        return browser.findElement(By.id(id)).getText();
    }

    private List<String> texts(String selector) {
        return browser.findElements(By.cssSelector(selector)).stream().map(WebElement::getText).toList();
    }

    private double number(String id) {
        return Double.parseDouble(text(id).replace(",", "").replaceAll("[^0-9.].*$", ""));
    }

    private long users() {
        return Long.parseLong(text("users").replace(",", ""));
    }

    private List<Long> traffic() {
        @SuppressWarnings("unchecked")
        List<Long> traffic = (List<Long>) browser.executeScript(TRAFFIC);
        return traffic;
    }

    private long drawnPixels() {
        return traffic().getFirst();
    }

    private WebElement click(String id) {
        WebElement element = browser.findElement(By.id(id));
        element.click();
        return element;
    }

    /**
     * Clicks at a car, and again only if it had driven on: the answer to a second click would select another car while the
     * test already deals with the first one.
     */
    private void selectACar() {
        AtomicLong missed = new AtomicLong(-1);
        wait.until(_ -> {
            long misses = (Long) browser.executeScript(MISSES);
            if (misses > missed.get() && clickAtACar()) {
                missed.set(misses);
            }
            return browser.findElement(By.id("panel")).isDisplayed();
        });
    }

    private boolean clickAtACar() {
        if (browser.executeScript(A_CAR) instanceof List<?> place && place.get(0) instanceof Long x
                && place.get(1) instanceof Long y) {
            new Actions(browser).moveToLocation(x.intValue(), y.intValue()).click().perform();
            return true;
        }
        return false;
    }

    @Test
    void carsMove() {
        wait.until(_ -> drawnPixels() > 1000); // the tiles send their cars one after another
        List<Long> before = traffic();

        wait.until(_ -> !traffic().equals(before));
    }

    @Test
    void figuresAreThoseOfTheCity() {
        wait.until(_ -> number("ticks") > 0 && number("messages") > 0 && text("law").startsWith("Conserved"));

        assertThat(users()).isGreaterThanOrEqualTo(3060);
        assertThat(text("heap")).contains("MiB");
        assertThat(browser.findElements(By.cssSelector("#classes li"))).hasSize(6);
        assertThat(text("attribution")).isEqualTo("generated city");
        assertThat(browser.manage().logs().get(LogType.BROWSER).getAll())
                .noneMatch(entry -> entry.getLevel().equals(Level.SEVERE));
    }

    @Test
    void carsThatAreAddedAreCounted() {
        long before = users();

        click("spawn");

        wait.until(_ -> users() == before + 1000);
    }

    @Test
    void aClickShowsACarAndItsStateIsLive() {
        selectACar();

        assertThat(text("panel-title")).isIn("Car", "Bus");
        assertThat(text("panel-id")).matches("\\d+\\.\\d+\\.\\d+\\.\\d+");
        String before = text("panel-position") + text("panel-street");
        wait.until(_ -> !before.equals(text("panel-position") + text("panel-street")));

        click("panel-close");

        assertThat(browser.findElement(By.id("panel")).isDisplayed()).isFalse();
    }

    @Test
    void aCarThatIsRemovedHasLeftTheCity() {
        long before = users();
        selectACar();

        click("panel-remove");

        wait.until(_ -> browser.findElement(By.id("panel-gone")).isDisplayed());
        wait.until(_ -> users() == before - 1);
    }

    /** Crashes the selected car, and waits for the panic. */
    private String crash() {
        String id = text("panel-id");
        click("panel-crash");
        wait.until(_ -> browser.findElement(By.id("panic")).isDisplayed());
        return id;
    }

    private void assertTheCityGoesOn() {
        wait.until(_ -> !browser.findElement(By.id("panic")).isDisplayed());
        List<Long> before = traffic();
        wait.until(_ -> !traffic().equals(before));
    }

    /** Messages that wait for a panic to be resolved. The page also counts essential ones that are just being handled. */
    private static long waiting(Inspector inspector) {
        return inspector.types()
                .stream()
                .flatMap(type -> type.partitions()
                        .stream()
                        .map(partition -> inspector.queues(type.name(), partition.number(), 0)))
                .mapToLong(queues -> queues.join().user().messages())
                .sum();
    }

    @Test
    void aCrashShowsTheEvidenceAndTheCityGoesOnWhenTheMessageIsSkipped(@Autowired Inspector inspector) {
        selectACar();

        String id = crash();

        assertThat(text("panic-title")).isEqualTo("The city is paused");
        assertThat(text("panic-who")).endsWith(id);
        assertThat(text("panic-message")).isEqualTo("Brake[]");
        assertThat(text("panic-thrown")).isEqualTo("IllegalStateException: The brakes of " + id + " failed");
        assertThat(text("panic-scope")).isEqualTo("the whole system");
        assertThat(text("panic-worker")).startsWith("kay-worker");
        wait.until(_ -> text("panel-speed").equals("0") && text("ticks").equals("–") && text("speed").equals("–"));
        assertThat(text("panel-paused")).startsWith("It stands still");
        assertThat(browser.findElement(By.id("panel-crash")).isEnabled()).isFalse();
        click("panic-evidence");
        assertThat(texts("#panic-state .changed th")).containsExactly("speed");
        assertThat(text("panic-trace")).contains("io.kay.demo.city.Brakes.press");

        long waiting = waiting(inspector);
        click("spawn");
        wait.until(_ -> {
            long now = waiting(inspector); // what the page sent before may come later
            return now >= waiting + 1000 && number("panic-waiting") == now;
        });
        click("panel-close");
        selectACar();

        long before = users();
        click("panic-skip");
        assertTheCityGoesOn();
        wait.until(_ -> users() == before + 1000 && text("law").startsWith("Conserved"));
    }

    @Test
    void theEvidenceMarksNoListThatIsAsItWas(@LocalServerPort int port) {
        long before = users();
        try (Client client = new Client(port)) {
            String bus = client.call("POST", "/api/cars?kind=bus").<List<String>>get("$.ids").getFirst();
            client.call("POST", "/api/cars/" + bus + "/crash");

            wait.until(_ -> browser.findElement(By.id("panic")).isDisplayed());
            click("panic-evidence");

            assertThat(text("panic-who")).isEqualTo("Bus " + bus);
            assertThat(texts("#panic-state th")).contains("stops", "speed");
            assertThat(texts("#panic-state .changed th")).containsExactly("speed");
            click("panic-skip");
            assertTheCityGoesOn();
            client.call("DELETE", "/api/cars/" + bus);
        }
        wait.until(_ -> users() == before);
    }

    /** Each click calls {@code fetch} before it returns, if at all. */
    @Test
    void aDoubleClickActsOnce() {
        selectACar();
        browser.executeScript("""
                const fetchAnswer = window.fetch;
                window.posts = 0;
                window.fetch = (path, options) => {
                    window.posts += options?.method === 'POST' ? 1 : 0;
                    return fetchAnswer(path, options);
                };
                """);

        new Actions(browser).doubleClick(browser.findElement(By.id("panel-crash"))).perform();
        wait.until(_ -> browser.findElement(By.id("panic")).isDisplayed());
        new Actions(browser).doubleClick(browser.findElement(By.id("panic-skip"))).perform();

        assertThat(browser.executeScript("return window.posts")).isEqualTo(2L);
        assertTheCityGoesOn();
    }

    @Test
    void thePageSaysWhatToClickAndWhatItsColoursMean() {
        assertThat(text("guide")).contains("Click one");
        assertThat(texts("#legend li")).containsExactly("free road", "dense", "crowded", "jammed", "bus");
        assertThat(browser.executeScript("""
                return import('./js/traffic.js').then(({COLOURS}) => COLOURS.map(colour =>
                    Object.assign(document.createElement('span').style, {color: colour}).color));
                """)).isEqualTo(browser.executeScript(
                """
                        return [...document.querySelectorAll('#legend span')].map(mark => getComputedStyle(mark).backgroundColor);
                        """));
    }

    @Test
    void anOpenPageLoadsTheNewMapOfACityThatHasStartedAgain() {
        int port = FreePorts.two();
        String first;
        try (OwnCity city = new OwnCity(port, "city.cars=500", "city.buses=0")) {
            Chromium.open(browser, city.client().base());
            wait.until(_ -> drawnPixels() > 0);
            first = ground();
        }

        try (OwnCity _ = new OwnCity(port, "city.cars=600", "city.buses=0", "city.seed=2")) {
            wait.ignoring(WebDriverException.class).until(_ -> text("users").equals("600") && drawnPixels() > 0);

            assertThat(ground().equals(first)).as("whether the old map is still drawn").isFalse();
        }
    }

    @Test
    void aCrashedCarBrakesWhenItsMessageIsTriedAgain() {
        selectACar();
        crash();
        wait.until(_ -> text("panel-speed").equals("0"));

        click("panic-retry");

        assertTheCityGoesOn();
        wait.until(_ -> text("panel-paused").isEmpty() && number("panel-speed") > 0);
        assertThat(browser.findElement(By.id("panel-gone")).isDisplayed()).isFalse();
    }

    @Test
    void aCrashedCarThatIsKilledHasLeftTheCity() {
        long before = users();
        selectACar();
        crash();

        click("panic-kill");

        assertTheCityGoesOn();
        wait.until(_ -> browser.findElement(By.id("panel-gone")).isDisplayed());
        wait.until(_ -> users() == before - 1 && text("law").startsWith("Conserved"));
    }

    @Test
    void theSpeedsAreThoseOfTheCars() {
        wait.until(_ -> browser.findElements(By.cssSelector("#speeds span")).size() > 10);
        assertThat(browser.executeScript(SHIFT)).as("how far a growing figure moves what is clicked next")
                .isEqualTo(0L);

        click("fastest");

        wait.until(_ -> browser.findElements(By.cssSelector("#fastest button")).size() == 10);
        // In one step, as the list is made anew again and again.
        Object id = browser.executeScript(
                "const first = document.querySelector('#fastest button'); first.click(); return first.textContent");
        wait.until(_ -> text("panel-id").equals(id));
    }

    @Test
    void theWheelZoomsAtTheCursor() {
        String before = ground();

        new Actions(browser).scrollFromOrigin(ScrollOrigin.fromViewport(800, 400), 0, -600).perform();

        wait.until(_ -> !before.equals(ground()));
        String zoomed = ground();

        new Actions(browser).moveToLocation(800, 400).clickAndHold().moveByOffset(120, 60).release().perform();

        wait.until(_ -> !zoomed.equals(ground()));
        click("fit");
        wait.until(_ -> before.equals(ground()));
    }

    private String ground() {
        return String.valueOf(browser.executeScript("return document.getElementById('ground').toDataURL()"));
    }

    @Test
    void thePageFitsASmallPhone() {
        browser.manage().window().setSize(new Dimension(500, 900));
        browser.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", 375, "height", 553, "deviceScaleFactor", 2, "mobile", true));
        click("fit");
        assertSeen("hud", "spawn");
        assertThat(text("guide")).contains("Click one");

        selectACar();

        assertSeen("hud", "panel", "panel-remove", "panel-crash");

        crash();

        assertSeen("panic-title", "panic-who", "panic-thrown", "panic-scope", "panic-turn", "panic-evidence",
                "panic-skip", "panic-kill", "panel-title");
        click("panic-evidence");
        wait.until(_ -> {
            browser.executeScript("document.getElementById('panic-trace').scrollIntoView()");
            return browser.executeScript(SEEN, "panic-trace");
        });
        assertSeen("panic-skip");
        click("panic-skip");
        assertTheCityGoesOn();
    }

    private void assertSeen(String... ids) {
        assertThat(browser.executeScript("return document.documentElement.scrollWidth")).isEqualTo(375L);
        for (String id : ids) {
            assertThat(browser.executeScript(SEEN, id)).as("whether all of %s is seen", id).isEqualTo(true);
        }
    }
}
