package io.kay.town;

import static io.kay.town.Browser.card;
import static io.kay.town.Browser.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.config.Customizer.withDefaults;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.purses.Purse;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

import io.kay.Actors;
import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Pod;
import io.kay.fixtures.Pods;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.image.AtCut;

/** The page while things happen around it: a session expires, a pod is lost, the application restarts. */
@Slow
class InterruptionTests extends InBrowser {

    private static final String REFUND = "/actuator/kay/types/Purse/correct?handler=refund&name=n&reason=r"
            + "&value=cents=1000&where=balance%3C0";

    @TempDir Path data;

    /** A sign-in form, with CSRF protection as Spring Security has it by default. */
    static class SignIn implements HttpSessionListener {

        private final Queue<HttpSession> sessions = new ConcurrentLinkedQueue<>();

        @Bean
        SecurityFilterChain rules(HttpSecurity http) {
            return http.authorizeHttpRequests(all -> all.anyRequest().authenticated())
                    .formLogin(withDefaults())
                    .build();
        }

        @Bean
        InMemoryUserDetailsManager users() {
            return new InMemoryUserDetailsManager(
                    User.withUsername("sam").password("{noop}test").roles("SUPPORT").build(),
                    User.withUsername("olga").password("{noop}test").roles("SUPPORT", "ADMIN").build());
        }

        @Override
        public void sessionCreated(HttpSessionEvent event) {
            sessions.add(event.getSession());
        }

        @Override
        public void sessionDestroyed(HttpSessionEvent event) {
            sessions.remove(event.getSession());
        }

        void expireSessions() {
            List.copyOf(sessions).forEach(HttpSession::invalidate);
        }
    }

    /** A machine in a process of its own, so that it can be killed. */
    static final class Machine {

        private Machine() {}

        public static void main(String[] properties) {
            var _ = start(List.of(), Stream.of(properties).map(one -> one.replaceFirst("^--", "")).toList());
        }
    }

    private static Town start(List<Class<?>> security, List<String> properties) {
        return Town.start(security, Stream.concat(
                Stream.of("kay.packages=com.example.purses", "management.endpoint.kay.corrections.enabled=true"),
                properties.stream()).toArray(String[]::new));
    }

    private static void signIn(String user) {
        eventually(() -> browser.element("#username").sendKeys(user));
        browser.enter("#password", "test");
        eventually(() -> assertThat(browser.address()).doesNotContain("login"));
    }

    private static void signInBeside(String user) {
        browser.sees("header", "signed out");
        browser.activate("Sign in");
        browser.inNewTab(() -> {
            signIn(user);
            browser.sees("header", user);
        });
        browser.sees("header", "running", user);
    }

    @Test
    void aCorrectionNeedsItsRolesAndOutlastsItsSession() throws IOException {
        try (Town town = start(List.of(SignIn.class),
                List.of("management.endpoint.kay.show-values=when-authorized", "management.endpoint.kay.roles=SUPPORT",
                        "management.endpoint.kay.write-roles=ADMIN", "kay.slow-handler=1h"))) {
            SignIn server = town.context().getBean(SignIn.class);
            Purse ann = town.system().actors(Purse.class).of("ann");
            ann.add(-50);
            String page = town.page("correct?type=Purse&handler=refundSlowly&to=key&key=ann");
            browser.open(page);
            signIn("sam");
            browser.open(page);
            browser.sees("header", "sam", "read-only");
            browser.sees(card("Not available"), "write-roles");
            browser.screenshot("security-without-role");

            server.expireSessions();
            signInBeside("olga");
            checkCorrection("INC-1", 1000);
            browser.activate("Correct 1 instance…");
            assertThat(browser.script("return fetch(arguments[0], {method: 'POST', headers: {'Content-Type':"
                    + " 'text/csv'}}).then(response => response.status)", town.url(REFUND + "&dryRun=true")))
                    .as("without the CSRF token")
                    .isEqualTo(403L);

            server.expireSessions();
            browser.activate("Correct 1 instance");
            browser.sees(card("Outcome"), "Nothing is changed. You are signed out.");
            browser.sees("header", "signed out");
            browser.screenshot("security-expired-before");
            assertThat(ann.add(0)).isEqualTo(-50);

            signInBeside("olga");
            browser.activate("Check"); // with all that was typed, and the token of the new session
            browser.activate("Correct 1 instance…");
            try {
                browser.activate("Correct 1 instance");
                browser.sees(card("Outcome"), "Calling");
                server.expireSessions();
                browser.sees("header", "signed out");
            } finally {
                Purse.GO_ON.release();
            }
            browser.sees(card("Outcome"), "Corrected 1 instance");
            browser.screenshot("security-expired-during");
            assertThat(ann.add(0)).isEqualTo(950);

            signInBeside("olga");
            browser.sees(card("Past corrections"), "INC-1", "by olga", "1 applied");
        }
    }

