package io.kay.alarms;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.inspect.TypeView;
import io.kay.simulation.Simulation;

/** Expiry takes many short turns, between which the worker serves its other partitions. */
@Slow
class ShortTurnsTest {

    private static final int TILLS = 12;
    private static final int REQUESTS = 8_200;
    private static final Duration KEEP = Duration.ofMinutes(1);

    @ActorType(name = "Till", partitions = 1)
    @ExpireWhenIdle("1h")
    abstract static class Till implements Actor<Till> {

        record Open() implements Spawning<Till> {}

        record Pay(@RequestId(keep = "1m") long request) implements Message<Till> {}

        record CloseLater(int timers) implements Message<Till> {}

        record Close() implements Message<Till> {}

        record Ping() implements Question<Till, Boolean> {}

        @Spawn
        void open(Open open) {}

        @Receive
        void pay(Pay pay) {}

        @Receive
        void closeLater(CloseLater later, World world) {
            for (int i = 0; i < later.timers(); i++) {
                world.sendAfter(Duration.ofDays(1), id(), new Close());
            }
        }

        @Receive
        Fate close(Close close) {
            return Fate.DIE;
        }

        @Receive
        boolean ping(Ping ping) {
            return true;
        }
    }

    private final Simulation simulation = Simulation.inOrder();
    private final Engine system =
            simulation.drive(new ActorSystemBuilder().actorType(Till.class).chunkBytes(16 << 10)).start();

    @AfterEach
    void stop() {
        system.close();
    }

    private TypeView.Counters counters() {
        return system.inspector().type("Till").orElseThrow().counters();
    }

    private void pass(Duration time) {
        passUntil(time, () -> false);
    }

    private void passUntil(Duration time, BooleanSupplier done) {
        long end = simulation.time() + time.toNanos();
        boolean more = true;
        while (more && !done.getAsBoolean()) {
            more = simulation.step() || simulation.moveToTimer(end);
        }
    }

    private long turnsIn(Duration time) {
        long before = counters().turns();
        pass(time);
        return counters().turns() - before;
    }

    private Id<Till> tillWithRequests(int requests) {
        Id<Till> till = system.spawn(new Till.Open());
        for (int request = 0; request < requests; request++) {
            system.send(till, new Till.Pay(request));
        }
        pass(Duration.ZERO);
        return till;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTurnCompactsOnlyAFewLargeTables(boolean dead) {
        for (int i = 0; i < TILLS; i++) {
            Id<Till> till = tillWithRequests(REQUESTS);
            if (dead) {
                system.send(till, new Till.Close());
            }
        }
        pass(Duration.ofSeconds(1));
        long full = counters().storeBytes();

        assertThat(turnsIn(KEEP.multipliedBy(2))).isGreaterThanOrEqualTo(TILLS / 4);
        assertThat(counters().storeBytes()).isLessThan(full / 4);
    }

    @Test
    void aTurnBuriesOnlyAFewLargeTables() {
        List<Id<Till>> tills = Stream.generate(() -> tillWithRequests(REQUESTS)).limit(4).toList();

        tills.forEach(till -> system.send(till, new Till.Close()));

        assertThat(turnsIn(Duration.ZERO)).isGreaterThanOrEqualTo(tills.size());
        assertThat(system.actors(Till.class).count()).isZero();
    }

    @Test
    void aCallDoesNotWaitForAllTombstonesThatExpireTogether() {
        for (int i = 0; i < 8_000; i++) {
            system.send(tillWithRequests(1), new Till.Close());
        }
        Id<Till> living = tillWithRequests(0);
        pass(Duration.ofSeconds(1));
        TypeView.Counters full = counters();

        passUntil(KEEP, () -> counters().turns() > full.turns());
        CompletableFuture<Boolean> answer = system.ask(living, new Till.Ping());
        passUntil(Duration.ZERO, answer::isDone);

        assertThat(answer).isCompletedWithValue(true);
        assertThat(counters().storeBytes()).isGreaterThan(full.storeBytes() / 2);
        pass(Duration.ofSeconds(1));
        assertThat(counters().storeBytes()).isLessThan(full.storeBytes() / 4);
    }

    @Test
    void aTurnSearchesOnlySomeTimersForThoseOfIdleInstances() {
        var _ = system.spawn(new Till.Open());
        system.send(system.spawn(new Till.Open()), new Till.CloseLater(140_000));
        system.send(system.spawn(new Till.Open()), new Till.CloseLater(1));
        pass(Duration.ofMinutes(59));
        long before = counters().turns();

        passUntil(Duration.ofMinutes(10), () -> system.actors(Till.class).count() < 3);

        assertThat(counters().turns() - before).isGreaterThanOrEqualTo(5);
        pass(Duration.ofMinutes(10));
        assertThat(system.actors(Till.class).count()).isEqualTo(2);
    }
}
