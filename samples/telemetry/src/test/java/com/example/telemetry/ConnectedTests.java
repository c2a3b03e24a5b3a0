package com.example.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessageBuilder;
import org.springframework.amqp.core.MessageDeliveryMode;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.core.QueueInformation;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ActiveProfiles;
import org.testcontainers.junit.jupiter.Testcontainers;

import io.kay.Actors;

/** Readings from a real broker, and a table in a real database. Each test has devices of its own. */
@Timeout(300)
@Tag("slow")
@Testcontainers(disabledWithoutDocker = true)
@Import(Containers.class)
@ActiveProfiles("connected")
@SpringBootTest(properties = {"telemetry.devices=0", "kay.snapshot.directory=", "kay.snapshot.interval=0",
        "kay.commits.enabled=false", "kay.ask.timeout=4m"})
class ConnectedTests {

    @Autowired private Actors<Device> devices;
    @Autowired private Actors<Change> changes;
    @Autowired private RabbitTemplate broker;
    @Autowired private AmqpAdmin queues;
    @Autowired private JdbcTemplate database;
    @Autowired private ReadModel readModel;
    @Autowired private Readings readings;

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(4)).untilAsserted(assertion);
    }

    private static Message message(String body) {
        return MessageBuilder.withBody(body.getBytes(StandardCharsets.UTF_8)).build();
    }

    private void publish(String serial, double celsius) {
        broker.send(Readings.QUEUE, message("{\"serial\": \"" + serial + "\", \"celsius\": " + celsius + "}"));
    }

    /** The broker keeps the order of one channel only, and a plain send takes another while a confirm is due. */
    private void inOrder(Runnable sends) {
        broker.invoke(_ -> {
            sends.run();
            return null;
        });
    }

    private long waiting(String queue) {
        QueueInformation information = queues.getQueueInfo(queue);
        return information == null ? -1 : information.getMessageCount();
    }

    @Test
    void readingsReachTheTwinsAndThenTheTable() {
        inOrder(() -> IntStream.range(0, 5000).forEach(i -> publish("OSLO-" + i % 1000, i % 1000 + i / 1000)));

        eventually(() -> assertThat(readModel.hottest("OSLO")).startsWith(
                new ReadModel.Hot("OSLO-999", 1003, true), new ReadModel.Hot("OSLO-998", 1002, true)).hasSize(10));
        assertThat(devices.of("OSLO-999").read())
                .isEqualTo(new Device.Twin("OSLO-999", 60, 5, 1003, true));
        eventually(() -> assertThat(changes.count()).isZero());
        assertThat(database.queryForObject("select sum(readings) from device where site = 'OSLO'", Long.class))
                .isEqualTo(5000);
    }

    @Test
    void whatCannotBeReadHoldsUpNobody() {
        List<Message> unreadable = List.of(message(""), message("null"), message("{\"serial\": \"LIMA-1\"}"),
                message("{\"serial\": \"a-name-that-is-longer-than-any-key\", \"celsius\": 20}"),
                message("{\"serial\": \"LIMA-3\", \"celsius\": \"NaN\"}"),
                message("{\"serial\": \"LIMA-4\", \"celsius\": 1e999}"),
                MessageBuilder.withBody(new byte[0]).setExpiration("600000").build(),
                MessageBuilder.withBody(new byte[0]).setHeader("CC", List.of(Readings.QUEUE)).build(),
                MessageBuilder.withBody(new byte[] {1, 2, 3}).setContentType("no type").build());
        inOrder(() -> {
            unreadable.forEach(message -> broker.send(Readings.QUEUE, message));
            publish("LIMA-2", 20);
        });

        eventually(() -> assertThat(readModel.hottest("LIMA")).containsExactly(
                new ReadModel.Hot("LIMA-2", 20, false)));
        eventually(() -> assertThat(waiting(Readings.REJECTED)).isEqualTo(unreadable.size()));
        assertThat(waiting(Readings.QUEUE)).isZero();
        for (Message original : unreadable) {
            Message copy = broker.receive(Readings.REJECTED);
            assertThat(copy.getBody()).isEqualTo(original.getBody());
            assertThat(copy.getMessageProperties().getReceivedDeliveryMode()).isEqualTo(MessageDeliveryMode.PERSISTENT);
            assertThat(copy.getMessageProperties().getExpiration()).isNull();
        }
    }

    @Test
    void aBatchFailsUntilTheBrokerHasWhatWasRejected() {
        ThrowingCallable receiving = () -> readings.receive(List.of(message("no reading")));
        try {
            queues.deleteQueue(Readings.REJECTED);
            assertThatThrownBy(receiving).hasMessageContaining("took no message");

            queues.declareQueue(QueueBuilder.durable(Readings.REJECTED)
                    .maxLength(0L)
                    .overflow(QueueBuilder.Overflow.rejectPublish)
                    .build());
            assertThatThrownBy(receiving).hasMessageContaining("took no message");
        } finally {
            queues.deleteQueue(Readings.REJECTED);
            queues.declareQueue(QueueBuilder.durable(Readings.REJECTED).build());
        }
    }

    @Test
    void whatTheDatabaseDoesNotTakeIsWrittenLater() {
        database.execute("alter table device rename to elsewhere");
        inOrder(() -> {
            publish("TOKYO-1", 20);
            publish("TOKYO-1", 21);
        });
        eventually(() -> assertThatThrownBy(readModel::write).isInstanceOf(DataAccessException.class));

        database.execute("alter table elsewhere rename to device");

        eventually(() -> assertThat(readModel.hottest("TOKYO")).containsExactly(
                new ReadModel.Hot("TOKYO-1", 21, false)));
    }
}
