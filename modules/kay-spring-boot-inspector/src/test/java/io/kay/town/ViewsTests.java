package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.Panic;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.image.AtCut;
import io.kay.internal.storage.save.Snapshots;

/** The views of the whole system, and what they do with the application's text. */
@Slow
@Promise(page = "docs/inspector.md", value = "The inspector shows the running system and its instances")
class ViewsTests extends InBrowser {

    private static final String HOSTILE = "\"'><img id=injected src=x onerror=alert(1)></td><script>alert(2)</script>";

    private static List<String> viewsWithValues(Id<Garage> garage) {
        return List.of("types/Garage?id=" + garage, "inboxes?type=Garage", "timers", "dead-letters", "panics");
    }

    @Test
    void eachViewShowsTheRunningSystemAndPassesAxe(@TempDir Path data) throws IOException {
        try (Town town = Town.start("kay.snapshot.directory=" + data, "kay.commits.enabled=true")) {
            town.system().sendEvery(Duration.ofMillis(100), town.garage("North"), new Garage.Park(town.car(1), "ok"));
            browser.open(town.page("storage"));
            browser.activate("Take a snapshot…");
            browser.activate("Take a snapshot");
            browser.sees(card("Snapshots") + " tbody", " 2 ");
            eventually(() -> assertThat(browser.text("dialog")).isEmpty());

            check("storage", card("Commits"), "working");
            check("flow", card("Messages"), "timer Garage Park", "Garage Car Drive");
            check("handlers", "table", "Garage Park", "Car Drive");
            check("overview", card("Types"), "Car 1 ", "Garage 1 ");
            check("machines", "main", "instances 2 workers 2", "No page is connected");
        }
        browser.sees("main", "What you see is out of date");
    }

    @Test
    void theStorageViewShowsASnapshotUntilItEnds(@TempDir Path data) throws IOException {
        try (Town town = Town.start("kay.snapshot.directory=" + data)) {
            Snapshots snapshots = town.context().getBean(Engine.class).snapshots().orElseThrow();
            CompletableFuture<Boolean> released = new CompletableFuture<>();
            var _ = snapshots.take(new AtCut() {
                @Override
                public void cut(long snapshot) {}

                @Override
                public void complete(long snapshot) {
                    released.join();
                }
            });
            try {
                browser.open(town.page("storage"));
                browser.sees(card("Current snapshot"), "writing");
                browser.assertAccessible("snapshot");
            } finally {
                released.complete(true);
            }
            eventually(() -> assertThat(browser.text("main")).contains("Snapshots").doesNotContain("Current snapshot"));
        }
    }

    private static void check(String view, String selector, String... texts) throws IOException {
        browser.go(view);
        browser.sees(selector, texts);
        browser.assertAccessible(view.split("[/?]", -1)[0]);
    }

    @Test
    void hostileTextStaysTextAndThePolicyWouldStopIt() throws IOException {
        try (Town town = Town.start(Town.PANIC)) {
            Id<Garage> garage = town.spread(HOSTILE);
            browser.open(town.page(""));
            for (String view : viewsWithValues(garage)) {
                check(view, "main", HOSTILE);
                assertThat(browser.script("return document.querySelector('#injected, body script')")).isNull();
            }
            assertThat((List<?>) browser.script("return performance.getEntriesByType('resource').map(e => e.name)"))
                    .isNotEmpty()
                    .allMatch(url -> url.toString().startsWith(town.url("/actuator/kay")));
            assertThat(browser.errors()).isEmpty();

            assertThat(browser.script("try { document.body.innerHTML = '<b>' } catch (e) { return e.name }"))
                    .isEqualTo("TypeError");
            eventually(() -> assertThat(browser.errors()).anyMatch(error -> error.contains("TrustedHTML")));
        }
    }

    @Test
    void maskedValuesAppearNowhereAndAReadOnlyPageOffersNoAction() {
        try (Town town = Town.start(Town.PANIC, "management.endpoint.kay.show-values=never",
                "management.endpoint.kay.access=read-only")) {
            Id<Garage> garage = town.spread("MARKER");
            browser.open(town.page("types/Garage?colour=licence&where=licence%3E0"));
            browser.seesPictureOf("1 instance");
            browser.sees(".legend", "alive");
            browser.sees(".find .warning", "show-values");
            for (String view : viewsWithValues(garage)) {
                browser.go(view);
                eventually(() -> assertThat(browser.text("main")).contains("******").doesNotContain("Loading"));
                assertThat(browser.script("return document.documentElement.outerHTML").toString())
                        .doesNotContain("MARKER", Long.toString(Long.MAX_VALUE));
            }
            browser.sees("header", "values masked", "read-only");
            assertThat(browser.text("main")).contains("access=unrestricted").doesNotContain("Skip the message");
        }
    }

    @Test
    void aPanicIsRolledBackAndItsMessageDropped() {
        try (Town town = Town.start(Town.PANIC)) {
            Id<Garage> garage = town.garage("North");
            town.system().send(garage, new Garage.Burn("lightning"));
            browser.open(town.page("panics"));

            browser.activate("Roll back and drop the message…");
            browser.sees("dialog", "The message is lost", "stays sent");
            browser.activate("Roll back and drop the message");

            browser.sees("main", "Rolled back and dropped: 1.");
            assertThat(town.system().ask(garage, new Garage.ReadNote()).join()).isEqualTo("new");
        }
    }

    @Test
    void aPanicIsSeenAndSkippedRetriedOrEndedWithItsInstance() throws IOException {
        try (Town town = Town.start(Town.PANIC)) {
            Id<Garage> garage = town.garage("North");
            browser.open(town.page("overview"));
            browser.sees("header", "running");

            town.system().send(garage, new Garage.Burn("lightning"));
            browser.sees("[role=alert]", "Garage North threw IllegalStateException", "whole system");
            browser.go("panics");
            browser.sees("main", "Burn[cause=lightning]", "note new → burnt", "Garage.burn(Garage.java:");
            browser.activate("Retry the message…");
            browser.activate("Retry the message");
            browser.sees("main", "Retried: 1. Failed again: 1.", "Panic 2", "note new → burnt");
            eventually(() -> assertThat(browser.text("dialog")).isEmpty());

            browser.go("overview");
            skipThePanic();
            browser.sees("header", "running");
            assertThat(town.system().ask(garage, new Garage.ReadNote()).join()).isEqualTo("new");

            town.system().send(garage, new Garage.Burn("again"));
            browser.activate("Panic 3");
            browser.sees("main", "one by one");
            browser.activate("Kill the instance…");
            browser.enter("dialog input", "2");
            browser.sees("dialog", "Garage " + garage, "Type 3 first");
            browser.assertAccessible("confirm");
            assertThat(town.system().panics()).map(Panic::number).containsExactly(3L);
            browser.enter("dialog input", "3");
            browser.sees("main", "This panic is resolved.");
            assertThat(town.garages().find("North").join()).isEmpty();
        }
    }
}
