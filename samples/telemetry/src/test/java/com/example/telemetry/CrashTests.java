package com.example.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.amqp.core.MessageBuilder;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;
import org.testcontainers.rabbitmq.RabbitMQContainer;

/** The application as a process of its own, which is killed while it works. */
@Timeout(600)
@Tag("slow")
@Testcontainers(disabledWithoutDocker = true)
class CrashTests {

    @Container private static final PostgreSQLContainer DATABASE = new Containers().database();
    @Container private static final RabbitMQContainer BROKER = new Containers().broker();

    @TempDir private Path data;

    private Process application;

    private void start() throws IOException {
        application = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp", System.getProperty("java.class.path"), TelemetryApplication.class.getName(),
                "--spring.profiles.active=connected", "--server.port=0", "--telemetry.devices=0",
                "--kay.snapshot.directory=" + data,
                "--spring.rabbitmq.port=" + BROKER.getAmqpPort(), "--spring.rabbitmq.host=" + BROKER.getHost(),
                "--spring.datasource.url=" + DATABASE.getJdbcUrl(),
                "--spring.datasource.username=" + DATABASE.getUsername(),
                "--spring.datasource.password=" + DATABASE.getPassword())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(Path.of("target", "crash-tests.log").toFile()))
                .start();
    }

    @AfterEach
    void kill() {
        application.destroyForcibly().onExit().join();
    }

    /** One reading for each device, so a lost one leaves a gap in the table. */
    private static void publish(RabbitTemplate broker, int from, int to) {
        IntStream.range(from, to)
                .mapToObj(i -> "{\"serial\": \"OSLO-" + i + "\", \"celsius\": 20}")
                .forEach(json -> broker.send(Readings.QUEUE,
                        MessageBuilder.withBody(json.getBytes(StandardCharsets.UTF_8)).build()));
    }

    private static void awaitRows(int count) {
        JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(DATABASE.getJdbcUrl(),
                DATABASE.getUsername(), DATABASE.getPassword()));
        await().atMost(Duration.ofMinutes(4))
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(database.queryForObject("select count(*) from device", Integer.class))
                                .isGreaterThanOrEqualTo(count));
    }

    @Test
    void aKilledApplicationLosesNoReading() throws IOException {
        CachingConnectionFactory connections = new CachingConnectionFactory(BROKER.getHost(), BROKER.getAmqpPort());
        RabbitTemplate broker = new RabbitTemplate(connections);
        new RabbitAdmin(broker).declareQueue(new Queue(Readings.QUEUE));
        publish(broker, 0, 20_000);

        start();
        awaitRows(1);
        kill();
        publish(broker, 20_000, 30_000);

        start();
        awaitRows(30_000);
        connections.destroy();
    }
}
