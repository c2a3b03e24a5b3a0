package io.kay.readme;

import static io.kay.readme.GuideActors.call;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.annotation.EnableTransactionManagement;

import io.kay.ActorSystem;
import io.kay.fixtures.Slow;
import io.kay.query.Query;

/** An application made of the examples of the guide to events, taken from the guide. */
@Slow
class EventsGuideTest {

    private static final String APPLICATION = """
            package com.example;

            @org.springframework.boot.autoconfigure.SpringBootApplication
            public class Application {

                @org.springframework.context.annotation.Bean
                Confirmations.Mailer mailer(org.springframework.jdbc.core.simple.JdbcClient database) {
                    return (text, key) -> database.sql("insert into mail values (?, ?)").params(text, key).update();
                }
            }
            """;
    private static final MockProducer<String, String> kafka =
            new MockProducer<>(false, null, new StringSerializer(), new StringSerializer()) {

                @Override
                public void close(Duration timeout) {} // the template closes it after each record
            };

    @TempDir static Path folder;
    @TempDir static Path data;

    private static URLClassLoader classes;
    private static ConfigurableApplicationContext context;
    private static ActorSystem system;
    private static JdbcClient database;

    /** What the examples expect around them. */
    @EnableTransactionManagement
    static class Surroundings {

        @Bean
        DataSource dataSource() {
            return new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build();
        }

        @Bean
        JdbcClient database(DataSource source) {
            return JdbcClient.create(source);
        }

        @Bean
        JdbcTransactionManager transactions(DataSource source) {
            return new JdbcTransactionManager(source);
        }

        @Bean
        KafkaTemplate<String, String> kafka() {
            return new KafkaTemplate<>(() -> kafka);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        Path guide = Documentation.root().resolve("docs/events.md");
        List<String> sources = new ArrayList<>(List.of(APPLICATION));
        sources.addAll(Documentation.blocks(guide, "java"));
        sources.addAll(Documentation.blocks(guide.resolveSibling("into-kay.md"), "java").subList(0, 2));
        Documentation.compile(sources, folder, "-parameters");
        classes = new URLClassLoader(new URL[] {folder.toUri().toURL()}, EventsGuideTest.class.getClassLoader());
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(classes);
        try {
            context = SpringApplication.run(new Class<?>[] {type("Application"), Surroundings.class},
                    new String[] {"--spring.main.web-application-type=none", "--kay.storage=file:" + data,
                            "--kay.ask.timeout=1m"});
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        system = context.getBean(ActorSystem.class);
        database = context.getBean(JdbcClient.class);
        Path reference = Documentation.root().resolve("docs/reference/events.md");
        database.sql(Documentation.blocks(reference, "sql").getFirst() + """
                ; create table revenue (order_number bigint, cents bigint);
                create table correction (sensor varchar, reason varchar);
                create table mail (text varchar, id varchar)""").update();
    }

    @AfterAll
    static void stop() throws Exception {
        context.close();
        classes.close();
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return classes.loadClass("com.example." + name);
    }

    private static Map<String, Object> awaitRow(String table) {
        return await()
                .until(() -> database.sql("select * from " + table).query().listOfRows(), rows -> rows.size() == 1)
                .getFirst();
    }

    @Test
    void aDatabaseTransactionCreatesAndCallsAPlainActor() throws Exception {
        call("correct", "s1", 4.5, "drift").accept(context.getBean(type("Corrections")));

        Query<?> sensors = Query.from(system.actors(type("Sensor")));
        await().until(() -> sensors.list(Measured.class).join(), List.of(new Measured("s1", 4.5))::equals);
    }

    record Measured(String serial, double celsius) {}

    @Test
    void aPaymentIsMailedBookedAndSentToKafkaUntilThatTakesIt() throws Exception {
        system.actors(type("Order")).send(7L, call("pay", 1200L));

        assertThat(awaitRow("revenue").values()).containsExactly(7L, 1200L);
        Map<String, Object> mail = awaitRow("mail");
        assertThat(mail).containsEntry("TEXT", "Order 7 is paid");
        await().until(() -> kafka.errorNext(new TimeoutException("no broker")));
        await().until(kafka::completeNext);
        assertThat(kafka.history()).hasSize(2).allSatisfy(record -> {
            assertThat(record.key() + " " + record.value()).isEqualTo("7 1200");
            assertThat(new String(record.headers().lastHeader("id").value(), UTF_8)).isEqualTo(mail.get("ID"));
        });
    }
}
