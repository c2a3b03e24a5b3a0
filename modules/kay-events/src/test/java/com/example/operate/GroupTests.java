package com.example.operate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.kay.ActorSystem;
import io.kay.Question;
import io.kay.events.KayListener;
import io.kay.events.KayTask;
import io.kay.fixtures.Slow;

/** Real lanes and tasks by cause, over HTTP. */
@Slow
@Timeout(600)
@ExtendWith(OutputCaptureExtension.class)
class GroupTests {

    @EnableAutoConfiguration(excludeName = {"org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration"})
    static class Backoffice {

        final Set<String> mended = ConcurrentHashMap.newKeySet();
        final List<String> charged = new CopyOnWriteArrayList<>();
        final List<String> noted = new CopyOnWriteArrayList<>();
        final List<AuditEvent> audited = new CopyOnWriteArrayList<>();

        @KayTask(name = "charge", attempts = 10, backoff = "1h", maxBackoff = "1h")
        Order.Charged charge(Order.Charge task) throws IOException {
            if (!mended.contains(task.text()) && task.text().startsWith("elsewhere")) {
                throw new IOException("No card " + task.text());
            }
            if (!mended.contains(task.text())) {
                throw new IOException("No card " + task.text());
            }
            charged.add(task.text());
            return new Order.Charged(task.text());
        }

        @KayListener("mail")
        void on(Order.Noted note) {
            if (note.text().contains("@")) {
                throw new IllegalArgumentException("No mailbox " + note.text());
            }
            noted.add(note.text());
        }

        @EventListener
        void audit(AuditApplicationEvent event) {
            audited.add(event.getAuditEvent());
        }
    }

    @TempDir Path directory;

    private final HttpClient client = HttpClient.newHttpClient();
    private ConfigurableApplicationContext context;

    @BeforeEach
    void start() {
        context = new SpringApplicationBuilder(Backoffice.class)
                .properties("kay.packages=com.example.operate", "kay.commits.enabled=true", "kay.workers=1",
                        "kay.ask.timeout=1m", "kay.snapshot.directory=" + directory, "kay.events.monitor.timeout=1m",
                        "server.address=127.0.0.1", "server.port=0", "spring.main.banner-mode=off",
                        "management.endpoints.web.exposure.include=kayevents",
                        "management.endpoint.kayevents.access=unrestricted")
                .run();
    }

    @AfterEach
    void stop() {
        client.close();
        context.close();
    }

    @Test
    void oneActionRepairsSixtyTasksOrAStuckListenerAndLeavesOtherCausesAndLaterFailures(CapturedOutput log)
            throws Exception {
        Backoffice office = context.getBean(Backoffice.class);
        IntStream.range(0, 3).forEach(n -> ask(new Order.Pay("elsewhere" + n)));
        IntStream.range(0, 60).forEach(n -> ask(new Order.Pay("card" + n)));
        JsonNode tasks = awaitGroups(60, 3).get(0);
        assertThat(tasks.get("place").asString()).contains("Backoffice.charge(GroupTests.java:");
        assertThat(tasks.get("members")).hasSize(20);
        assertThat(tasks.toString()).contains("Order$Charge", "java.io.IOException", "******").doesNotContain("card");

        ask(new Order.Pay("late"));
        awaitGroups(61, 3);
        office.mended.addAll(List.of("late", "elsewhere0"));
        IntStream.range(0, 56).forEach(n -> office.mended.add("card" + n));
        assertThat(post(path(tasks), "skip-all")).startsWith("400");
        assertThat(post("groups/" + tasks.get("id").asString(), "skip")).startsWith("400");
        assertThat(post(path(tasks).replace("/60-", "/59-"), "skip")).startsWith("409").contains("nothing was changed");
        assertThat(post(path(tasks), "retry")).startsWith("200")
                .contains("\"done\":60,\"failedAgain\":4,\"pending\":false", "\"remaining\":5");
        assertThat(office.charged).hasSize(56).allMatch(text -> text.startsWith("card"));

        assertThat(post(path(tasks), "skip")).contains("\"done\":4,", "\"gone\":56", "\"remaining\":1");
        await().forever().until(() -> office.noted.stream().filter("failed charge"::equals).count() == 4);

        Stream.of("ada@example.com", "behind").forEach(text -> ask(new Order.Note(text)));
        JsonNode listener = awaitGroups(3, 1, 1).valueStream()
                .filter(group -> group.get("kind").asString().equals("listener"))
                .findAny()
                .orElseThrow();
        assertThat(listener.toString()).contains("Backoffice.on(GroupTests.java:").doesNotContain("ada@");
        assertThat(post(path(listener), "retry")).contains("\"done\":1,\"failedAgain\":1,\"pending\":false");
        assertThat(post(path(listener), "skip")).contains("\"done\":1,", "\"remaining\":0");
        await().forever().until(() -> office.noted.contains("behind"));
        awaitGroups(3, 1);

        assertThat(log.getAll().lines().filter(line -> line.contains("by an anonymous user"))).hasSize(4)
                .first()
                .asString()
                .contains("retry by", "task \"charge\": 60 of the group " + tasks.get("id").asString());
        assertThat(office.audited).map(event -> event.getData().get("count")).containsExactly(60L, 4L, 1L, 1L);
    }

    private void ask(Question<Order, Boolean> question) {
        context.getBean(ActorSystem.class).ask(new Order.Open("one"), question).join();
    }

    private JsonNode awaitGroups(Integer... counts) {
        return await().forever()
                .until(() -> JsonMapper.shared()
                        .readTree(client.send(request("groups").build(), BodyHandlers.ofString()).body())
                        .get("groups"),
                        groups -> groups.valueStream()
                                .map(one -> one.get("count").asInt())
                                .toList()
                                .equals(List.of(counts)));
    }

    private static String path(JsonNode group) {
        return "groups/" + group.get("id").asString() + "/" + group.get("seen").asString();
    }

    private String post(String path, String action) throws Exception {
        HttpResponse<String> response = client.send(request(path).header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"action\":\"" + action + "\"}"))
                .build(), BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:"
                + context.getEnvironment().getProperty("local.server.port") + "/actuator/kayevents/" + path));
    }
}
