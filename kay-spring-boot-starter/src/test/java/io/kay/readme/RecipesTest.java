package io.kay.readme;

import static io.kay.readme.GuideActors.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;

import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.fixtures.Slow;

/** An application made of the recipes of the guide, taken from the guide. */
@ExtendWith(OutputCaptureExtension.class)
@Slow
class RecipesTest {

    private static final String APPLICATION = """
            package com.example;

            @org.springframework.boot.autoconfigure.SpringBootApplication
            public class Recipes {}
            """;
    private static final AtomicBoolean losesAnswers = new AtomicBoolean();

    @TempDir static Path folder;

    private static URLClassLoader classes;
    private static ConfigurableApplicationContext context;
    private static ActorSystem system;

    /** What the recipes expect around them. */
    static class Surroundings {

        @Bean
        DataSource dataSource() {
            return new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build();
        }

        @Bean
        JdbcClient database(DataSource source) {
            return JdbcClient.create(new JdbcTemplate(source) {

                @Override
                public int update(PreparedStatementCreator statement) {
                    boolean lost = losesAnswers.get();
                    int rows = super.update(statement);
                    if (lost) {
                        throw new QueryTimeoutException("written, but not confirmed");
                    }
                    return rows;
                }
            });
        }
    }

    @BeforeAll
    static void start() throws Exception {
        List<String> sources = StreamingApplication.sources();
        sources.removeIf(StreamingApplication::isOfChatOrAgent);
        sources.add(APPLICATION);
        Documentation.compile(sources, folder, "-parameters"); // as Spring Boot has it
        classes = new URLClassLoader(new URL[] {folder.toUri().toURL()}, RecipesTest.class.getClassLoader());
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(classes);
        try {
            context = SpringApplication.run(new Class<?>[] {type("Recipes"), Surroundings.class},
                    new String[] {"--server.port=0", "--server.shutdown=immediate"});
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        system = context.getBean(ActorSystem.class);
    }

    @AfterAll
    static void stop() throws IOException {
        context.close();
        classes.close();
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return classes.loadClass("com.example." + name);
    }

    private static Actors<?> actors(String name) {
        return system.types().stream().filter(type -> type.name().equals(name)).findFirst().orElseThrow();
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(1));
    }

    @Test
    @Timeout(60) // else it would wait for an event that never comes
    void changedReadingsLeaveAsEvents() throws Exception {
        Id<?> sensor = actors("Sensor").create();
        int port = ((WebServerApplicationContext) context).getWebServer().getPort();
        URI readings = URI.create("http://localhost:" + port + "/sensors/" + sensor + "/readings");

        try (HttpClient client = HttpClient.newHttpClient();
                Stream<String> lines = client
                        .send(HttpRequest.newBuilder(readings).build(), HttpResponse.BodyHandlers.ofLines())
                        .body()) {
            Stream<String> events =
                    lines.filter(line -> line.startsWith("data:"))
                            .peek(_ -> actors("Sensor").send(sensor, call("measured", 20.5)))
                            .limit(2);

            assertThat(events).containsExactly("data: {\"celsius\":0.0}", "data: {\"celsius\":20.5}");
        }
    }

    @Test
    @Timeout(60)
    void aStreamOfNoSensorIsNotFound() throws Exception {
        String unused = actors("Sensor").create().toString().replaceFirst("\\d+(\\.\\d+)$", "99$1");
        int port = ((WebServerApplicationContext) context).getWebServer().getPort();
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/sensors/" + unused + "/readings"))
                        .header("Accept", "text/event-stream")
                        .build();

        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());

            assertThat(response.statusCode()).isEqualTo(404);
            assertThat(response.body()).contains("There is no such Sensor.");
        }
    }

    @Test
    void theDatabaseGetsTheNewestValueOnceItCanBeWritten(CapturedOutput output) {
        JdbcClient database = context.getBean(JdbcClient.class);
        Id<?> meter = actors("Meter").create(call("install"));
        actors("Meter").send(meter, call("add", 2L));
        patiently().until(() -> output.getAll().contains("bad SQL grammar [update meter "));

        database.sql("create table meter (id varchar primary key, total bigint)").update();
        actors("Meter").send(meter, call("add", 3L));

        Callable<List<Long>> totals = () -> database.sql("select total from meter").query(Long.class).list();
        patiently().until(totals, List.of(5L)::equals);

        losesAnswers.set(true);
        try {
            actors("Meter").send(meter, call("add", 1L));
            patiently().until(totals, List.of(6L)::equals);
            actors("Meter").send(meter, call("add", -1L));
            patiently().until(totals, List.of(5L)::equals);
        } finally {
            losesAnswers.set(false);
        }
    }
}