    private static String post(String url) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(HttpRequest.newBuilder(URI.create(url))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build(), HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body().replace("\"", "");
        }
    }

    /** Returns the path of the real run after a dry run. */
    private static String checkedRefund(Town town) throws IOException, InterruptedException {
        return REFUND + "&seen=" + post(town.url(REFUND + "&dryRun=true")).replaceFirst(".*seen:([^}]+)}.*", "$1");
    }

    @Test
    void aCheckEndsWithItsProcessAsTheIdsMayThenNameOthers() throws Exception {
        List<String> properties = List.of("kay.partitions=1");
        String checked;
        Id<Purse> id;
        try (Town town = start(List.of(), properties)) {
            town.system().actors(Purse.class).of("ann").add(-50);
            id = town.system().actors(Purse.class).find("ann").join().orElseThrow();
            checked = checkedRefund(town);
        }
        try (Town town = start(List.of(), properties)) {
            Actors<Purse> purses = town.system().actors(Purse.class);
            purses.of("bob").add(-50);
            assertThat(purses.find("bob").join()).contains(id);

            assertThat(post(town.url(checked))).startsWith("409");
            assertThat(purses.of("bob").add(0)).isEqualTo(-50);
        }
    }

    private List<String> machine(String name, int port, int seed) {
        return List.of("kay.cluster.enabled=true", "kay.cluster.machine=" + name, "kay.cluster.voters=west",
                "kay.cluster.host=127.0.0.1", "kay.cluster.port=" + port, "kay.cluster.join-timeout=3m",
                "kay.cluster.discovery.seeds=127.0.0.1:" + (seed + 1),
                "kay.cluster.directory=" + data.resolve("cluster-" + name),
                "kay.cluster.failover=true", "kay.cluster.detection=10m", "kay.commits.enabled=true",
                "kay.commits.timeout=2m", "kay.snapshot.directory=" + data.resolve("snapshots"),
                "management.endpoint.kay.timeout=10s");
    }

    @Test
    void thePageSaysWhatALostPodTakesAlongAndGoesOnAfterTheFailover() throws Exception {
        int seed = FreePorts.two();
        int eastPort = FreePorts.two();
        try (Town west = start(List.of(), machine("west", seed, seed));
                Pod east = new Pod(data, "east", Machine.class,
                        Stream.concat(machine("east", FreePorts.two(), seed).stream(),
                                Stream.of("server.port=" + eastPort)).toList())) {
            String eastUrl = "http://127.0.0.1:" + eastPort;
            Pod.EVENTUALLY.ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> post(eastUrl + REFUND + "&dryRun=true").startsWith("200"));
            Actors<Purse> purses = west.system().actors(Purse.class);
            List<String> owners = IntStream.range(0, 20).mapToObj(number -> "owner" + number).toList();
            owners.forEach(owner -> purses.of(owner).add(-50));
            String far = owners.stream()
                    .filter(owner -> Id.domain(purses.find(owner).join().orElseThrow().bits()) == 1)
                    .findFirst()
                    .orElseThrow();
            assertThat(post(eastUrl + checkedRefund(west))).contains("applied:20");
            purses.of(far).add(-1000);
            String beforeTheLoss = checkedRefund(west);

            browser.open(west.page("types/Purse?key=" + far));
            browser.sees(card("Instance"), "on east", "balance -50");
            new Pods(_ -> east).freeze(east); // as if its node had gone, so no connection is closed
            browser.sees("header", "incomplete", "at least");
            browser.sees(card("Instance"), "It is unknown whether it is stuck", "Unknown: its present state");
            browser.screenshot("pod-lost-instance");
            browser.go("repair");
            browser.sees("main", "No failure among what could be read.");
            browser.go("machines");
            browser.sees(card("east"), "unreachable", "domain 1 no answer");
            browser.screenshot("pod-lost-machines");

            browser.go("types/Purse?key=" + far);
            east.kill();
            browser.sees(card("Instance"), "on west", "balance -50", "It is not stuck");
            browser.sees("header", "running", "21 instances");
            browser.screenshot("pod-lost-recovered");
            assertThat(post(west.url(beforeTheLoss))).startsWith("409");

            browser.go("overview?domain=7");
            browser.sees("main", "The cluster has no domain 7.");
        }
    }

    @Test
    void aLongSnapshotShowsItsProgress() throws IOException {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        try (Town town = start(List.of(), List.of("kay.snapshot.directory=" + data))) {
            Actors<Purse> purses = town.system().actors(Purse.class);
            IntStream.range(0, 60_000).forEach(number -> purses.send("owner" + number, purse -> purse.pay(0)));
            town.context().getBean(Engine.class).snapshots().orElseThrow().atCut(new AtCut() {

                @Override
                public void cut(long snapshot) {}

                @Override
                public void complete(long snapshot) {
                    released.join();
                }
            });
            try {
                browser.open(town.page("storage"));
                browser.sees("header", "60,000 instances");
                browser.activate("Take a snapshot…");
                browser.activate("Take a snapshot");
                browser.sees(card("Current snapshot"), "writing", "MiB of");
                browser.screenshot("snapshot-dialog");
                browser.activate("Close");
                browser.sees(card("Snapshots"), "under way");
                browser.assertAccessible("snapshot-under-way");
            } finally {
                released.complete(true);
            }
            eventually(() -> assertThat(browser.text("main")).doesNotContain("Current snapshot", "under way",
                    "There is no snapshot"));
            browser.screenshot("snapshot-done");
        }
    }
}
