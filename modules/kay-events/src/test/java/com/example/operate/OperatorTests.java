package com.example.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.kay.ActorSystem;
import io.kay.Question;
import io.kay.events.KayListener;
import io.kay.events.KayTask;
import io.kay.fixtures.Slow;

/** Real lanes and tasks, as an operator sees them over HTTP. */
@ExtendWith(OutputCaptureExtension.class)
@Slow
class OperatorTests {

    @EnableAutoConfiguration(excludeName = {"org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration"})
    static class Provider {

        @KayTask(name = "charge", attempts = 1000)
        Order.Charged charge(Order.Charge task) {
            throw new IllegalStateException("The provider is away");
        }
    }

    static class Mail {

        final List<String> sent = new CopyOnWriteArrayList<>();

        @KayListener("mail")
        void on(Order.Noted noted) {
            if (noted.text().contains("@")) {
                throw new IllegalArgumentException("No mailbox " + noted.text());
            }
            sent.add(noted.text());
        }
    }

    @TempDir Path directory;

    private final HttpClient client = HttpClient.newHttpClient();
    private ConfigurableApplicationContext context;

    @AfterEach
    void stop() {
        client.close();
        context.close();
    }

    private void start(String access, Class<?>... beans) {
        context = new SpringApplicationBuilder(beans)
                .properties("kay.packages=com.example.operate", "kay.commits.enabled=true", "kay.workers=1",
                        "kay.ask.timeout=1m", "kay.snapshot.directory=" + directory, "kay.events.monitor.grace=0",
                        "kay.events.monitor.timeout=1m", "server.address=127.0.0.1", "server.port=0",
                        "spring.main.banner-mode=off", "management.endpoint.health.show-details=always",
                        "management.endpoints.web.exposure.include=health,kayevents", access)
                .run();
    }

    @Test
    void anOperatorFindsWhatIsStuckAndDropsIt(CapturedOutput log) throws Exception {
        start("management.endpoint.kayevents.access=unrestricted", Provider.class, Mail.class);
        assertThat(get("health").at("/components/kayEvents/status").asString()).isEqualTo("UP");

        skipsTheEventThatStopsAListener(log);
        skipsATaskWhosePublisherIsTold();
        assertThat(context.getBean(MeterRegistry.class).get("kay.requests").timers()).as("only the application's own")
                .noneMatch(timer -> timer.getId().toString().contains("Look"));

        Stream.of("bob@example.com", "5").forEach(text -> ask(new Order.Note(text)));
        context.close();
        start("management.endpoint.kay.show-values=always", Provider.class);
        onlyReadsByDefaultAndSeesTheListenerThatIsGone();
    }

    private void skipsTheEventThatStopsAListener(CapturedOutput log) throws Exception {
        List<String> sent = context.getBean(Mail.class).sent;
        Stream.of("1", "ada@example.com", "2", "3").forEach(text -> ask(new Order.Note(text)));
        eventually(() -> assertThat(get("health").get("status").asString()).isEqualTo("DEGRADED"));
        eventually(() -> assertThat(gauge("waiting", "mail")).isEqualTo(3));
        String id = get("kayevents/listener/mail").at("/failures/0/id").asString();

        assertThat(get("health").at("/components/kayEvents/details/problems/0").asString())
                .contains("\"mail\" is stuck at com.example.operate.Order$Noted " + id, "IllegalArgumentException");
        assertThat(get("health") + " " + get("kayevents")).contains("******").doesNotContain("ada@");
        assertThat(get("health/readiness").get("status").asString()).isEqualTo("UP");
        assertThat(get("health/liveness").get("status").asString()).isEqualTo("UP");
        assertThat(gauge("failing", "mail")).isEqualTo(1);
        assertThat(gauge("lag", "mail")).isPositive();

        refusesWhatWouldDropTooMuch();
        assertThat(post("listener/mail", "{'action':'retry','id':'" + id + "'}")).startsWith("200");
        assertThat(post("listener/mail", "{'action':'accept','id':'" + id + "'}")).startsWith("409");
        assertThat(sent).containsExactly("1");
        assertThat(post("listener/mail", "{'action':'skip','id':'" + id + "'}")).startsWith("200");

        eventually(() -> assertThat(get("health").get("status").asString()).isEqualTo("UP"));
        eventually(() -> assertThat(gauge("waiting", "mail")).isZero());
        assertThat(sent).containsExactly("1", "2", "3");
        assertThat(log)
                .contains("skip by an anonymous user for the listener \"mail\": com.example.operate.Order$Noted " + id);
        assertThat(post("listener/mail", "{'action':'skip','id':'" + id + "'}")).startsWith("404").contains(id);
        assertThat(calls("mail", "success")).isEqualTo(3);
        assertThat(calls("mail", "failure")).isGreaterThan(1);
    }

