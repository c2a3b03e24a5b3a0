package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import com.example.results.Article;
import com.example.results.Buyer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.springframework.core.io.UrlResource;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Slow;

/** An operator looks through a shop on two machines, from a browser in New York. */
@Slow
class ResultsTests extends InBrowser {

    private static final String HOSTILE = "<img id=injected src=x onerror=alert(1)>\"'\u202e";
    private static final Instant ADDED = Instant.parse("2024-01-10T12:30:00.250Z");
    private static final String ROWS = card("Instances");

    private final int seed = FreePorts.two();
    @TempDir Path data;

    private Town start(String machine, int port) {
        return Town.start("kay.packages=com.example.results", Town.PANIC, "kay.panic.scope=instance",
                "kay.cluster.enabled=true",
                "kay.cluster.machine=" + machine, "kay.cluster.voters=west", "kay.cluster.host=127.0.0.1",
                "kay.cluster.port=" + port, "kay.cluster.join-timeout=3m", "kay.cluster.detection=60s",
                "kay.cluster.discovery.seeds=127.0.0.1:" + (seed + 1),
                "kay.cluster.directory=" + data.resolve(machine));
    }

    @Test
    void rowsComeFirstAndValuesReadAsTheShopMeansThem() throws IOException {
        try (Town west = start("west", seed); Town east = start("east", FreePorts.two())) {
            ActorSystem shop = east.system();
            Id<Article> tea = shop.findOrSpawn(new Article.Offer("tea", new BigDecimal("2.20"))).join();
            Id<Article> odd = shop.findOrSpawn(new Article.Offer(HOSTILE, new BigDecimal("5.00"))).join();
            for (int n = 0; n < 30; n++) {
                west.system().findOrSpawn(new Buyer.Join("buyer" + n + "@example.com", Buyer.Level.BASIC)).join();
            }
            Id<Buyer> ann = shop.findOrSpawn(new Buyer.Join("ann@example.com", Buyer.Level.GOLD)).join();
            Buyer.Buy buy = new Buyer.Buy(List.of(new Buyer.Line(odd, 1, new BigDecimal("5.00"), ADDED),
                    new Buyer.Line(tea, 3, new BigDecimal("2.20"), ADDED)),
                    new KeyAddress<>(Buyer.class, "buyer1@example.com"));
            shop.ask(ann, buy).join();
            browser.setZone("America/New_York");
            browser.open(west.page("types/Buyer"));

            aSearchPutsItsRowsInFront();
            listsAreTablesWithKeys();
            theAddressAndTheExportKeepTheColumns(ann);
            allTimesFollowTheZone();
            aKeyOpensItsInstance(tea);

            shop.timer("reminder").sendEvery(Duration.ofMinutes(90), ann, new Buyer.Complain(tea, ann, BigDecimal.ONE));
            browser.go("timers");
            browser.sees(card("Single timers"), "Buyer ann@example.com", "1 h 30 min");

            browser.go("dead-letters");
            browser.sees("main", "There is no dead letter");
            shop.ask(new KeyAddress<>(Buyer.class, "gone@example.com"), buy).exceptionally(_ -> 0).join();
            browser.sees(card("Samples"), "Buyer gone@example.com", "tea 3 2.20 2024-01-10 12:30:00.250",
                    "payer buyer1@example.com");
            browser.assertAccessible("results-dead-letters");

            shop.send(ann, new Buyer.Complain(tea, Id.none(), new BigDecimal("1.50")));
            await().until(() -> !west.system().panics().isEmpty() || !east.system().panics().isEmpty());
            browser.go("panics");
            browser.sees("main", "ann@example.com", "Complain[article=tea, witness=none, refund=1.50]");
            assertThat(browser.script("return document.querySelector('#injected')")).isNull();
        }
    }

