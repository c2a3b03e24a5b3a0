package io.kay.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.jayway.jsonpath.JsonPath;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.chrome.ChromeDriver;

import io.kay.demo.Client.Answer;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/**
 * One city on three machines, each a process of its own. The tests share them and a browser, and leave all three
 * driving.
 */
@Slow
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ThreeMachinesIT {

    private static final List<Integer> ports = new ArrayList<>();
    private static final List<CityProcess> cities = new ArrayList<>();

    @TempDir static Path directory;
    @TempDir static Path profile;

    private static ChromeDriver browser;

    @BeforeAll
    static void start() {
        // Each look is a request, and looks without a pause would take the CPU that the machines need.
        Awaitility.setDefaultPollInterval(Duration.ofMillis(200));
        for (int i = 0; i < 3; i++) {
            ports.add(FreePorts.two());
        }
        IntStream.rangeClosed(1, 3)
                .mapToObj(machine -> CompletableFuture.supplyAsync(() -> start(machine, "first"),
                        task -> Thread.ofVirtual().start(task)))
                .toList()
                .forEach(city -> cities.add(city.join()));
        seenBy(cities.get(0)).awaitStates("home", "there", "there");
        seenBy(cities.get(1)).awaitStates("there", "home", "there");
        seenBy(cities.get(2)).awaitStates("there", "there", "home");
        seenBy(cities.getFirst()).awaitAll(SharedCity.USERS);
        browser = Chromium.start(profile);
    }

    private static CityProcess start(int machine, String log) {
        String seeds = ports.stream().map(port -> "127.0.0.1:" + (port + 1)).collect(Collectors.joining(","));
        try {
            return new CityProcess(directory.resolve(log + machine + ".log"), Stream.concat(
                    Stream.of("--spring.profiles.active=three", "--machine=" + machine, "--server.address=127.0.0.1",
                            "--kay.cluster.host=127.0.0.1", "--kay.cluster.port=" + ports.get(machine - 1),
                            "--kay.cluster.discovery.seeds=" + seeds,
                            "--kay.cluster.join-timeout=5m", "--kay.ask.timeout=3m",
                            "--kay.commits.timeout=10m"),
                    SharedCity.SETTINGS.stream()).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** An open page would go on drawing cars during the next test. */
    @AfterEach
    void leaveThePage() {
        browser.get("about:blank");
    }

    @AfterAll
    static void stop() {
        cities.forEach(CityProcess::close);
        if (browser != null) {
            browser.quit();
        }
    }

    private static SharedCity seenBy(CityProcess city) {
        return new SharedCity(city.client());
    }

    private static void restart(int machine, String log) {
        cities.get(machine - 1).close();
        cities.set(machine - 1, start(machine, log));
    }

    /** The first test, as the others add and remove cars. */
    @Test
    @Order(1)
    void theOthersGoOnWhenAMachineIsKilledAndNoCarIsLost() throws Exception {
        for (CityProcess city : cities) {
            assertThat(city.client().get("/").body()).contains("A living city");
            seenBy(city).awaitCrossings();
            seenBy(city).awaitAll(SharedCity.USERS);
        }

        cities.get(2).killAsInTheReadme("city-3");
        seenBy(cities.get(0)).awaitStates("home", "there", "missing");
        seenBy(cities.get(1)).awaitStates("there", "home", "missing");

        for (CityProcess city : cities.subList(0, 2)) {
            seenBy(city).awaitCrossings();
            Answer law = seenBy(city).lawWithout("city-3");
            assertThat(law.number("$.registered")).isEqualTo(SharedCity.USERS);
            assertThat(law.number("$.elsewhere")).isPositive();
        }

        restart(3, "second");
        for (CityProcess city : cities) {
            seenBy(city).awaitAll(SharedCity.USERS);
            seenBy(city).awaitCrossings();
            seenBy(city).awaitAll(SharedCity.USERS);
        }
        assertThat(Files.readString(directory.resolve("second3.log"))).contains("cars and buses resumed");
    }

    /** The second test, as it relies on the number of cars staying the same. */
    @Test
    @Order(2)
    void aPageShowsAndResolvesThePanicOfAnotherMachineEvenAfterItsRestart() throws Exception {
        CityProcess city = cities.getFirst();
        seenBy(city).awaitStates("home", "there", "there");
        Chromium.open(browser, city.client().base());
        String car = crashOneOf(cities.get(2), city);

        city.await(() -> text("panic-title").equals("city-3 is paused"));
        city.await(() -> text("panic-thrown").endsWith("The brakes of " + car + " failed"));
        city.await(() -> clickIfShown("panic-who"));
        city.await(() -> text("panel-speed").equals("0"));
        seenBy(city).awaitStates("home", "there", "paused");
        city.await(() -> text("district-law")
                .matches(".* [\\d,]+ wait for city-3 = 2,0\\d\\d that set out."));
        long users = (long) seenBy(city).lawWithout().number("$.registered");

        cities.get(2).kill();
        city.await(() -> text("panel-silent").startsWith("It does not answer"));
        seenBy(city).awaitStates("home", "there", "missing");
        restart(3, "third");
        seenBy(city).awaitStates("home", "there", "paused");
        city.await(() -> text("panel-speed").equals("0"));
        city.await(() -> clickIfShown("panic-retry"));

        city.await(() -> !browser.findElement(By.id("panic")).isDisplayed());
        seenBy(city).awaitAll(users);
    }

    /** Crashes a new car of one machine through another, and a further one if that has crossed a border before. */
    private static String crashOneOf(CityProcess owner, CityProcess through) {
        while (true) {
            String car = owner.client().call("POST", "/api/cars").<List<String>>get("$.ids").getFirst();
            through.client().call("POST", "/api/cars/" + car + "/crash");
            owner.await(() -> isPaused(owner) || owner.client().get("/api/cars/" + car).status() == 404);
            if (isPaused(owner)) {
                return car;
            }
        }
    }

    private static boolean isPaused(CityProcess city) {
        return !city.client().get("/actuator/kay").<List<?>>get("$.panics").isEmpty();
    }

    /** The page hides what it knows of another machine while that is slow to answer. */
    private static boolean clickIfShown(String id) {
        return Boolean.TRUE.equals(browser.executeScript("""
                const button = document.getElementById(arguments[0]);
                const shown = button.checkVisibility();
                if (shown) { button.click(); }
                return shown;
                """, id));
    }

    private static String text(String id) {
        return browser.findElement(By.id(id)).getText();
    }

    @Test
    void thePanelSaysThatACarHasLeftWhichIsRemovedBehindABorder() {
        CityProcess city = cities.getFirst();
        seenBy(city).awaitStates("home", "there", "there");
        Chromium.open(browser, city.client().base());
        // A car may be gone before it is followed, and then another one is taken.
        city.await(() -> Boolean.TRUE.equals(browser.executeScript("""
                const element = id => document.getElementById(id);
                element('fastest').open = true;
                if (element('panel').hidden || !element('panel-gone').hidden) {
                    const first = document.querySelector('#fastest button');
                    if (first && first !== window.taken) { // the list is made anew every few seconds
                        window.taken = first;
                        first.click();
                    }
                    return false;
                }
                return /city-[23]/.test(element('panel-district').textContent);
                """)));

        // It may cross the next border before the removal reaches it.
        city.await(() -> {
            clickIfShown("panel-remove");
            return text("panel-gone").equals("It has left the city.");
        });

        assertThat(text("panel-speed")).isEmpty();
    }

    @Test
    void aPageShowsTheCarsOfAllDistricts() {
        CityProcess city = cities.getFirst();
        seenBy(city).awaitStates("home", "there", "there");
        Chromium.open(browser, city.client().base());

        // a few are crossing a border
        city.await(() -> Chromium.isLive(browser)
                && browser.findElement(By.id("sample")).getText().matches("(1,[89]|2,0)\\d\\d drawn"));
    }

    @Test
    void theInspectorFollowsACarByItsPlateToAnotherMachine() {
        CityProcess city = cities.getFirst();
        seenBy(city).awaitStates("home", "there", "there");
        int plate = city.client().get("/actuator/kay/types/Car/instances?limit=1").get("$.instances[0].state.plate");
        Chromium.open(browser, city.client().base() + "/actuator/kayui#/types/Car?follow=plate%3D" + plate);
        city.await(() -> browser.findElement(By.tagName("body"))
                .getText()
                .matches("(?s).* on (city-\\d).*was .* on (?!\\1)city-\\d.*"));
    }

    @Test
    void aCarIsFollowedAcrossABorder() throws IOException {
        CityProcess city = cities.getFirst();
        seenBy(city).awaitStates("home", "there", "there");
        String car = city.client().call("POST", "/api/cars?count=1").<List<String>>get("$.ids").getFirst();

        try (BufferedReader events = new BufferedReader(new InputStreamReader(
                city.client().stream("/api/cars/" + car + "/events"), StandardCharsets.UTF_8))) {
            assertThat(events.lines()
                    .filter(line -> line.startsWith("data:"))
                    .map(line -> JsonPath.<String>read(line.substring(5), "$.id"))
                    .filter(id -> !id.equals(car))
                    .findFirst()).as("its id in another district").isPresent();
        }
    }
}
