package io.kay.spring.boot.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.JournalSettings;
import io.kay.JournalSync;
import io.kay.SnapshotSettings;
import io.kay.city.Car;
import io.kay.city.Enter;
import io.kay.city.Road;
import io.kay.city.Where;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;

class MeteredSystemsTests {

    private final MeterRegistry registry = new SimpleMeterRegistry();

    private static Engine withCars(int cars, Path directory) {
        Engine system = new ActorSystemBuilder().workers(1)
                .domain(cars)
                .actorType(Car.class)
                .actorType(Road.class)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .journal(new JournalSettings(JournalSync.ALWAYS, Duration.ofSeconds(1), 1 << 16))
                .start();
        for (int i = 0; i < cars; i++) {
            system.ask(system.spawn(Enter.at(i)), new Where()).join();
        }
        system.snapshot().join();
        return system;
    }

    @Test
    void gaugesDropASystemThatLeavesAndCountersNeverFall(@TempDir Path one, @TempDir Path two) {
        try (Engine own = withCars(1, one); Engine other = withCars(2, two)) {
            KayMetrics metrics = new KayMetrics(own.inspector());
            metrics.bindTo(registry);
            double handled = value("kay.messages.handled");
            double records = value("kay.journal.records");
            double bytes = value("kay.snapshot.bytes");

            metrics.add(own.inspector());
            metrics.add(other.inspector());

            assertThat(value("kay.instances")).isEqualTo(3);
            assertThat(value("kay.messages.handled")).isPositive().isEqualTo(3 * handled);
            assertThat(value("kay.snapshot.bytes")).isGreaterThan(bytes);

            other.stop(Duration.ZERO);
            metrics.remove(other.inspector());
            metrics.remove(other.inspector());

            assertThat(value("kay.instances")).isOne();
            assertThat(value("kay.snapshot.bytes")).isEqualTo(bytes);
            assertThat(value("kay.messages.handled")).isEqualTo(3 * handled);
            assertThat(value("kay.journal.records")).isPositive().isEqualTo(3 * records);
        }
    }

    private double value(String name) {
        return registry.get(name)
                .meters()
                .stream()
                .mapToDouble(one -> one.measure().iterator().next().getValue())
                .sum();
    }
}
