package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;

import com.example.wallets.after.Safe;
import com.example.wallets.after.Wallet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.KayException;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;

/** The page shows what has happened: to an instance, between types, and in a failure. */
@Slow
@Promise(page = "docs/inspector.md#find-an-instance",
        value = "The inspector's panel equals the instance, also after a rollback")
class TruthTests extends InBrowser {

    private static final String CAUSE = "Caused by: java.lang.NumberFormatException";

    @TempDir Path data;

    @Test
    void afterEachCallThePanelEqualsTheInstanceAndTheCountersEqualTheCalls() {
        Seeds.of(TruthTests.class, 1, 1).forEach(seed -> PanelRun.run(browser, data.resolve("seed-" + seed), seed));
    }

    @Test
    void failuresAndCallsAreShownAsTheyWereAlsoAfterARestart() throws IOException {
        try (Town town = PanelRun.start(data)) {
            showsWhatIsUndone(town);
            showsCallsAndNoBirths(town);
            namesTheMethodThatIsStuck(town);

            browser.go("panics?panic=0." + town.system().panics().getFirst().number());
            browser.sees(card("Stack trace"), "Safe.book(", CAUSE + ": For input string: \"1,50\"", "Long.parseLong(");
            browser.assertAccessible("causes");
        }
        try (Town town = PanelRun.start(data)) {
            browser.open(town.page("panics?panic=0." + town.system().panics().getFirst().number()));
            browser.sees("main", "java.lang.IllegalStateException booking failed",
                    CAUSE + ": For input string: \"1,50\"");
            assertThat(browser.text("body")).doesNotContain("RestoredCause");

            browser.go("repair");
            browser.activate("Wallet on Book");
            browser.sees(card("Stack trace"), "Wallet.book(", CAUSE + ": For input string: \"2,50\"");
        }
        try (Town town = PanelRun.start(data, "management.endpoint.kay.show-values=never")) {
            browser.open(town.page("repair"));
            browser.activate("Safe on Book");
            browser.sees(card("Stack trace"), "Safe.book(", CAUSE + ": ******");
            browser.activate("Wallet on Book");
            browser.sees(card("Stack trace"), "Wallet.book(", CAUSE + ": ******");
            browser.sees(card("State"), "note ****** ******", "lastAmounts ****** ******");
            assertThat(browser.text("body")).doesNotContain("1,50", "2,50");
        }
    }

    /** Leaves a panic and a parked message. */
    private static void showsWhatIsUndone(Town town) throws IOException {
        Actors<Wallet> wallets = town.system().actors(Wallet.class);
        wallets.of("ann").deposit(510);
        browser.open(town.page("types/Wallet?key=ann"));
        browser.sees(card("Instance"), "balance 510");
        assertThatThrownBy(() -> wallets.of("ann").book("2,50")).isInstanceOf(KayException.class);
        browser.sees(card("Messages"), "undone: balance 510 → 1510");
        assertThat(browser.text(card("Instance"))).contains("balance 510");
        browser.assertAccessible("undone");
        wallets.send("ann", wallet -> wallet.book("2,50"));

        Actors<Safe> safes = town.system().actors(Safe.class);
        safes.of("main").deposit(20);
        browser.go("types/Safe?key=main");
        browser.sees(card("Instance"), "balance 20");
        safes.send("main", safe -> safe.book("1,50"));
        browser.sees(card("Messages"), "undone: balance 20 → 1020");
        eventually(() -> town.system().rollBackAndDrop(town.system().panics().getFirst().number()).join());
        browser.sees(card("Messages"), "the resolution of panic");
        assertThat(browser.text(card("Instance"))).contains("balance 20");
        safes.send("main", safe -> safe.book("1,50"));
        eventually(() -> assertThat(town.system().panics()).hasSize(1));
    }

    private static void showsCallsAndNoBirths(Town town) {
        Actors<Wallet> wallets = town.system().actors(Wallet.class);
        browser.go("flow");
        eventually(() -> { // the view forgets after 30 seconds
            wallets.of("bob").collect("cy", 0, false);
            assertThat(browser.text(card("Messages"))).contains("Wallet Wallet Withdraw", "outside Wallet Collect");
        });
        assertThat(browser.text(card("Messages"))).doesNotContainPattern("outside \\w+ \\w+ spawning");
    }

    private static void namesTheMethodThatIsStuck(Town town) {
        var _ = town.system().actors(Safe.class).run("other", Safe::jam);
        try {
            browser.go("types/Safe?key=other");
            browser.sees(".verdict", "(Safe.jam at Safe.java:");
        } finally {
            Safe.GO_ON.release();
        }
    }
}
