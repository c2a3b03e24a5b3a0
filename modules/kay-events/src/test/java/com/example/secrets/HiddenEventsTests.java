package com.example.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import io.kay.ActorSystem;
import io.kay.events.KayListener;
import io.kay.events.KayTask;
import io.kay.events.stored.EventJson;
import io.kay.fixtures.Slow;
import io.kay.hidden.Hidden;
import io.kay.inspect.Inspector;
import io.kay.inspect.TypeView;

/** Events and tasks wait as JSON in kay's own actors, and their methods quote them in exceptions. */
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class HiddenEventsTests {

    private static final String SECRET = "SECRET";

    @SpringBootApplication(proxyBeanMethods = false,
            excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
    static class Application {}

    static class Mail {
        final List<String> tokens = new CopyOnWriteArrayList<>();

        @KayListener("welcome")
        void on(List<Member.Joined> events) {
            tokens.add(events.getFirst().token());
            throw new IllegalStateException("No welcome for " + events.getFirst());
        }

        @KayTask(name = "invite", attempts = 2, backoff = "5m")
        void invite(Member.Invite task) {
            tokens.add(task.token());
            throw new IllegalStateException("No invitation for " + task);
        }
    }

    @Test
    @Slow
    void whatWaitsAndWhyItFailsAreShownWithoutHiddenComponents(@TempDir Path directory, CapturedOutput log)
            throws Exception {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class, Mail.class)
                .properties("server.port=0", "kay.workers=1", "kay.partitions=1", "kay.commits.enabled=true",
                        "kay.failures.policy=undo",
                        "kay.snapshot.directory=" + directory, "management.endpoints.web.exposure.include=*",
                        "management.endpoint.kay.show-values=always", "management.endpoint.kay.timeout=60s")
                .run(); HttpClient client = HttpClient.newHttpClient()) {
            LoggingSystem logging = context.getBean(LoggingSystem.class);
            logging.setLogLevel("io.kay", LogLevel.DEBUG);
            try {
                ActorSystem system = context.getBean(ActorSystem.class);
                String base = "http://localhost:" + context.getEnvironment().getProperty("local.server.port");
                // So many that a lane keeps some in pages.
                IntStream.range(0, 200).forEach(_ -> system.spawn(new Member.Join("ada", SECRET.repeat(900))));
                String failures = await().atMost(Duration.ofMinutes(1))
                        .until(() -> get(client, base + "/actuator/kayevents"),
                                text -> text.contains("No welcome") && text.contains("No invitation"));
                assertThat(failures)
                        .contains("for Joined[name=ada, token=******", "for Invite[name=ada, token=******")
                        .doesNotContain(SECRET);

                for (TypeView type : context.getBean(Inspector.class).types()) {
                    for (String route : List.of("instances", "export.jsonl", "partitions/0/queue")) {
                        assertThat(get(client, base + "/actuator/kay/types/" + type.name() + "/" + route))
                                .as(type.name())
                                .doesNotContain(SECRET);
                    }
                }
                assertThat(context.getBean(Mail.class).tokens).containsOnly(SECRET.repeat(900));
            } finally {
                logging.setLogLevel("io.kay", null);
            }
        }
        assertThat(log.getAll()).contains("No welcome for", "No invitation for").doesNotContain(SECRET);
    }

    private static String get(HttpClient client, String uri) throws Exception {
        HttpResponse<String> response =
                client.send(HttpRequest.newBuilder(URI.create(uri)).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(uri).isEqualTo(200);
        return response.body();
    }

    record Counted(@Hidden int token) {}

    @Test
    void anEventThatNoLongerFitsIsNotQuoted() {
        EventJson json = new EventJson();
        json.register(Counted.class);

        assertThatThrownBy(() -> json.read(Counted.class.getName(), "{\"token\":\"" + SECRET + "\"}"))
                .hasMessageEndingWith("until none waits. InvalidFormatException at token")
                .hasNoCause();
    }
}
