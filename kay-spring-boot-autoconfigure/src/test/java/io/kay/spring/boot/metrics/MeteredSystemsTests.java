package io.kay.spring.boot.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.spy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.SnapshotSettings;
import io.kay.city.Car;
import io.kay.city.Enter;
import io.kay.city.Road;
import io.kay.city.Where;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.inspect.Inspector;
import io.kay.internal.storage.save.SnapshotProgress;
import io.kay.internal.storage.save.SnapshotProgress.Phase;

class MeteredSystemsTests {

    private final MeterRegistry registry = new SimpleMeterRegistry();

    private static Engine withCars(int cars, Path directory) {
        Engine system = new ActorSystemBuilder().workers(1)
                .domain(cars)
                .actorType(Car.class)
                .actorType(Road.class)
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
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
            assertThat(value("kay.snapshot.taken")).isEqualTo(2);
        }
    }

    @Test
    void eachPhaseShowsTheSnapshotsOfTheDomainsThatAreHere(@TempDir Path directory) {
        try (Engine own = withCars(1, directory)) {
            KayMetrics metrics = new KayMetrics(own.inspector());
            metrics.bindTo(registry);
            Inspector leaving = at(own, new SnapshotProgress(Phase.REMOVING, 1, 4, true));
            metrics.add(leaving);
            metrics.add(at(own, new SnapshotProgress(Phase.REMOVING, 3, 4, false)));
            metrics.add(at(own, new SnapshotProgress(Phase.WAITING, 0, 0, false)));
            await().until(() -> own.inspector().snapshotProgress().isEmpty());

            assertThat(value("kay.snapshot.active", "waiting")).isOne();
            assertThat(value("kay.snapshot.active", "removing")).isEqualTo(2);
            assertThat(value("kay.snapshot.progress", "removing")).isEqualTo(0.25);
            assertThat(value("kay.snapshot.progress", "writing")).isNaN();
            assertThat(value("kay.snapshot.hurried")).isOne();

            metrics.remove(leaving);

            assertThat(value("kay.snapshot.active", "removing")).isOne();
            assertThat(value("kay.snapshot.progress", "removing")).isEqualTo(0.75);
            assertThat(value("kay.snapshot.hurried")).isZero();
        }
    }

    private static Inspector at(Engine system, SnapshotProgress progress) {
        Inspector domain = spy(system.inspector());
        doReturn(Optional.of(progress)).when(domain).snapshotProgress();
        return domain;
    }

    private double value(String name, String phase) {
        return registry.get(name).tag("phase", phase).gauge().value();
    }

    private double value(String name) {
        return registry.get(name)
                .meters()
                .stream()
                .mapToDouble(one -> one.measure().iterator().next().getValue())
                .sum();
    }
}
