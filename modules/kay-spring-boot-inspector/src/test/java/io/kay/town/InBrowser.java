package io.kay.town;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** One browser for a class of tests. Each fails if its page throws or breaks the Content Security Policy. */
abstract class InBrowser {

    static Browser browser;

    @BeforeAll
    static void startBrowser() {
        browser = new Browser();
    }

    @AfterEach
    void thePageHadNoError() {
        browser.reset();
        assertThat(browser.errors()).isEmpty();
    }

    @AfterAll
    static void stopBrowser() {
        browser.close();
    }

    /** Fills in the form of a correction whose recipients are chosen. */
    static void checkCorrection(String name, int cents) {
        Browser.eventually(() -> browser.element("#value-cents").sendKeys(String.valueOf(cents)));
        browser.element("#name").sendKeys(name);
        browser.enter("#reason", "wrong fees");
    }

    static void skipThePanic() {
        browser.activate("See the evidence");
        browser.activate("Skip the message…");
        browser.activate("Skip the message");
        browser.sees("main", "Skipped: 1.", "Left with this cause: 0.");
        Browser.eventually(() -> assertThat(browser.text("dialog")).isEmpty());
    }
}
