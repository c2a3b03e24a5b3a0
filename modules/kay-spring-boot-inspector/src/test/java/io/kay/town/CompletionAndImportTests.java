package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.example.conditions.Crate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.context.annotation.Bean;

import io.kay.fixtures.Slow;

/** The two views in which a user writes: a condition, and a file to import. */
@Slow
class CompletionAndImportTests extends InBrowser {

    private static final String CRATES = "kay.packages=com.example.conditions";
    private static final String HOSTILE = "<img id=injected src=x onerror=alert(1)>";

    static class MaskedSupplier {

        @Bean
        SanitizingFunction supplier() {
            return SanitizingFunction.sanitizeValue().ifKeyEndsWith(".supplier");
        }
    }

    @Test
    void aConditionIsCompletedByKeyboardAndMouse() throws IOException {
        try (Town town = Town.start(CRATES, "spring.main.sources=" + MaskedSupplier.class.getName())) {
            for (int pears = 1; pears <= 5; pears++) {
                Crate.State state = pears == 5 ? Crate.State.OPEN : Crate.State.SOLD_OUT;
                town.system()
                        .findOrSpawn(new Crate.Pack("c" + pears, pears, BigDecimal.ONE, state, Optional.empty()))
                        .join();
            }
            browser.open(town.page("types/Crate"));
            eventually(() -> browser.element("#where").click());
            browser.sees("#suggestions", "packed", "stock['…']", "size(stock)");
            assertThat(browser.text("#suggestions")).doesNotContain("seal", "supplier");

            browser.press("pa", Keys.ARROW_DOWN);
            assertThat(browser.text("#" + browser.element("#where").getDomAttribute("aria-activedescendant")))
                    .contains("packed");
            browser.press(Keys.ENTER, "> ");
            browser.element("#suggestions li:nth-child(3)").click();
            browser.press("a", Keys.ARROW_DOWN, Keys.TAB, "sto", Keys.ARROW_UP, Keys.ARROW_UP, Keys.ARROW_UP);
            browser.assertAccessible("completion");
            browser.press(Keys.ENTER, "pear", Keys.END, "> 2 and state = s");
            browser.sees("#suggestions", "SOLD_OUT");
            assertThat(browser.address()).doesNotContain("where");
            browser.press("old_out", Keys.ENTER);

            browser.sees(".find output", "2 matches");
            assertThat(browser.element("#where").getDomProperty("value"))
                    .isEqualTo("packed > now - 1h and stock['pear'] > 2 and state = sold_out");
            assertThat(browser.element("#where").getDomAttribute("aria-expanded")).isEqualTo("false");
            browser.press(" o");
            browser.sees("#suggestions", "or");
            browser.press(Keys.ESCAPE);
            assertThat(browser.element("#suggestions").isDisplayed()).isFalse();
            eachPlaceHasItsSuggestions();

            browser.activate("Import…");
            browser.sees("main", "Import over HTTP is off; set management.endpoint.kay.import.enabled=true.");
        }
    }

    /** The bar is the caret. */
    private static void eachPlaceHasItsSuggestions() {
        for (String example : List.of("not (pr| > 1 → price", "ack| → packed", "price b| → between", "price <| → <,<=",
                "code is e| → is empty", "stock['a b'] is n| → is null,is not null", "code = 'a and st| → ",
                "state in (OPEN, | → OPEN,SOLD_OUT", "state in (OPEN) | → and,or", "price between 1 | → and",
                "packed between now and now - 1| → now - 15m,now - 1h,now - 1d", "price between 1 and 2 and co| → code",
                "code = 'x' o| → or", "stock c| → contains", "seal | → ", "size(st| → size(stock)")) {
            String[] parts = example.split(" → ", -1);
            assertThat(browser.script("""
                    const input = document.getElementById('where');
                    input.value = arguments[0].replace('|', '');
                    input.selectionStart = input.selectionEnd = arguments[0].indexOf('|');
                    input.dispatchEvent(new Event('input'));
                    return [...document.querySelectorAll('#suggestions code')].map(each => each.textContent).join();
                    """, parts[0])).as(example).isEqualTo(parts[1]);
        }
    }

    @Test
    void aFileIsCheckedMendedAndImportedWithTheTokenOfACookie(@TempDir Path folder) throws IOException {
        importAsAnn(folder, ServersTests.CookieSecurity.class, "servlet");
    }

    @Test
    void soItIsOnWebFluxWithTheTokenOfThePage(@TempDir Path folder) throws IOException {
        importAsAnn(folder, ServersTests.DefaultSecurity.class, "reactive");
    }

    private static void importAsAnn(Path folder, Class<?> security, String server) throws IOException {
        try (Town town = Town.start(List.of(security), CRATES, "spring.main.web-application-type=" + server,
                "spring.security.user.name=ann", "spring.security.user.password=secret",
                "management.endpoint.kay.import.enabled=true")) {
            browser.open(town.url("/actuator/kayui"));
            browser.element("#username").sendKeys("ann");
            browser.enter("#password", "secret");
            eventually(() -> assertThat(browser.address()).doesNotContain("login"));
            browser.open(town.page("import?type=Crate"));
            browser.sees(card("Columns"), "pears whole number yes", "one of OPEN, SOLD_OUT", "2030-01-31 no");
            assertThat(browser.script("""
                    return fetch('kay/types/Crate/import', {method: 'POST', headers: {'Content-Type': 'text/csv'},
                        body: 'code,pears,price,state\\nforged,1,1,OPEN\\n'}).then(response => response.status);
                    """)).as("without the token").isEqualTo(403L);

            // Larger than what a server still reads of a request that it has refused.
            String good = IntStream.range(0, 3000)
                    .mapToObj(number -> "c" + number + ";1;2,20;open;01/02/2030;" + "x".repeat(1000) + "\n")
                    .collect(Collectors.joining("", "Code;Pears;Price;State;Due;" + HOSTILE + "\n", ""));
            check(Files.writeString(folder.resolve("first.csv"), good.replace("c0;1;", "c0;" + HOSTILE + "\u202e;")));
            browser.sees(card("Problems"), "2 Pears " + HOSTILE + "\\u202E", "set the option dateOrder");
            browser.sees(card("Outcome"), "Nothing is imported", "left out: " + HOSTILE);
            browser.sees(".asked", "dateOrder");
            assertThat(browser.script("return document.getElementById('injected')")).isNull();
            browser.assertAccessible("import-problems");

            browser.element("#option-dateOrder").sendKeys("day");
            check(Files.writeString(folder.resolve("mended.csv"), good));
            browser.sees(card("Outcome"), "3,000 rows can be imported");
            assertThat(town.system().actors(Crate.class).count()).isZero();
            browser.activate("Import 3,000 rows…");
            browser.activate("Import 3,000 rows");
            browser.sees(card("Outcome"), "Imported.", "born 3,000");
            eventually(() -> assertThat(town.system().actors(Crate.class).count()).isEqualTo(3000));
            browser.assertAccessible("import-done");
        }
    }

    private static void check(Path file) {
        browser.element("[type=file]").sendKeys(file.toString());
        browser.sees(card("File"), file.getFileName().toString());
        browser.activate("Check the file");
    }
}
