package io.kay.town;

import static io.kay.town.Browser.card;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

import com.example.flock.Bird;
import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

@Slow
class SlowBroadcastsTests extends InBrowser {

    @Test
    void thePageOfATypeSaysWhichHandlersMissTheFastLoopAndWhy() throws IOException {
        try (Town town = Town.start("kay.packages=com.example.flock")) {
            town.system().actors(Bird.class).create(Bird::hatch);

            browser.open(town.page("types/Bird"));

            String card = card("Slow in broadcasts");
            browser.sees(card, "Bird.follow uses World.of", "Send a message in place of a call",
                    "Bird.shelter passes it to Arrays.sort", "Only read that part", "The field trail is decoded",
                    "without @RequestId");
            assertThat((String) browser
                    .script("return document.querySelector(\"" + card.replace('"', '\'') + "\").innerText"))
                    .doesNotContainIgnoringCase("glide")
                    .doesNotContainIgnoringCase("position");
            browser.script("document.querySelector(\"" + card.replace('"', '\'') + "\").scrollIntoView()");
            browser.assertAccessible("slow-broadcasts");
        }
    }
}
