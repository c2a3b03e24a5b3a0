package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.StuckShop.diagnosis;
import static io.kay.town.StuckShop.has;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import com.example.stuck.Customer;
import com.example.stuck.Lounge;
import com.example.stuck.Wallet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.Disposable;
import tools.jackson.databind.JsonNode;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.bookings.Bookings;
import io.kay.bookings.Hold;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.reactive.ReactiveActorSystem;

/** The diagnosis in one process, and its panel. */
@Timeout(300)
@Slow
@Promise(page = "docs/on-call.md", value = "The inspector says why an instance is stuck")
class DiagnosisTests extends DiagnosisCases {

    private static final String HOSTILE = "\"'><img id=injected src=x onerror=alert(1)>";

    @BeforeAll
    void start(@TempDir Path data) {
        home = StuckShop.start(data);
        asked = home;
    }

    @AfterAll
    void stop() {
        home.close();
    }

    private static Id<Customer> stuckCustomer(ActorSystem system, String name, String text) {
        Id<Customer> customer = system.findOrSpawn(new Customer.Join(name)).join();
        var _ = system.ask(customer, new Customer.Review());
        system.sendEvery(Duration.ofHours(2), customer, new Customer.Visit(text));
        system.send(customer, new Customer.Charge(text));
        for (int i = 0; i < 5; i++) {
            system.send(system.actors(Customer.class).key(name), new Customer.Visit(i == 0 ? text : "shop " + i));
        }
        return customer;
    }

    private static Id<Wallet> troubledWallet(ActorSystem system, String name, String text) {
        Id<Wallet> wallet = system.findOrSpawn(new Wallet.Open(name)).join();
        system.send(wallet, new Wallet.Credit(text));
        system.send(wallet, new Wallet.PayOut(text));
        Bookings.of(system).hold(text, List.of(Hold.of(wallet).withOwner(text)), Duration.ofHours(1)).join();
        return wallet;
    }

    @Test
    void thePanelBeginsWithWhyTheInstanceIsStuck() throws IOException {
        ActorSystem system = home.system();
        Id<Customer> ada = stuckCustomer(system, "ada@example.com", HOSTILE + "\n\u202E" + "x".repeat(1 << 20));
        Id<Wallet> wallet = troubledWallet(system, HOSTILE, HOSTILE);
        try (Browser browser = new Browser()) {
            browser.open(home.page("types/Customer"));
            browser.enter("[name=instance]", "ada@example.com");
            browser.sees(".verdict", "It is stuck because its handler threw IllegalStateException on Charge",
                    "5 messages wait.", HOSTILE);
            browser.sees(card("Instance") + " .head", "ada@example.com " + ada);
            browser.sees("[data-part=waiting]", "Waiting messages 5", "Visit", "shop 4");
            browser.sees(card("Instance"), "Review", "reminder", "every 2 h", "No parked messages or recent dead");
            browser.sees(card("Messages"), "None while it is stuck.");
            assertThat(browser.element(".verdict .links a").getDomAttribute("href"))
                    .startsWith("#/repair?panic=0." + system.panics().getFirst().number() + "&");
            browser.assertAccessible("stuck");
            resolve();
            browser.sees(".verdict", "There is no such Customer.");
            browser.sees("[data-part=deadLetters]", "shop 4");

            browser.go("types/Wallet?id=" + wallet);
            browser.sees(".verdict", "a message is parked: Credit failed", "Also, its task transfer has failed");
            for (String part : List.of("parked", "holds", "tasks")) {
                browser.sees("[data-part=" + part + "]", HOSTILE);
            }
            browser.assertAccessible("delayed");
            assertThat(browser.script("return document.querySelector('#injected')")).isNull();

            var _ = system.ask(new Customer.Join("bob"), new Customer.Dawdle(false));
            try {
                diagnosis(home, "Customer/keys/bob", found -> found.toString().contains("SLOW_HANDLER"));
                browser.go("types/Customer?key=bob");
                browser.sees(card("Instance"), "Customer.dawdle", "Unknown: waiting messages, owed answers");
            } finally {
                Customer.GO_ON.release();
            }
            browser.sees(".verdict", "It is not stuck");
            assertThat(browser.errors()).isEmpty();
        }
    }

    @Test
    void thePanelListsSubscribersWhileTheyAreThere() throws IOException {
        ReactiveActorSystem reactive = new ReactiveActorSystem(home.system());
        KeyAddress<Lounge> lounge = home.system().actors(Lounge.class).key("north");
        CompletableFuture<Lounge.Entered> entered = new CompletableFuture<>();
        Disposable ann =
                reactive.subscribe(lounge, Lounge.Entered.class, it -> it.enter("ann")).subscribe(entered::complete);
        Disposable unknown = reactive.subscribe(lounge, Lounge.Entered.class).subscribe();
        try (Browser browser = new Browser()) {
            browser.open(home.page("types/Lounge?key=north"));
            browser.sees("[data-part=subscribers]", "Subscribers 2", "domain 0",
                    Long.toString(entered.join().subscription()), "the instance will be told when it ends");
            browser.sees("[data-part=timers]", "when a subscription ends");
            browser.assertAccessible("subscribers");

            ann.dispose();
            browser.sees("[data-part=subscribers]", "Subscribers 1");
            assertThat(browser.errors()).isEmpty();
        }
        unknown.dispose();
        diagnosis(home, "Lounge/keys/north", found -> !found.get("parts").has("subscribers"));
    }

    @Test
    void afterAStartTheCauseIsTheSameAndAgesBeginAnewAndMaskedValuesAppearNowhere(@TempDir Path data) {
        Id<Customer> ada;
        Id<Wallet> wallet;
        try (Town before = StuckShop.start(data)) {
            ada = stuckCustomer(before.system(), "MARKER", "MARKER");
            wallet = troubledWallet(before.system(), "MARKER", "MARKER");
            diagnosis(before, "Customer/keys/MARKER", has(5, "waiting"));
            diagnosis(before, "Wallet/keys/MARKER", found -> found.get("causes").size() == 2);
        }
        try (Town after = StuckShop.start(data, "management.endpoint.kay.show-values=never")) {
            JsonNode customer = diagnosis(after, "Customer/instances/" + ada, has(5, "waiting"));
            assertThat(customer.get("summary").asString()).contains("threw IllegalStateException on Charge");
            assertThat(customer.findValuesAsString("sinceStart")).containsOnly("true");
            assertThat(customer.at("/parts/alarms/entries/0/due").asString()).isEqualTo("******");
            JsonNode troubled = diagnosis(after, "Wallet/instances/" + wallet,
                    has(1, "parked").and(has(1, "holds")).and(has(1, "tasks")));
            assertThat(customer + " " + troubled).doesNotContain("MARKER");
        }
    }
}
