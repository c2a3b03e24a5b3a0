package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.purses.Purse;
import com.example.stuck.Customer;
import com.example.stuck.Shelf;
import com.example.stuck.Wallet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.Panic;
import io.kay.ResumeAction;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** A link leads to what it names, and an action changes exactly what its dialog names. */
@Slow
@Promise(page = "docs/inspector.md", value = "An action in the inspector changes only what its dialog or link names")
class ActionsTests extends InBrowser {

    private static Town town;
    private static ActorSystem system;
    private static Actors<Purse> purses;

    @BeforeAll
    static void start(@TempDir Path data) {
        town = StuckShop.start(data, "kay.packages=com.example.stuck,com.example.purses",
                "management.endpoint.kay.corrections.enabled=true", "kay.events.monitor.timeout=1m",
                "management.endpoints.web.exposure.include=kay,kayui,kayevents",
                "management.endpoint.kayevents.access=unrestricted");
        system = town.system();
        purses = system.actors(Purse.class);
    }

    @AfterAll
    static void stop() {
        town.close();
    }

    private static List<Long> add(long cents, String... owners) {
        return Stream.of(owners).map(owner -> purses.of(owner).add(cents)).toList();
    }

    @Test
    void aCorrectionChangesOnlyWhatItsDialogNames() throws IOException {
        add(-50, "ann", "bob");
        add(40, "cy", "dee");
        browser.open(town.page("types/Purse?key=dee&where=balance%20%3C%200"));
        browser.activate("Correct…");
        browser.sees(card("Recipients"), "owner");
        browser.pick("to", "where");
        checkCorrection("INC-1", 1000);
        browser.activate("Correct 2 instances…");
        browser.sees("dialog", "ann 1,000", "bob 1,000");

        browser.back();
        eventually(() -> assertThat(browser.text("dialog")).isEmpty());
        browser.forward();
        browser.activate("Correct 2 instances…");
        add(100, "ann");
        add(-100, "cy");
        browser.activate("Correct 2 instances");
        browser.sees(card("Outcome"), "Nothing is changed", "Check again");
        assertThat(add(0, "ann", "bob", "cy", "dee")).containsExactly(50L, -50L, -60L, 40L);
        browser.screenshot("correction-refused");

        browser.activate("Check");
        browser.activate("Correct 2 instances…");
        browser.sees("dialog", "bob 1,000", "cy 1,000");
        // This changes the address without an event, so the dialog stays open.
        browser.script("history.replaceState(null, '', '#/correct?type=Purse&to=key&key=dee')");
        browser.activate("Correct 2 instances");
        eventually(() -> assertThat(add(0, "ann", "bob", "cy", "dee")).containsExactly(50L, 950L, 940L, 40L));

        browser.go("correct?type=Purse&handler=removed");
        browser.sees("main", "Purse has no correction removed.");
    }

    @Test
    void repairItLeadsToTheOwnFailureWhichIsRetriedOrDroppedAlone() throws IOException {
        for (String name : List.of("w1", "w2", "w3")) {
            system.send(new Wallet.Open(name), new Wallet.Credit(name));
        }
        purses.send("eve", purse -> purse.pay(7));
        purses.send("fay", purse -> purse.pay(8));
        purses.send("gus", purse -> purse.pay(9));
        system.send(new Wallet.Open("w4"), new Wallet.Credit("w4"));
        browser.open(town.page("types/Purse?key=fay"));
        browser.activate("Repair it");
        browser.sees(card("Parked message"), "Purse fay threw", "Too little for 8");
        browser.assertAccessible("parked-message");
        add(10, "eve", "fay");
        browser.activate("Retry 1 message…");
        browser.sees("dialog", "Purse fay");
        browser.activate("Retry 1 message");
        browser.sees(card("Parked message"), "This message is not parked.");
        eventually(() -> assertThat(add(0, "eve", "fay")).containsExactly(10L, 2L));

        browser.go("types/Purse?key=gus");
        browser.activate("Retry or drop it");
        browser.activate("Drop 1 message…");
        browser.sees("dialog", "Purse gus");
        browser.enter("dialog input", "1");
        browser.sees(card("Parked message"), "This message is not parked.");
        browser.activate("All causes");
        browser.sees(card("Causes"), "4 parked message Wallet", "1 parked message Purse");

        browser.go("repair?group=parked-0123456789abcdef");
        browser.sees("main", "No failure with this cause is left.");
        assertThat(browser.text(".actions")).isEmpty();
    }

    @Test
    void repairItLeadsToTheOwnTask() throws IOException {
        system.send(new Wallet.Open("payer"), new Wallet.PayOut("rent"));
        system.send(new Wallet.Open("other"), new Wallet.PayOut("tax"));
        browser.open(town.page("types/Wallet?key=payer"));
        browser.activate("Repair it");
        browser.sees(card("Failed task"), "of Wallet payer", "closed for rent", "attempt 1");
        browser.activate("Retry 1 task…");
        browser.activate("Retry 1 task");
        browser.sees(card("Failed task"), "attempt 2", "Drop 1 task");
        browser.screenshot("failed-task");
        browser.activate("Drop 1 task…");
        browser.enter("dialog input", "1");
        browser.sees(card("Failed task"), "not among the failed ones");

        assertThat(StuckShop.diagnosis(town, "Wallet/keys/other").at("/parts/tasks/entries/0/attempts").asInt())
                .isOne();
    }

