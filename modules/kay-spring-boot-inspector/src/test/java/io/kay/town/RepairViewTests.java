package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.repair.Account;
import com.example.repair.Invoice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.kay.ActorSystem;
import io.kay.events.KayListener;
import io.kay.events.KayTask;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** The view of all that has failed, behind Spring Security with CSRF protection. */
@ExtendWith(OutputCaptureExtension.class)
@Slow
@Promise(page = "docs/inspector.md", value = "The inspector repairs each kind of failure")
class RepairViewTests extends InBrowser {

    private static final String HOSTILE = "\"'><img id=injected src=x onerror=alert(1)>";

    static class Office {

        @KayListener("mail")
        void on(Invoice.Issued issued) {
            throw new IllegalArgumentException(issued.text());
        }

        @KayTask(name = "print", backoff = "1h", maxBackoff = "1h")
        void print(Invoice.Print task) throws IOException {
            throw new IOException(task.text());
        }
    }

    @TempDir Path data;

    private Town signIn(String... properties) {
        Account.RATES.set(false);
        Town town = Town.start(List.of(Office.class), Stream.concat(Stream.of("kay.packages=com.example.repair",
                Town.PANIC, "kay.panic.scope=instance", "kay.commits.enabled=true",
                "kay.snapshot.directory=" + data,
                "kay.events.monitor.timeout=1m", "spring.security.user.name=ann",
                "spring.security.user.password=secret",
                "server.servlet.context-path=/town"), Stream.of(properties)).toArray(String[]::new));
        browser.open(town.url("/town/actuator/kayui"));
        browser.element("#username").sendKeys("ann");
        browser.enter("#password", "secret");
        eventually(() -> assertThat(browser.address()).doesNotContain("login"));
        browser.open(town.url("/town/actuator/kayui#/panics"));
        return town;
    }

    private static void act(String title, String... warning) {
        browser.activate(title + "…");
        browser.sees("dialog", warning);
        browser.activate(title);
        eventually(() -> assertThat(browser.text("dialog")).isEmpty());
    }

    private static void drop(String title, int count, String... warning) {
        browser.activate(title + "…");
        browser.sees("dialog", warning);
        browser.enter("dialog input", "" + count);
        eventually(() -> assertThat(browser.text("dialog")).isEmpty());
    }

    private static void choose(String cause, String card) {
        eventually(() -> { // the rows move up when a repaired group leaves the list
            browser.activate(cause);
            assertThat(browser.text(card(card))).contains(cause);
        });
        browser.sees("main", HOSTILE);
        assertThat(browser.script("return document.querySelector('#injected')")).isNull();
    }

    @Test
    void eachKindIsRepairedByOneActionWhichIsLoggedWithItsUser(CapturedOutput log) throws IOException {
        try (Town town = signIn("management.endpoints.web.exposure.include=kay,kayui,kayevents",
                "management.endpoints.web.path-mapping.kayevents=more/events",
                "management.endpoint.kayevents.access=unrestricted")) {
            ActorSystem system = town.system();
            browser.sees("main", "Nothing to repair.");
            IntStream.range(0, 60).forEach(n -> system.send(new Account.Open("c" + n), new Account.Credit(5)));
            system.send(new Account.Open(HOSTILE), new Account.Credit(-1));
            IntStream.range(0, 3).forEach(_ -> system.send(new Invoice.Open("i1"), new Invoice.Issue(HOSTILE)));
            IntStream.range(0, 2).forEach(_ -> system.send(new Invoice.Open("i1"), new Invoice.Cancel(HOSTILE)));
            browser.sees("nav", "Repair 67");
            browser.sees(card("Causes"), "60 panic Account on Credit IllegalStateException Account.credit(",
                    "1 panic Account on Credit IllegalArgumentException", "2 parked message", "3 task", "1 listener");
            browser.activate("Account on Credit");
            browser.sees(card("Sample"), "No rate for c");
            browser.sees(".actions .primary", "Retry 60 messages");
            browser.assertAccessible("repair");

            browser.activate("Retry 60 messages…");
            browser.sees("dialog", "may happen twice");
            system.send(new Account.Open("late"), new Account.Credit(5));
            browser.sees(card("Causes"), "61 panic");
            browser.assertAccessible("repair-question");
            Account.RATES.set(true);
            browser.activate("Retry 60 messages");
            browser.sees(".outcome", "Retried: 60. Failed again: 0. Left with this cause: 1.");
            assertThat(system.ask(new Account.Open("c59"), new Account.Balance()).join()).isEqualTo(5);
            assertThat(system.panics()).hasSize(2);

            choose("Invoice on Cancel", "2 parked messages");
            act("Retry 2 messages", "2 messages");
            browser.sees(".outcome", "Retried: 2. Failed again: 2.");
            drop("Drop 2 messages", 2, "2 messages are lost");
            browser.sees(".outcome", "Dropped: 2.");
            choose("print on Print", "3 failed tasks");
            act("Retry 3 tasks", "may happen twice");
            browser.sees(".outcome", "Retried: 3. Failed again: 3.");
            browser.assertAccessible("repair-tasks");
            choose("mail on Issued", "1 stuck event");
            drop("Drop 1 event", 1, "1 event is lost");
            browser.sees(".outcome", "Dropped: 1.");

            assertThat(log.getAll().lines().filter(line -> line.contains("by \"ann\""))).satisfiesExactly(
                    line -> assertThat(line).contains("retry-message", "done=60"),
                    line -> assertThat(line).contains("action=retry", "done=2"),
                    line -> assertThat(line).contains("action=drop", "done=2"),
                    line -> assertThat(line).contains("retry", "task \"print\": 3 of"),
                    line -> assertThat(line).contains("skip", "listener \"mail\": 1 of"));
        }
    }

    @Test
    void eachEndpointKeepsItsOwnRights() {
        try (Town town = signIn("management.endpoint.kay.access=read-only",
                "management.endpoints.web.exposure.include=kay,kayui,kayevents",
                "management.endpoint.kayevents.access=unrestricted")) {
            town.system().send(new Account.Open("c"), new Account.Credit(5));
            town.system().send(new Invoice.Open("i1"), new Invoice.Issue(HOSTILE));
            browser.sees(card("1 panic"), "management.endpoint.kay.access=unrestricted");
            choose("print on Print", "1 failed task");
            drop("Drop 1 task", 1, "TaskFailed");
            browser.sees(".outcome", "Dropped: 1.");
        }
        try (Town _ = signIn("management.endpoints.web.exposure.include=kay,kayui,kayevents")) {
            choose("mail on Issued", "1 stuck event");
            browser.sees(card("1 stuck event"), "management.endpoint.kayevents.access=unrestricted");
        }
        try (Town _ = signIn()) {
            browser.sees("main", "add kayevents to management.endpoints.web.exposure.include", "1 panic");
        }
    }
}
