package io.kay.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.ActorSystemStoppedException;
import io.kay.InboxFullException;
import io.kay.KeyAddress;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;

/** Messages by key that gather in an inbox, as the system starts only after them. */
class QueuedByKeyTest {

    @AutoClose private final Engine system = new ActorSystemBuilder().actorType(Device.class)
            .workers(1)
            .partitions(1)
            .inboxLimit(4096)
            .inboxWait(Duration.ZERO)
            .askTimeout(Duration.ofMinutes(1))
            .build();

    private static KeyAddress<Device> device(String serial) {
        return new KeyAddress<>(Device.class, serial);
    }

    @Test
    void aFullInboxRefusesThemAndLosesNone() {
        system.send(new Device.Install("a", 0), new Device.Reading(0));
        AtomicLong accepted = new AtomicLong();

        assertThatThrownBy(() -> {
            for (; accepted.get() < 100_000; accepted.incrementAndGet()) {
                system.send(device("a"), new Device.Reading(1));
            }
        }).isInstanceOf(InboxFullException.class);

        system.start();
        long sum = Awaitility.await()
                .ignoreException(InboxFullException.class)
                .until(() -> system.ask(device("a"), new Device.Sum()).join(), _ -> true);
        assertThat(sum).isPositive().isEqualTo(accepted.get());
    }

    @Test
    void keysOfAnyLengthAreFoundInOneBatch() {
        List<String> serials = List.of("", "a", "設備", "x".repeat(300));
        serials.forEach(serial -> system.send(new Device.Install(serial, 0), new Device.Reading(1)));
        serials.forEach(serial -> system.send(device(serial), new Device.Reading(1 + serial.length())));
        var sums = serials.stream().map(serial -> system.ask(device(serial), new Device.Sum())).toList();

        system.start();

        assertThat(sums).map(sum -> sum.join()).containsExactly(2L, 3L, 4L, 302L);
    }

    @Test
    void aStoppedSystemRefusesThem() {
        system.close();

        assertThatThrownBy(() -> system.send(device("a"), new Device.Reading(1)))
                .isInstanceOf(ActorSystemStoppedException.class);
    }
}
