package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.CrashImage;
import io.kay.fixtures.Promise;
import io.kay.query.Query;

/** A single process makes transactions only if something needs them. */
@Promise(page = "docs/design.md", value = "A single process makes no transactions until it needs them")
class WithoutUndoTest {

    /** A call that the start cannot see, so that the type keeps its policy and counts as one that never calls. */
    private static final BiFunction<World, String, Long> UNSEEN = (world, key) -> world.of(Sensor.class, key).add(0);

    @ActorType
    public static class Sensor {

        private World world;
        @Key private String name;
        private long value;

        public long add(long more) {
            if (more < 0) {
                throw new RefusedException("It only counts up");
            }
            return value += more;
        }

        public String tryToCall(String other) {
            try {
                return "It has " + UNSEEN.apply(world, other);
            } catch (IllegalStateException refusal) {
                return refusal.getMessage();
            }
        }
    }

    private static ActorSystemBuilder with(FailurePolicy policy) {
        return new ActorSystemBuilder().actorType(Sensor.class).failurePolicy(policy).workers(2).partitions(1);
    }

    @ParameterizedTest
    @EnumSource
    void messagesQueriesAndARefusedFirstUseNeedNone(FailurePolicy policy) {
        try (Engine engine = with(policy).start()) {
            Actors<Sensor> sensors = engine.actors(Sensor.class);

            assertThat(sensors.of("a").add(2)).isEqualTo(2);
            assertThatThrownBy(() -> sensors.of("b").add(-1)).isInstanceOf(RefusedException.class);
            assertThat(Query.from(sensors).count().join()).isEqualTo(1);

            assertThat(engine.domainTransactions()).isEmpty();
        }
    }

    @Test
    void withoutThePolicyACallIsRefused() {
        try (Engine engine = with(FailurePolicy.PANIC).start()) {
            assertThat(engine.actors(Sensor.class).of("a").tryToCall("b"))
                    .startsWith("Sensor calls another instance, which needs the failure policy undo");
            assertThat(engine.domainTransactions()).isEmpty();
        }
    }

    @Test
    void theFirstCallsMakeThemAlsoOnSeveralWorkersAtOnce() {
        try (Engine engine = with(FailurePolicy.UNDO).partitions(8).start()) {
            Actors<Sensor> sensors = engine.actors(Sensor.class);
            sensors.of("b").add(7);
            assertThat(engine.domainTransactions()).isEmpty();

            List<CompletableFuture<String>> answers = IntStream.range(0, 32)
                    .mapToObj(number -> sensors.ask("a" + number, sensor -> sensor.tryToCall("b")))
                    .toList();

            assertThat(answers).map(CompletableFuture::join).containsOnly("It has 7");
            assertThat(engine.domainTransactions()).hasSize(1);
        }
    }

    @Test
    void theFirstLambdaMakesThemAndMayCall() {
        try (Engine engine = with(FailurePolicy.UNDO).start()) {
            Sensor sensor = engine.actors(Sensor.class).of("a");
            sensor.add(2);

            assertThatThrownBy(() -> engine.transactions().run(() -> {
                sensor.add(100);
                sensor.add(-1);
            })).isInstanceOf(RefusedException.class);

            assertThat(engine.transactions().get(() -> sensor.add(3))).isEqualTo(5);
        }
    }

    @Test
    void aLambdaMakesThemWhileTheSystemRunsAndMaySendButNotCall() {
        try (Engine engine = with(FailurePolicy.PANIC).start()) {
            Actors<Sensor> sensors = engine.actors(Sensor.class);
            sensors.of("a").add(2);

            engine.transactions().run(() -> sensors.send("a", sensor -> sensor.add(3)));
            assertThatThrownBy(() -> engine.transactions().run(() -> {
                sensors.send("a", sensor -> sensor.add(100));
                sensors.of("b").add(1);
            })).hasMessageContaining("Sensor is called in a transaction, which needs the failure policy undo");

            assertThat(sensors.of("a").add(0)).isEqualTo(5);
        }
    }

    @Test
    void aMessageThatHasWaitedAtALockSurvivesTheLossOfThePolicy(@TempDir Path first, @TempDir Path copy) {
        try (Engine engine = with(FailurePolicy.UNDO).snapshots(SnapshotSettings.in(first)).start()) {
            Actors<Sensor> sensors = engine.actors(Sensor.class);
            sensors.of("a").add(2);
            engine.transactions().run(() -> {
                sensors.of("a").add(100);
                CompletableFuture.runAsync(() -> {
                    sensors.send("a", sensor -> sensor.add(3));
                    sensors.of("b").add(0); // follows it in the one partition
                    engine.snapshot().join();
                    CrashImage.copy(first, copy);
                }, Thread::startVirtualThread).join();
            });
        }

        try (Engine engine = with(FailurePolicy.PANIC).snapshots(SnapshotSettings.in(copy)).start()) {
            assertThat(engine.domainTransactions()).hasSize(1);
            assertThat(engine.actors(Sensor.class).of("a").add(0)).isEqualTo(5);
        }
    }
}
