package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.springframework.core.io.UrlResource;

import io.kay.Actors;
import io.kay.Id;
import io.kay.fixtures.Slow;

/** A million cars, and the ways to one of them. */
@Slow
class PopulationTests extends InBrowser {

    private static Town town;
    private static Id<Car> last;

    @BeforeAll
    static void start() {
        town = Town.start();
        Actors<Car> cars = town.cars();
        for (int plate = 0; plate < 1_000_000; plate++) {
            last = cars.spawn(new Car.Start(plate));
        }
        browser.open(town.page(""));
        browser.sees("header", "1,000,000 instances");
    }

    @AfterAll
    static void stop() {
        town.close();
    }

    @Test
    void aMillionAppearAndAJamIsFoundByColourAndByFind() throws IOException {
        browser.open(town.url("/actuator/kayui"));
        browser.seesPictureOf("1,000,000 instances of Car");
        browser.go("types/Car?colour=speed&x=east&y=north&by=flow&sum=speed");

        town.system().send(town.cars().all(), new Car.Jam(600, 600, 200));

        eventually(() -> {
            assertThat(browser.text(".up")).contains("north");
            assertThat(browser.colourAt(0.7, 0.3)).matches(slow -> slow.blue() > 2 * slow.green(), "violet");
            assertThat(browser.colourAt(0.7, 0.7)).matches(fast -> fast.green() > 2 * fast.blue(), "yellow");
            assertThat(browser.colourAt(0.3, 0.3)).matches(fast -> fast.green() > 2 * fast.blue(), "yellow");
        });
        browser.sees(card("Distribution"), "min 1 p50 ≈ 29", "max 30");
        browser.clickPicture(0.7, 0.3);
        browser.sees(card("Instance"), "speed 1 ", "flow JAMMED");

        browser.enter("#where", "speed < 3 and flow = JAMMED");
        browser.sees(".find", "40,000 matches");
        browser.sees(card("Groups"), "JAMMED 40,000 40,000 1 1 1");
        eventually(() -> {
            assertThat(browser.colourAt(0.65, 0.35)).matches(match -> match.red() > 1.5 * match.green(), "orange");
            assertThat(browser.colourAt(0.3, 0.7)).matches(other -> other.red() < 1.5 * other.green(), "not orange");
        });
        browser.assertAccessible("population");
    }

    @Test
    void theAddressHoldsConditionOrderAndPageAndTheExportHasTheMatches() throws IOException {
        browser.open(town.page("types/Car"));
        browser.enter("#where", "plate < 50");
        browser.sees(".find", "50 matches");
        browser.activate("plate");
        browser.sees(card("Instances"), "plate ↓", " 49 49 0 ");
        browser.activate("Next");
        browser.sees(card("Instances"), "21 to 40 of 50 · read ", " by a scan");

        browser.open(browser.address());

        browser.sees(card("Instances") + " tbody tr", " 29 29 0 ");
        URI export = URI.create(browser.element("a[download]").getDomProperty("href"));
        assertThat(new UrlResource(export).getContentAsString(StandardCharsets.UTF_8)).hasLineCount(1 + 50);
    }

    @Test
    void theKeyboardReachesTheConditionAndAnInstanceInThePicture() {
        browser.open(town.page("types/Car"));
        browser.seesPictureOf("1,000,000");
        browser.press("/", "sped < 3", Keys.ENTER);
        browser.sees(".find .warning", "sped", "speed");

        eventually(() -> {
            browser.press(Keys.TAB);
            assertThat(browser.script("return document.activeElement.tagName")).isEqualTo("CANVAS");
        });
        browser.press(Keys.ARROW_RIGHT, "+", Keys.ARROW_RIGHT, Keys.ARROW_RIGHT);
        browser.sees("kay-picture output", "slot ", "speed ≈ ");
        String slot = browser.text("kay-picture output").split(" ", -1)[1];
        browser.press(Keys.ENTER);

        assertThat(slot).isNotEqualTo("0");
        browser.sees(card("Instance"), "0." + Id.type(last.bits()) + "." + slot + ".1");
    }

    @Test
    void anInstanceIsOpenedByKeyAndShowsWhatAMessageChangedAndSent() throws IOException {
        Id<Garage> garage = town.garage("Zoë's A&B #1?");
        browser.open(town.page("types/Garage?colour=opened"));
        browser.sees(".legend", "2020-06-1");
        browser.enter("[name=instance]", "Zoë's A&B #1?");
        browser.sees(card("Instance"), "note new", "licence " + Long.MAX_VALUE, "fee 2.75");

        town.system().send(garage, new Garage.Park(last, "washed"));

        browser.sees(card("Messages"), "Park from outside", "note new → washed", "sent Drive to Car " + last);
        browser.sees(card("Instance"), "note washed", "spaces.taken 1");
        browser.assertAccessible("instance");
        browser.activate(last.toString());
        browser.sees(card("Instance"), "plate 999999");
    }

    @Test
    void aKeyThatNoPathCanHoldOpensToo() {
        Id<Garage> garage = town.garage("O'Hara/5%");
        browser.open(town.page("types/Garage"));
        browser.enter("[name=instance]", "O'Hara/5%");
        browser.sees(card("Instance"), garage.toString());
    }
}
