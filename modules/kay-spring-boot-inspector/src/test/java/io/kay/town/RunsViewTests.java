package io.kay.town;

import static io.kay.town.Browser.card;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import com.example.runs.Seedling;
import com.example.runs.Seedling__Fields;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

import io.kay.Actors;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.runs.Run;
import io.kay.runs.RunBuilder;
import io.kay.runs.RunFailedException;
import io.kay.runs.RunStatus.State;

@Slow
class RunsViewTests extends InBrowser {

    private static final String MARKUP = "<b id=injected>ann</b>";
    private static final String NAME = "field 1/2";
    private static final String RUN = card(NAME);
    private static final String SEEDLINGS = "kay.packages=com.example.runs";
    private static final String EXPOSED = "management.endpoints.web.exposure.include=kay,kayruns,kayui";
    private static final String WRITABLE = "management.endpoint.kayruns.access=unrestricted";

    /** Ten seedlings, of which one more is ripe after each tick. */
    private static RunBuilder field(Town town) {
        Actors<Seedling> seedlings = town.system().actors(Seedling.class);
        return Run.of(town.system())
                .name(NAME)
                .populate(seedlings, 10, (seedling, index, _) -> seedling.sow(index))
                .phase(seedlings, Seedling::grow)
                .record("ripe", () -> Query.from(seedlings).countBy(Seedling__Fields.RIPE));
    }

    private static RunBuilder failing(Town town) {
        return field(town).phase((Runnable) () -> {
            throw new IllegalStateException("No water for " + MARKUP);
        });
    }

    /** Returns the status and the body. */
    private static String post(Town town, Map<String, String> body) {
        return RestClient.create()
                .post()
                .uri(town.url("/actuator/kayruns"))
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .exchangeForRequiredValue(
                        (_, answer) -> answer.getStatusCode().value() + " " + answer.bodyTo(String.class));
    }

    /** The page ignores its buttons until it has the answer to the last one, which may come after the new state. */
    private static void press(String button) {
        Browser.eventually(() -> {
            assertThat(browser.text("[aria-busy]")).isEmpty();
            assertThat(browser
                    .script("return [...document.querySelectorAll('main button:enabled')].map(b => b.innerText)"))
                    .asInstanceOf(LIST)
                    .contains(button);
        });
        browser.activate(button);
    }

    @Test
    @Promise(page = "docs/inspector.md#watch-a-simulation", value = "The inspector shows and holds a run")
    void itShowsTheTickAndTheCurvesAndHoldsTheRun() throws IOException {
        List<AuditEvent> audit = new CopyOnWriteArrayList<>();
        AtomicInteger readings = new AtomicInteger();
        try (Town town = Town.start(SEEDLINGS, EXPOSED, WRITABLE);
                Run run = field(town).record("odd", () -> CompletableFuture
                        .completedFuture(Map.of(MARKUP, readings.getAndIncrement() == 2 ? Double.NaN : -1.5)))
                        .start()) {
            town.context().addApplicationListener(event -> {
                if (event instanceof AuditApplicationEvent audited) {
                    audit.add(audited.getAuditEvent());
                }
            });
            run.until(3);
            browser.open(town.page("overview"));
            browser.activate("Runs");
            browser.sees(RUN, "paused", "tick 3 ", "ripe.false 7 3", "ripe.true 3 3", "odd." + MARKUP + " -1.5 3");
            assertThat(browser.script("return document.querySelector('#injected')")).isNull();

            press("Step");
            browser.sees(RUN, "paused", "tick 4 ", "ripe.true 4 4");
            assertThat(run.tick()).isEqualTo(4);
            assertThat(browser.script(
                    "return [...document.querySelectorAll('.chart path[stroke]')].map(line => line.getAttribute('d'))"))
                    .as("ten falling, a rise from the first tick, and a line with a gap")
                    .isEqualTo(List.of("M0.0,0.0h0L250.0,100.0L500.0,200.0L750.0,300.0L1000.0,400.0",
                            "M250.0,900.0h0L500.0,800.0L750.0,700.0L1000.0,600.0",
                            "M0.0,1000.0h0L250.0,1000.0M750.0,1000.0h0L1000.0,1000.0"));
            browser.assertAccessible("runs");

            run.pace(Duration.ofMillis(50));
            press("Go on");
            browser.sees(RUN, "running", "ripe.true 10 ");
            press("Pause");
            browser.sees(RUN, "paused");
            assertThat(run.status().state()).isEqualTo(State.PAUSED);
            browser.sees(RUN, String.format(Locale.ENGLISH, "tick %,d ", run.tick()));
            Browser.eventually(
                    () -> assertThat(audit).map(event -> event.getType() + " " + event.getData().get("action"))
                            .containsExactly("KAY_RUN step", "KAY_RUN resume", "KAY_RUN pause"));

            assertThat(post(town, Map.of("action", "stop", "run", NAME))).startsWith("400").contains("use pause, step");
            assertThat(post(town, Map.of("action", "step", "run", NAME, "ticks", "5"))).startsWith("400");
            assertThat(post(town, Map.of("action", "step", "run", "meadow"))).startsWith("404").contains(NAME);
        }
    }

