package io.kay.town;

import static io.kay.town.Browser.card;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Slow;
import io.kay.guests.after.Guest;

@Slow
class MigrationsViewTests extends InBrowser {

    private static final String MARKUP = "<b id=injected>ann</b>";

    @TempDir Path data;

    private Town start(String version, String showValues) {
        return Town.start("kay.packages=io.kay.guests." + version, "kay.commits.enabled=true",
                "kay.snapshot.directory=" + data, "management.endpoint.kay.show-values=" + showValues);
    }

    @Test
    void theOverviewShowsProgressAndFailuresUntilAllIsFinished() throws IOException {
        try (Town town = start("before", "always")) {
            var guests = town.system().actors(io.kay.guests.before.Guest.class);
            IntStream.range(0, 40).forEach(number -> guests.of(number).change(number == 7 ? MARKUP : "a@example.com"));
        }
        try (Town town = start("after", "always")) {
            browser.open(town.page("overview"));
            browser.sees(card("Migrations"), "1 checkMail failing", "39 1 1", "2 stripMail waiting",
                    "the migration Guest.checkMail", "IllegalArgumentException " + MARKUP + " is no address");
            assertThat(browser.script("return document.querySelector('#injected')")).isNull();
            browser.assertAccessible("migrations");
        }
        try (Town town = start("after", "never")) {
            browser.open(town.page("overview"));
            browser.sees(card("Migrations"), "IllegalArgumentException ******");

            town.system().actors(Guest.class).of(7).change("ann@example.com");

            browser.sees(card("Migrations"), "1 checkMail finished", "2 stripMail finished");
            assertThat(browser.script("return fetch('/actuator/kay/migrations').then(answer => answer.json())"
                    + ".then(all => all.finished)")).isEqualTo(true);
        }
    }
}
