package com.example.indexmeters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Spawning;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.index.Index;
import io.kay.spring.boot.metrics.KayMetrics;

class IndexMetersTests {

    @ActorType(partitions = 1)
    abstract static class Parcel implements Actor<Parcel> {

        record Post(long code) implements Spawning<Parcel> {}

        @Index
        abstract long code();

        abstract void code(long value);

        @Spawn
        void post(Post post) {
            code(post.code());
        }
    }

    private final MeterRegistry registry = new SimpleMeterRegistry();

    private double gauge(String name) {
        return registry.get(name).tags("type", "Parcel", "field", "code").gauge().value();
    }

    @Test
    void eachIndexShowsItsBytesAndWhetherItIsReady() {
        try (Engine engine = new ActorSystemBuilder().workers(1).actorType(Parcel.class).start()) {
            new KayMetrics(engine.inspector()).bindTo(registry);
            assertThat(gauge("kay.index.bytes")).isZero();

            for (int code = 0; code < 1024; code++) {
                engine.spawn(new Parcel.Post(code));
            }

            await().until(() -> gauge("kay.index.bytes") == 16 * 1024);
            assertThat(gauge("kay.index.ready")).isOne();
        }
    }
}
