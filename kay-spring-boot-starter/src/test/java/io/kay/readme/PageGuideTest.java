package io.kay.readme;

import static io.kay.readme.PageApplication.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.JavascriptExecutor;
import org.openqa.selenium.WebDriver;

import io.kay.fixtures.Slow;

/** The page of the guide in a headless Chromium, taken from the guide. */
@Slow
class PageGuideTest {

    private static final Path GUIDE = Documentation.root().resolve("docs/browser.md");

    @TempDir Path folder;

    @Test
    void visitorsHearWhatOthersSayAlsoAfterARestart() throws Exception {
        String page = Documentation.blocks(GUIDE, "ts").getFirst();
        String script = page.replace("')!;", "');").replace("<Room>(", "("); // as the TypeScript compiler does
        try (PageApplication application = new PageApplication(folder, Documentation.blocks(GUIDE, "java"),
                Documentation.blocks(GUIDE, "html").getFirst(), script)) {
            WebDriver ada = application.open();
            awaitPage(() -> assertThat(ada.getTitle()).isEqualTo("Room with 1"));
            WebDriver bob = application.open();
            awaitPage(() -> assertThat(bob.getTitle()).isEqualTo("Room with 2"));
            say(ada, "Grüße ☀");
            for (WebDriver visitor : List.of(ada, bob)) {
                assertHeard(visitor, "Ada: Grüße ☀");
            }

            for (WebDriver visitor : List.of(ada, bob)) { // else the titles would not tell that the pages are back
                ((JavascriptExecutor) visitor).executeScript("document.title = ''");
            }
            application.restart();
            awaitPage(() -> assertThat(List.of(ada.getTitle(), bob.getTitle()))
                    .containsExactlyInAnyOrder("Room with 1", "Room with 2"));
            say(bob, "again");
            assertHeard(ada, "Ada: Grüße ☀\nAda: again");
        }
    }

    private static void say(WebDriver visitor, String text) {
        visitor.findElement(By.name("text")).clear();
        visitor.findElement(By.name("text")).sendKeys(text);
        visitor.findElement(By.tagName("button")).click();
    }

    private static void assertHeard(WebDriver visitor, String text) {
        awaitPage(() -> assertThat(visitor.findElement(By.tagName("pre")).getText()).isEqualTo(text));
    }
}
