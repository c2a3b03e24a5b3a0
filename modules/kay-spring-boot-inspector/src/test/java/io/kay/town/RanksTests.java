package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.fixtures.Slow;

/** Hot, backlogged and large instances are found without knowing their type, and among a million in the picture. */
@Slow
class RanksTests extends InBrowser {

    private static final String HOSTILE = "<img id=injected src=x onerror=alert(1)> \"'\u202e";
    private static final String HOT = "[data-rank=Hot] tbody tr";

    /** The middle of what is bright yellow in the picture, as fractions, and the number of its pixels. */
    private static List<?> brightest() {
        return (List<?>) browser.script("""
                const canvas = document.querySelector('canvas');
                const {data} = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
                let [x, y, pixels] = [0, 0, 0];
                for (let at = 0; at < data.length / 4; at++) {
                    if (data[4 * at] > 240 && data[4 * at + 1] > 220 && data[4 * at + 2] < 60) {
                        [x, y, pixels] = [x + at % canvas.width, y + Math.floor(at / canvas.width), pixels + 1];
                    }
                }
                return [x / (pixels || 1) / canvas.width, y / (pixels || 1) / canvas.height, pixels];
                """);
    }

    private static void clickBrightest() {
        eventually(() -> assertThat((Long) brightest().get(2)).isBetween(100L, 400L));
        List<?> dot = brightest();
        browser.clickPicture(((Number) dot.get(0)).doubleValue(), ((Number) dot.get(1)).doubleValue());
    }

    @Test
    void theyAreListedInTheOverviewAndStandOutInThePicture() throws IOException {
        try (Town town = Town.start(Town.PANIC, "kay.panic.scope=instance")) {
            ActorSystem system = town.system();
            Actors<Car> cars = town.cars();
            for (int plate = 0; plate < 1_000_000; plate++) {
                if (plate != 555_555) {
                    cars.spawn(new Car.Start(plate));
                } else {
                    system.sendEvery(Duration.ofMillis(30), cars.spawn(new Car.Start(plate)), new Car.Drive(1));
                }
            }
            Id<Car> parked = town.car(1);
            system.sendEvery(Duration.ofMillis(70), town.garage("North"), new Garage.Park(parked, "ok"));
            system.send(town.garage(HOSTILE + "k".repeat(2000)), new Garage.Park(parked, "n".repeat(1 << 19)));
            Id<Garage> stuck = town.garage("Stuck");
            system.send(stuck, new Garage.Burn("lightning"));
            for (int i = 0; i < 5; i++) {
                system.send(stuck, new Garage.Park(parked, "waits"));
            }

            browser.open(town.page("overview"));
            browser.sees(HOT, "Car", "%");
            browser.sees("[data-rank=Hot]", "North Garage");
            browser.sees("[data-rank=Backlogged] tbody tr", "Stuck paused Garage 5 ");
            browser.activate("Measure all instances");
            browser.sees("[data-rank=Large] tbody tr", HOSTILE, "Garage", "KiB note");
            assertThat(browser.script("return document.querySelector('#injected')")).isNull();
            browser.assertAccessible("ranks-overview");
            browser.activate("Stuck");
            browser.sees(card("Instance"), "Stuck");

            browser.go("types/Car?colour=most-calls");
            browser.seesPictureOf("1,000,001");
            browser.sees(".legend", "calls/s");
            browser.sees(HOT, "%");
            browser.assertAccessible("ranks-picture");
            clickBrightest();
            browser.sees(card("Instance"), "555");

            browser.go("types/Garage?colour=most-waiting");
            browser.sees(".legend", "5 waiting");
            browser.go("types/Garage?colour=most-bytes");
            browser.sees(".legend", "KiB");
        }
    }
}