    private void refusesWhatWouldDropTooMuch() throws Exception {
        assertThat(post("listener/mail", "{'action':'skip-all','type':'Other'}")).startsWith("400").contains("type");
        assertThat(post("task/charge?path=listener,mail", "{'action':'skip-all'}")).as("a query cannot redirect it")
                .startsWith("409")
                .contains("charge");
        // What a page of another origin can send without asking first.
        HttpRequest.Builder forged = request("kayevents/listener/mail?action=skip-all");
        assertThat(send(forged.copy().POST(BodyPublishers.noBody())).statusCode()).isEqualTo(415);
        for (String type : List.of("text/plain", "application/x-www-form-urlencoded")) {
            assertThat(send(forged.copy().header("Content-Type", type).POST(BodyPublishers.noBody())).statusCode())
                    .isEqualTo(415);
        }
    }

    private void skipsATaskWhosePublisherIsTold() throws Exception {
        ask(new Order.Pay("4"));
        eventually(() -> assertThat(gauge("failing", "charge")).isEqualTo(1));
        String id = get("kayevents/task/charge").at("/failures/0/id").asString();
        assertThat(get("health").get("status").asString()).as("as it has attempts left").isEqualTo("UP");
        assertThat(calls("charge", "failure")).isPositive();

        assertThat(post("task/charge", "{'action':'skip','id':'no-uuid'}")).startsWith("404");
        assertThat(post("task/charge", "{'action':'skip','id':'" + id + "'}")).startsWith("200");

        eventually(() -> assertThat(context.getBean(Mail.class).sent).endsWith("failed charge"));
        eventually(() -> assertThat(gauge("waiting", "charge")).isZero());
    }

    private void onlyReadsByDefaultAndSeesTheListenerThatIsGone() throws Exception {
        assertThat(get("health").at("/components/kayEvents/details/problems/0").asString())
                .contains("\"mail\" is not in this version of the application, but has 2 waiting");
        eventually(() -> assertThat(get("kayevents/listener/mail").at("/failures/0/reason").asString())
                .contains("no listener \"mail\""));
        assertThat(post("listener/mail", "{'action':'skip-all'}")).startsWith("405");
    }

    private void ask(Question<Order, Boolean> question) {
        context.getBean(ActorSystem.class).ask(new Order.Open("one"), question).join();
    }

    private double gauge(String meter, String name) {
        return context.getBean(MeterRegistry.class).get("kay.events." + meter).tag("name", name).gauge().value();
    }

    private long calls(String name, String outcome) {
        return context.getBean(MeterRegistry.class)
                .get("kay.events.calls")
                .tags("name", name, "outcome", outcome)
                .timer()
                .count();
    }

    private JsonNode get(String path) throws Exception {
        HttpResponse<String> response = send(request(path));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.shared().readTree(response.body());
    }

    private String post(String path, String json) throws Exception {
        HttpResponse<String> response = send(request("kayevents/" + path).header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json.replace('\'', '"'))));
        return response.statusCode() + " " + response.body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(
                "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + "/actuator/" + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(assertion);
    }
}
