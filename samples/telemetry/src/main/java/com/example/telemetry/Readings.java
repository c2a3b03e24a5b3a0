package com.example.telemetry;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.springframework.amqp.AmqpException;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.core.MessageDeliveryMode;
import org.springframework.amqp.core.MessageProperties;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.connection.CorrelationData;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

import io.kay.ActorSystem;
import io.kay.plain.Calls;

/** Takes readings from the broker, which keeps them until a commit has them. So a crash loses none. */
@Component
@Profile("connected")
class Readings {

    static final String QUEUE = "readings";
    static final String REJECTED = "readings.rejected";

    record Measured(String serial, double celsius) {

        Measured {
            if (!serial.matches(Device.SERIAL)) {
                throw new IllegalArgumentException("Not a serial number: " + serial);
            }
            Temperatures.check(celsius);
        }
    }

    private final ActorSystem system;
    private final RabbitTemplate broker;
    private final JsonMapper json;

    Readings(ActorSystem system, RabbitTemplate broker, JsonMapper json) {
        this.system = system;
        this.broker = broker;
        this.json = json;
    }

    /** The broker counts a batch as read when this method returns. If it throws, the batch comes again. */
    @RabbitListener(queues = QUEUE)
    void receive(List<Message> batch) {
        List<Measured> readings = batch.stream().flatMap(this::read).toList();
        system.together(() -> readings.forEach(reading -> system.send(Device.installed(reading.serial()),
                Calls.message(Device.class, device -> device.reading(reading.celsius())))));
    }

    /** What cannot be read would come again for ever, so it goes to a queue of its own. */
    private Stream<Measured> read(Message message) {
        try {
            return Stream.of(Objects.requireNonNull(json.readValue(message.getBody(), Measured.class)));
        } catch (RuntimeException e) {
            setAside(message);
            return Stream.empty();
        }
    }

    /** Returns when the broker has stored the copy, since it drops the original with the batch. */
    private void setAside(Message message) {
        MessageProperties properties = message.getMessageProperties();
        properties.setDeliveryMode(MessageDeliveryMode.PERSISTENT); // a received message has none
        properties.setExpiration(null);
        properties.getHeaders().remove("CC"); // the broker would route the copy there too
        CorrelationData copy = new CorrelationData();
        broker.send("", REJECTED, message, copy);
        if (!copy.getFuture().orTimeout(30, TimeUnit.SECONDS).join().ack() || copy.getReturned() != null) {
            throw new AmqpException("The queue " + REJECTED + " took no message; see that it exists and has room");
        }
    }
}