    @Test
    @Promise(page = "docs/inspector.md#watch-a-simulation",
            value = "The inspector masks the curves of a run by default")
    void byDefaultItOnlyReadsAndShowsNoValue() {
        try (Town town = Town.start(SEEDLINGS, EXPOSED, "management.endpoint.kay.show-values=never");
                Run run = failing(town).start()) {
            assertThatExceptionOfType(RunFailedException.class).isThrownBy(run::step);

            browser.open(town.page("runs"));
            browser.sees("main", "failed", "******", "Masked curves: 1.", "kayruns.access=unrestricted");
            assertThat(browser.text("main button")).isEmpty();
            assertThat(RestClient.create().get().uri(town.url("/actuator/kayruns")).retrieve().body(String.class))
                    .doesNotContain("ripe", "water");
            assertThat(post(town, Map.of("action", "step", "run", NAME))).startsWith("405");
        }
    }

    @Test
    void aFailedRunSaysWhyAndAClosedOneIsGone() throws IOException {
        try (Town town = Town.start(SEEDLINGS, EXPOSED, WRITABLE)) {
            try (Run _ = failing(town).start()) {
                browser.open(town.page("runs"));
                press("Step");
                browser.sees(RUN, "failed", "tick 0 ", "in tick 1: No water for " + MARKUP, "The run has failed");
                assertThat(browser.text("main button:enabled")).isEmpty();
                assertThat(post(town, Map.of("action", "resume", "run", NAME))).startsWith("409")
                        .doesNotContain("water");
                browser.assertAccessible("failed-run");
            }
            browser.sees("main", "No run is open");
        }
    }

    @Test
    void aStepThatOutlastsTheTimeoutMayStillTakeEffect() {
        CompletableFuture<Boolean> rain = new CompletableFuture<>();
        try (Town town = Town.start(SEEDLINGS, EXPOSED, WRITABLE, "management.endpoint.kay.timeout=100ms");
                Run run = field(town).phase(() -> rain).start()) {
            String answer = post(town, Map.of("action", "step", "run", NAME));
            rain.complete(true);

            assertThat(answer).startsWith("503").contains("may still take effect");
            Browser.eventually(() -> assertThat(run.tick()).isOne());
        }
    }

    @Test
    void withoutItsEndpointItSaysWhatToExpose() {
        try (Town town = Town.start()) {
            browser.open(town.page("runs"));
            browser.sees("main", "Add kayruns to management.endpoints.web.exposure.include");
        }
    }

    @Test
    void eachMachineSaysWhatTheRunWaitsForAndWhoDrives(@TempDir Path data) {
        int seed = FreePorts.two();
        try (Town east = machine("east", seed, seed, data); Town west = machine("west", FreePorts.two(), seed, data)) {
            CompletableFuture<Run> driver =
                    CompletableFuture.supplyAsync(field(east)::start, Thread::startVirtualThread);
            browser.open(east.page("runs"));
            browser.sees(RUN, "waiting", "west");

            Run follower = field(west).start();
            browser.sees(RUN, "paused", "driven by east, this machine");
            browser.open(west.page("runs"));
            press("Step");
            browser.sees(RUN, "tick 1 driven by east ", "ripe.true 1 1");
            assertThat(browser.text(RUN)).doesNotContain("this machine");

            CompletableFuture<?> closed = CompletableFuture.runAsync(driver.join()::close, Thread::startVirtualThread);
            follower.close();
            closed.join();
        }
    }

    private static Town machine(String name, int port, int seed, Path data) {
        return Town.start(SEEDLINGS, EXPOSED, WRITABLE, "kay.cluster.enabled=true", "kay.cluster.machine=" + name,
                "kay.cluster.voters=east", "kay.cluster.port=" + port, "kay.cluster.join-timeout=3m",
                "kay.cluster.discovery.seeds=127.0.0.1:" + (seed + 1), "kay.cluster.directory=" + data.resolve(name),
                "kay.cluster.detection=60s");
    }
}