    private static void aSearchPutsItsRowsInFront() throws IOException {
        browser.seesPictureOf("31 instances");
        assertThat(browser.element("[data-card]").getDomAttribute("data-card")).isEqualTo("Population");
        browser.sees(ROWS, "west", "east");
        browser.sees(ROWS + " tbody tr:has([title^=Buyer])", "@example.com");
        browser.sees(ROWS, "BASIC 10.0 1234567890123456789 2020-06-15 02:00:00 1990-03-01 0.0.0.0 none [] {} [new]");
        browser.assertAccessible("results-none");

        eventually(() -> browser.element(card("Groups") + " select").sendKeys(Keys.TAB)); // scrolls down
        browser.go("types/Buyer?where=level%20%3D%20GOLD");

        browser.sees(ROWS, "1 to 1 of 1", "ann@example.com GOLD", " tea 2 entries");
        assertThat(browser.element("[data-card]").getDomAttribute("data-card")).isEqualTo("Instances");
        eventually(() -> assertThat(browser.script("""
                const {top, bottom} = document.querySelector('[data-card] tbody tr').getBoundingClientRect();
                return top > 100 && bottom < innerHeight / 2;
                """)).as("the first row is in the upper half").isEqualTo(true));
    }

    private static void listsAreTablesWithKeys() throws IOException {
        browser.script("document.querySelectorAll('td .opener').forEach(button => button.click())");
        browser.sees(".entries[aria-label=cart]", "article quantity added", HOSTILE + " 1 ",
                "tea 3 2024-01-10 12:30:00.250");
        browser.sees(".entries[aria-label=bought]", "tea 3");
        assertThat(browser.script("return document.querySelector('#injected')")).isNull();
    }

    private static void theAddressAndTheExportKeepTheColumns(Id<Buyer> ann) throws IOException {
        browser.activate("Columns");
        browser.activate("None");
        browser.sees(ROWS, "Columns: 0 of 10");
        for (String column : List.of("credit", "joined", "cart")) {
            eventually(() -> browser.element("[name=column][value=" + column + "]").sendKeys(Keys.SPACE));
            browser.sees(ROWS + " thead", column);
        }
        browser.sees(".entries", "tea");
        browser.assertAccessible("results-search");

        browser.open(browser.address());

        browser.sees(ROWS + " thead", "email credit joined cart machine");
        URI export = URI.create(browser.element("a[download]").getDomProperty("href"));
        assertThat(new UrlResource(export).getContentAsString(StandardCharsets.UTF_8)).hasLineCount(2)
                .startsWith("id,email,credit,joined,cart\r\n\"" + ann + "\",\"ann@example.com\",10.0,");
    }

    private static void allTimesFollowTheZone() {
        browser.go("types/Buyer?colour=joined&x=born");
        browser.sees(".legend", "2020-06-15 02:00:00");

        browser.element("[name=zone]").sendKeys("America");

        for (String part : List.of(".legend", card("Distribution"), ROWS)) {
            browser.sees(part, "2020-06-14 22:00:00");
        }
        browser.sees(".across", "1990-03-01");
        assertThat(browser.element("[title^='2020']").getDomAttribute("title"))
                .isEqualTo("2020-06-14 22:00:00 America/New_York");
        browser.element("[name=zone]").sendKeys(Keys.HOME);
        browser.sees(ROWS, "2020-06-15 02:00:00");
    }

    private static void aKeyOpensItsInstance(Id<Article> tea) throws IOException {
        browser.enter("#instance", "buyer7@example.com");
        browser.sees(card("Instance"), "buyer7@example.com", "favourite none");

        browser.enter("#where", "ann@example.com");
        browser.activate("Open the Buyer whose email is ann@example.com");
        browser.sees(card("Instance"), "favourite tea");
        browser.assertAccessible("results-instance");

        browser.activate("tea");
        browser.sees(card("Instance"), tea.toString(), "price 2.20");
        browser.sees(card("Distribution"), "min 2.20", "max 5.00");
        browser.sees(".legend", "2.20", "5.00");
    }
}