    @Test
    void noOtherPanicStandsInForAResolvedOne() throws IOException {
        Id<Customer> other = system.findOrSpawn(new Customer.Join("ada")).join();
        Id<Customer> own = system.findOrSpawn(new Customer.Join("ben")).join();
        system.send(other, new Customer.Charge("of ada"));
        system.send(own, new Customer.Charge("of ben"));
        browser.open(town.page("types/Customer?key=ben"));
        browser.activate("Repair it");
        browser.sees("main", "Customer ben threw", "of ben", "Retry the message…");

        system.resume(panicOf(own).number(), ResumeAction.RETRY_MESSAGE).join();
        browser.sees("main", "This panic is resolved. But Customer ben has thrown again", "Other panics");
        assertThat(browser.text(".actions")).isEmpty();
        browser.screenshot("resolved-panic");

        long number = panicOf(other).number();
        browser.go("repair?panic=0." + number + "&since=2020-01-01T00:00:00Z"); // as from before a restart
        browser.sees(card("Panic " + number), "This panic is resolved.");
        assertThat(browser.text(".actions")).isEmpty();
        system.resume(panic -> panic.type().equals("Customer"), ResumeAction.SKIP_MESSAGE).join();
    }

    private static Panic panicOf(Id<?> id) {
        return system.panics().stream().filter(panic -> panic.id().equals(id)).findFirst().orElseThrow();
    }

    @Test
    void aKeyOpensItsOwnInstanceWhateverItLooksLike() throws IOException {
        add(1, "hal");
        String id = purses.find("hal").join().orElseThrow().toString();
        browser.open(town.page("types/Purse"));
        browser.enter("#instance", id);
        browser.sees(card("Instance"), "hal " + id, "balance 1");

        add(22, " hal");
        add(33, "hal/ü?");
        add(44, id);
        browser.enter("#instance", " hal");
        browser.sees(card("Instance"), "“\u00a0hal”", "balance 22", "It is not stuck");
        browser.screenshot("key-with-blank");
        browser.enter("#instance", "hal ");
        browser.activate("Try the key without its blanks");
        browser.sees(card("Instance"), "balance 1");
        browser.enter("#instance", "hal/ü?");
        browser.sees(card("Instance"), "balance 33", "It is not stuck");
        browser.enter("#instance", "nobody/here");
        browser.sees(card("Instance"), "There is no such Purse.");
        browser.enter("#instance", id);
        browser.sees(card("Instance"), "balance 44");
        assertThat(browser.text(card("Instance") + " .head")).doesNotContain("hal");

        browser.activate("Correct…");
        checkCorrection("INC-2", 100);
        browser.activate("Correct 1 instance…");
        assertThat(browser.text("dialog")).contains(id + " 100").doesNotContain("hal");
        browser.activate("Correct 1 instance");
        browser.sees(card("Outcome"), "Corrected 1 instance");
        assertThat(add(0, "hal", id)).containsExactly(1L, 144L);
    }

    @Test
    void aKeyWithASlashIsWatchedWhileItsTypeStandsStillAndAfterItsDeath() throws IOException {
        Shelf.Open aisle = new Shelf.Open("aisle/7");
        system.send(aisle, new Shelf.Divide(2));
        system.send(aisle, new Shelf.Divide(0));
        eventually(() -> assertThat(system.panics()).anyMatch(panic -> panic.type().equals("Shelf")));
        browser.open(town.page("types/Shelf?key=aisle%2F7"));
        browser.sees(".verdict", "its handler threw ArithmeticException");
        browser.sees(card("Instance"), "share 50");
        browser.screenshot("key-with-slash");

        system.resume(panic -> panic.type().equals("Shelf"), ResumeAction.SKIP_MESSAGE).join();
        system.send(aisle, new Shelf.Divide(4));
        browser.sees(card("Messages"), "share 50 → 25");
        system.send(aisle, new Shelf.Close());
        browser.sees(card("Instance") + " .head", "died");
        system.send(aisle, new Shelf.Divide(5));
        browser.sees(card("Instance"), "share 20");
    }

    /** A search could not find it, as no condition may name a masked field. */
    @Test
    void aKeyWithASlashIsWatchedWhileValuesAreMasked() {
        try (Town masked =
                Town.start("kay.packages=com.example.purses", "management.endpoint.kay.show-values=never")) {
            Purse purse = masked.system().actors(Purse.class).of("ann/ü?");
            purse.add(5);
            browser.open(masked.page("types/Purse?key=ann%2F%C3%BC%3F"));
            browser.sees(card("Instance"), "balance ******");
            purse.add(6);
            browser.sees(card("Messages"), "Add");
        }
    }

    @Test
    void aPageBeyondTheEndIsTheLastOne() {
        String[] owners = IntStream.range(0, 41).mapToObj(number -> "rich" + number).toArray(String[]::new);
        add(1_000_000, owners);
        browser.open(town.page("types/Purse?where=balance%3E999999&offset=999999999"));
        browser.sees(card("Instances"), "41 to 41 of 41");
        add(-1, owners[0]);
        browser.sees(card("Instances"), "21 to 40 of 40");
    }
}
